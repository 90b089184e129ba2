# The layers of Whitewater, from the bottom up, then its command line and its tests.
#
# A project that adds this folder with add_subdirectory() gets only the layers, without our tests,
# warnings, and compiler launcher. The layers need the library fmt and nothing else.
cmake_minimum_required(VERSION 3.25)
project(whitewater VERSION 0.1.0 LANGUAGES CXX)

set(CMAKE_CXX_EXTENSIONS OFF)

add_library(whitewater_warnings INTERFACE)
add_library(whitewater::warnings ALIAS whitewater_warnings)

if(PROJECT_IS_TOP_LEVEL)
  option(WHITEWATER_TESTS "Build the tests" ON)
  option(WHITEWATER_BENCHMARKS "Build the benchmarks" OFF)
  option(WHITEWATER_FROM_SCRATCH "Speed up the first build, at the cost of later ones" OFF)
  option(WHITEWATER_WARNINGS_AS_ERRORS "Treat compiler warnings as errors" ON)
  target_compile_options(whitewater_warnings INTERFACE
    -Wall -Wextra -Wpedantic -Wconversion -Wshadow -Wswitch-enum
    $<$<BOOL:${WHITEWATER_WARNINGS_AS_ERRORS}>:-Werror>)

  set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
  find_program(CCACHE ccache)
  if(CCACHE)
    set(CMAKE_CXX_COMPILER_LAUNCHER ${CCACHE})
  endif()
endif()

# With link-time optimization, GCC's objects also contain normal code. Test programs and installed
# libraries use that. They need archives that list the normal symbols, so `ar` must not load its
# plugin for LTO.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  set(CMAKE_CXX_COMPILE_OPTIONS_IPO -flto=auto -ffat-lto-objects)
  set(CMAKE_CXX_ARCHIVE_CREATE_IPO "<CMAKE_AR> --plugin /dev/null qc <TARGET> <OBJECTS>")
  set(CMAKE_CXX_ARCHIVE_APPEND_IPO "<CMAKE_AR> --plugin /dev/null q <TARGET> <OBJECTS>")
  set(CMAKE_CXX_ARCHIVE_FINISH_IPO "<CMAKE_RANLIB> --plugin /dev/null <TARGET>")
endif()

# Adds the static library whitewater::NAME. It contains every source in FOLDER and below, except
# those in the folders WITHOUT, which belong to other layers.
function(whitewater_layer name)
  cmake_parse_arguments(ARG "" "FOLDER" "WITHOUT;LINKS" ${ARGN})
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS RELATIVE ${PROJECT_SOURCE_DIR} ${ARG_FOLDER}/*.cpp)
  foreach(folder ${ARG_WITHOUT})
    list(FILTER sources EXCLUDE REGEX "^${folder}/")
  endforeach()
  add_library(whitewater_${name} STATIC ${sources})
  add_library(whitewater::${name} ALIAS whitewater_${name})
  target_compile_features(whitewater_${name} PUBLIC cxx_std_20)
  target_include_directories(whitewater_${name} PUBLIC
    $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}> $<INSTALL_INTERFACE:include/whitewater>)
  target_link_libraries(whitewater_${name}
    PUBLIC ${ARG_LINKS} PRIVATE $<BUILD_INTERFACE:whitewater::warnings>)
  set_target_properties(whitewater_${name} PROPERTIES EXPORT_NAME ${name})
  whitewater_unite(whitewater_${name})
endfunction()

# Compiles the sources of each folder as one, so that they share the work on headers and templates.
# A build from scratch is much faster then, but one after a small change is slower, so only some
# presets turn it on. A source then sees the private names and the headers of the others in its
# folder. So choose private names that nothing else there has, or a call may find another overload.
function(whitewater_unite target)
  if(NOT WHITEWATER_FROM_SCRATCH)
    return()
  endif()
  set_target_properties(${target} PROPERTIES UNITY_BUILD ON UNITY_BUILD_MODE GROUP)
  target_compile_options(${target} PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
  get_target_property(sources ${target} SOURCES)
  foreach(source ${sources})
    cmake_path(GET source PARENT_PATH folder)
    cmake_path(GET folder FILENAME folder)
    set_source_files_properties(${source} PROPERTIES UNITY_GROUP ${folder})
  endforeach()
endfunction()

find_package(fmt REQUIRED)
whitewater_layer(base FOLDER sim/base LINKS fmt::fmt)
whitewater_layer(sim FOLDER sim WITHOUT sim/base sim/trace LINKS whitewater::base)
whitewater_layer(raft FOLDER raft LINKS whitewater::base)
whitewater_layer(linearizability FOLDER kv/linearizability LINKS whitewater::base)
whitewater_layer(kv FOLDER kv WITHOUT kv/linearizability
  LINKS whitewater::raft whitewater::sim whitewater::linearizability)
whitewater_layer(language FOLDER scenarios/language LINKS whitewater::base)

if(NOT PROJECT_IS_TOP_LEVEL)
  # The parent project builds only the layers that it links.
  set_directory_properties(PROPERTIES EXCLUDE_FROM_ALL ON)
  return()
endif()

find_package(nlohmann_json REQUIRED)
find_path(LIBDEFLATE_INCLUDE libdeflate.h REQUIRED)
find_library(LIBDEFLATE deflate REQUIRED)
whitewater_layer(trace FOLDER sim/trace
  LINKS whitewater::sim nlohmann_json::nlohmann_json
    $<BUILD_INTERFACE:${LIBDEFLATE}> $<INSTALL_INTERFACE:deflate>)
target_include_directories(whitewater_trace PRIVATE ${LIBDEFLATE_INCLUDE})
whitewater_layer(bugs FOLDER scenarios/bugs WITHOUT scenarios/bugs/weave LINKS whitewater::base)
whitewater_layer(scenarios FOLDER scenarios/runner
  LINKS whitewater::kv whitewater::bugs whitewater::language nlohmann_json::nlohmann_json)
whitewater_layer(shrink FOLDER scenarios/shrink LINKS whitewater::scenarios)
whitewater_layer(swarm FOLDER scenarios/swarm LINKS whitewater::language)
whitewater_layer(budgets FOLDER scenarios/budgets LINKS whitewater::scenarios)
whitewater_layer(testing FOLDER scenarios/testing
  LINKS whitewater::shrink whitewater::swarm whitewater::trace)
target_include_directories(whitewater_testing PUBLIC $<INSTALL_INTERFACE:include>)  # whitewater.h
target_compile_definitions(whitewater_testing PRIVATE WHITEWATER_VERSION="${PROJECT_VERSION}")

add_subdirectory(scenarios/bugs/weave)
add_subdirectory(tools)
add_subdirectory(tools/server)
add_subdirectory(tools/install)

if(WHITEWATER_BENCHMARKS)
  add_subdirectory(tests/benchmarks)
endif()

if(WHITEWATER_TESTS)
  enable_testing()
  add_subdirectory(tests)
endif()
