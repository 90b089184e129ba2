# Parses common headers once for several units of our release build.
#
# GCC stores its options in a precompiled header, and doesn't check them all when it loads one. So
# only a unit with exactly the same optimization (optimization.cmake) may use such a header.
if(NOT whitewater_optimizes_by_group OR NOT CMAKE_CXX_COMPILER_ID STREQUAL GNU)
  return()
endif()

# Precompiles HEADERS for those sources of TARGETS that are optimized like the group LIKE.
function(whitewater_precompile name)
  cmake_parse_arguments(ARG "" LIKE "HEADERS;TARGETS" ${ARGN})
  whitewater_optimization_of(${ARG_LIKE} options)
  file(CONFIGURE OUTPUT ${name}.cpp CONTENT "")
  add_library(${name} OBJECT ${CMAKE_CURRENT_BINARY_DIR}/${name}.cpp)
  target_compile_features(${name} PRIVATE cxx_std_23)
  target_compile_options(${name} PRIVATE ${options})
  target_include_directories(${name} PRIVATE ${PROJECT_SOURCE_DIR})
  target_link_libraries(${name} PRIVATE fmt::fmt whitewater::warnings)
  target_precompile_headers(${name} PRIVATE ${ARG_HEADERS})

  foreach(target ${ARG_TARGETS})
    target_precompile_headers(${target} REUSE_FROM ${name})
    get_target_property(folder ${target} SOURCE_DIR)
    get_target_property(sources ${target} SOURCES)
    foreach(source ${sources})
      cmake_path(ABSOLUTE_PATH source BASE_DIRECTORY ${folder})
      get_source_file_property(own_options ${source} TARGET_DIRECTORY ${target} COMPILE_OPTIONS)
      if(NOT own_options STREQUAL options)
        set_source_files_properties(${source} TARGET_DIRECTORY ${target}
          PROPERTIES SKIP_PRECOMPILE_HEADERS ON)
      endif()
    endforeach()
  endforeach()
endfunction()

set(standard_headers <algorithm> <any> <array> <functional> <map> <memory> <optional> <set> <span>
  <string> <variant> <vector> <fmt/format.h>)

whitewater_precompile(whitewater_simulation_headers LIKE sim
  HEADERS ${standard_headers} <sim/base/result.hpp> <sim/faults/fault.hpp> <sim/trace/trace.hpp>
  TARGETS whitewater_base whitewater_sim whitewater_trace whitewater_algorithm whitewater_raft
    whitewater_kv whitewater_linearizability whitewater_readers whitewater_planted_bugs)

# A unit may thus see the headers of a higher layer. tests/source checks that it includes none, and
# the preset `dev` that it needs none. The language would gain nothing from this header.
whitewater_precompile(whitewater_runner_headers LIKE tools
  HEADERS ${standard_headers} <chrono> <filesystem> <sstream> <fmt/ranges.h> <nlohmann/json.hpp>
    <scenarios/explain/explanation.hpp> <scenarios/report/result/run_report.hpp>
    <scenarios/run/run.hpp>
  TARGETS whitewater_scenarios whitewater_explain whitewater_workers whitewater_swarm
    whitewater_report whitewater_testing whitewater_rafts whitewater_campaign whitewater_analysis
    whitewater_tools)
