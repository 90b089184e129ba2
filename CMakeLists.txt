# The layers of Whitewater, from the bottom up, then its command line and its tests.
#
# A project that includes this one, with FetchContent or add_subdirectory(), builds only the targets
# that it uses, without our tests and warnings. Only the program needs Boost and pugixml.
cmake_minimum_required(VERSION 4.4)
project(whitewater VERSION 0.8.0 LANGUAGES CXX)

set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
set(CMAKE_OPTIMIZE_DEPENDENCIES ON)  # a static library doesn't wait for those that it links
if(PROJECT_IS_TOP_LEVEL)
  option(WHITEWATER_TESTS "Build the tests, if GoogleTest and RapidCheck are installed" ON)
  option(WHITEWATER_BENCHMARKS "Build the benchmarks, if Google Benchmark is installed" OFF)
  set(required REQUIRED)
else()
  set_directory_properties(PROPERTIES EXCLUDE_FROM_ALL ON)
  include(tools/kits/cpp/whitewater-kit-config.cmake)
  set(required "")
endif()

find_package(fmt REQUIRED)
include(tools/cmake/compiler.cmake)
include(tools/cmake/units.cmake)
include(tools/cmake/openings.cmake)

# Adds the static library whitewater::NAME. It contains the sources FOLDER, or all below them,
# except the folders and files WITHOUT. It also has the sources GENERATED.
function(whitewater_layer name)
  cmake_parse_arguments(ARG "" "" "FOLDER;WITHOUT;GENERATED;LINKS" ${ARGN})
  list(TRANSFORM ARG_FOLDER APPEND /*.cpp REGEX "^[^.]+$")
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS RELATIVE ${PROJECT_SOURCE_DIR} ${ARG_FOLDER})
  foreach(path ${ARG_WITHOUT})
    list(FILTER sources EXCLUDE REGEX "^${path}(/|$)")
  endforeach()
  add_library(whitewater_${name} STATIC ${sources} ${ARG_GENERATED})
  add_library(whitewater::${name} ALIAS whitewater_${name})
  target_compile_features(whitewater_${name} PUBLIC cxx_std_23)
  target_include_directories(whitewater_${name} PUBLIC
    $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}> $<INSTALL_INTERFACE:include/whitewater>)
  target_link_libraries(whitewater_${name}
    PUBLIC ${ARG_LINKS} PRIVATE $<BUILD_INTERFACE:whitewater::warnings>)
  set_target_properties(whitewater_${name} PROPERTIES EXPORT_NAME ${name})
  whitewater_unite(whitewater_${name})
endfunction()

whitewater_layer(base FOLDER sim/base sim/faults LINKS fmt::fmt)
set(trace_files sim/trace/deflate sim/trace/files sim/trace/upgrade)
whitewater_layer(sim FOLDER sim WITHOUT sim/base sim/faults ${trace_files} LINKS whitewater::base)
whitewater_layer(raft FOLDER raft/guest raft/invariants LINKS whitewater::base)
whitewater_layer(linearizability FOLDER kv/linearizability WITHOUT kv/linearizability/readers
  LINKS whitewater::base)
whitewater_layer(kv FOLDER kv WITHOUT kv/linearizability kv/replica kv/store/store.cpp
  LINKS whitewater::raft whitewater::sim whitewater::linearizability)
# The code under test. A program with the property HAS_WOVEN_COPY brings all of it, with planted
# bugs (scenarios/bugs/weave), so its build needn't compile this library.
whitewater_layer(algorithm FOLDER raft kv/replica kv/store/store.cpp
  WITHOUT raft/guest raft/invariants LINKS whitewater::kv)
target_link_libraries(whitewater_raft INTERFACE
  $<$<NOT:$<BOOL:$<TARGET_PROPERTY:HAS_WOVEN_COPY>>>:whitewater::algorithm>)
whitewater_layer(language FOLDER scenarios/language LINKS whitewater::base)

find_package(nlohmann_json REQUIRED)
find_path(LIBDEFLATE_INCLUDE libdeflate.h REQUIRED)
find_library(LIBDEFLATE deflate REQUIRED)
whitewater_layer(trace FOLDER ${trace_files}
  LINKS whitewater::sim nlohmann_json::nlohmann_json
    $<BUILD_INTERFACE:${LIBDEFLATE}> $<INSTALL_INTERFACE:deflate>)
target_include_directories(whitewater_trace PRIVATE ${LIBDEFLATE_INCLUDE})
whitewater_layer(bugs FOLDER scenarios/bugs WITHOUT scenarios/bugs/weave LINKS whitewater::base)
whitewater_layer(scenarios FOLDER scenarios/run scenarios/verdict
  LINKS whitewater::kv whitewater::bugs whitewater::language)
set(openings ${PROJECT_BINARY_DIR}/scenarios/swarm/opening_texts.cpp)
whitewater_write_openings(${openings})
whitewater_layer(explain FOLDER scenarios/explain scenarios/export
  LINKS whitewater::scenarios whitewater::trace)
whitewater_layer(workers FOLDER scenarios/workers scenarios/adapters
  LINKS whitewater::scenarios whitewater::trace ${CMAKE_DL_LIBS})
whitewater_layer(swarm FOLDER scenarios/swarm scenarios/advice scenarios/shrink scenarios/harm
  GENERATED ${openings} LINKS whitewater::explain whitewater::workers)
whitewater_layer(report FOLDER scenarios/report scenarios/triage LINKS whitewater::swarm)
target_compile_definitions(whitewater_report PRIVATE WHITEWATER_VERSION="${PROJECT_VERSION}")
find_path(TOMLPLUSPLUS_INCLUDE toml++/toml.h REQUIRED)  # only its headers are used
target_include_directories(whitewater_report SYSTEM PRIVATE ${TOMLPLUSPLUS_INCLUDE})
whitewater_layer(testing FOLDER scenarios/testing LINKS whitewater::report)
# A project that finds the package in a checkout builds only this target.
set_target_properties(whitewater_testing PROPERTIES OPTIMIZE_DEPENDENCIES OFF)
configure_file(raft/guest/whitewater.h include/whitewater.h COPYONLY)  # for <whitewater.h>
target_include_directories(whitewater_testing INTERFACE
  $<BUILD_INTERFACE:${PROJECT_BINARY_DIR}/include> $<INSTALL_INTERFACE:include>)
target_include_directories(whitewater_testing PUBLIC  # for <whitewater/test.hpp>
  $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}/scenarios/testing/include>)
target_compile_definitions(whitewater_testing PRIVATE
  WHITEWATER_VERSION="${PROJECT_VERSION}" WHITEWATER_WITHOUT_FRAMEWORKS)

find_package(Boost CONFIG ${required} QUIET COMPONENTS program_options)
find_package(pugixml CONFIG ${required} QUIET)
if(NOT TARGET Boost::program_options OR NOT TARGET pugixml::pugixml)
  message(STATUS "Leaving out the program, which needs Boost.Program_options and pugixml")
  return()
endif()
whitewater_layer(readers FOLDER kv/linearizability/readers LINKS whitewater::linearizability)
whitewater_layer(rafts FOLDER scenarios/rafts scenarios/host
  LINKS whitewater::report whitewater::readers)
target_compile_definitions(whitewater_rafts PUBLIC WHITEWATER_VERSION="${PROJECT_VERSION}"
  PRIVATE WHITEWATER_INSTALLED_DATA="${CMAKE_INSTALL_PREFIX}/share/whitewater")
target_include_directories(whitewater_rafts PRIVATE ${LIBDEFLATE_INCLUDE})
whitewater_layer(campaign FOLDER scenarios/campaign LINKS whitewater::rafts Boost::headers)
include(tools/cmake/campaign.cmake)
whitewater_layer(analysis FOLDER tools/analysis tools/importers LINKS whitewater::rafts)
add_subdirectory(scenarios/bugs/weave)
add_subdirectory(tools)
include(tools/cmake/precompiled_headers.cmake)
if(NOT PROJECT_IS_TOP_LEVEL)
  return()
endif()

add_subdirectory(tools/server)
add_subdirectory(tools/cmake/install)
add_subdirectory(tools/cmake/guided)
if(WHITEWATER_BENCHMARKS)
  add_subdirectory(tests/benchmarks)
endif()
if(WHITEWATER_TESTS)
  enable_testing()
  add_subdirectory(tests)
endif()
