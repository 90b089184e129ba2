# One test program per layer, then the tests that run other programs.
find_package(GTest REQUIRED)
find_package(rapidcheck REQUIRED)
include(GoogleTest)

# Only `whitewater` is optimized at link time, because that takes long. Test programs link the same
# objects without it.
set(CMAKE_INTERPROCEDURAL_OPTIMIZATION OFF)
add_link_options($<$<CXX_COMPILER_ID:GNU>:-fno-lto>)

add_library(test_support STATIC support/project_file.cpp support/transcript.cpp)
set_source_files_properties(support/project_file.cpp PROPERTIES COMPILE_DEFINITIONS
  WHITEWATER_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
target_link_libraries(test_support PRIVATE
  whitewater::base whitewater::warnings rapidcheck GTest::gtest)
# Without optimization, the tests compile faster. The code that they test is still optimized.
target_compile_options(test_support PRIVATE -O0)
if(WHITEWATER_FROM_SCRATCH)
  target_precompile_headers(test_support PRIVATE
    <algorithm> <map> <set> <string> <vector> <fmt/format.h> <gtest/gtest.h> <rapidcheck/gtest.h>)
  # The same for tests of scenarios. A library needs a source, so it gets an empty one.
  file(CONFIGURE OUTPUT empty.cpp CONTENT "")
  add_library(scenario_headers STATIC ${CMAKE_CURRENT_BINARY_DIR}/empty.cpp)
  target_link_libraries(scenario_headers PRIVATE
    whitewater::base whitewater::warnings rapidcheck GTest::gtest)
  target_compile_options(scenario_headers PRIVATE -O0)
  target_precompile_headers(scenario_headers PRIVATE
    <gtest/gtest.h> ${PROJECT_SOURCE_DIR}/scenarios/runner/run.hpp)
endif()

# Adds the program LAYER_tests and labels its tests LAYER. It contains every source in FOLDER (by
# default, the one named LAYER) and below, except those in the folders WITHOUT. SEPARATELY: its
# sources have private names in common, so they can't be compiled as one.
function(whitewater_test layer)
  cmake_parse_arguments(ARG "SEPARATELY" "FOLDER" "WITHOUT;LINKS" ${ARGN})
  if(NOT ARG_FOLDER)
    set(ARG_FOLDER ${layer})
  endif()
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS
    RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} ${ARG_FOLDER}/*.cpp)
  foreach(folder ${ARG_WITHOUT})
    list(FILTER sources EXCLUDE REGEX "^${folder}/")
  endforeach()
  add_executable(${layer}_tests ${sources})
  target_compile_definitions(${layer}_tests PRIVATE WHITEWATER_VERSION="${PROJECT_VERSION}")
  target_compile_options(${layer}_tests PRIVATE -O0)
  target_link_libraries(${layer}_tests PRIVATE
    ${ARG_LINKS} test_support whitewater::warnings rapidcheck GTest::gtest GTest::gtest_main)
  if(WHITEWATER_FROM_SCRATCH
      AND ARG_LINKS MATCHES "::(language|scenarios|shrink|budgets|testing|tools)")
    target_precompile_headers(${layer}_tests REUSE_FROM scenario_headers)
  elseif(WHITEWATER_FROM_SCRATCH)
    target_precompile_headers(${layer}_tests REUSE_FROM test_support)
  endif()
  if(WHITEWATER_FROM_SCRATCH AND NOT ARG_SEPARATELY)
    whitewater_unite(${layer}_tests)
    # A local name may be that of another source's constant.
    set_target_properties(${layer}_tests PROPERTIES
      UNITY_BUILD_CODE_BEFORE_INCLUDE "#pragma GCC diagnostic ignored \"-Wshadow\"")
  endif()
  gtest_discover_tests(${layer}_tests PROPERTIES LABELS ${layer} DISCOVERY_TIMEOUT 60)
endfunction()

# Other versions of clang-format break some lines differently, so this test needs version 14.
find_program(CLANG_FORMAT clang-format-14)
if(CLANG_FORMAT)
  add_test(NAME Tree.IsFormatted WORKING_DIRECTORY ${CMAKE_SOURCE_DIR} COMMAND sh -c
    "find sim raft kv scenarios tools tests -name node_modules -prune -o -name '*.[ch]pp' -print \\
      | xargs ${CLANG_FORMAT} --dry-run --Werror")
  set_tests_properties(Tree.IsFormatted PROPERTIES LABELS source)
endif()

# tools/break_checkers takes too long for a test. This only checks that its mutants still exist.
add_test(NAME Tree.BreakCheckersKnowsTheCheckers WORKING_DIRECTORY ${CMAKE_SOURCE_DIR}
  COMMAND tools/break_checkers --list)
set_tests_properties(Tree.BreakCheckersKnowsTheCheckers PROPERTIES LABELS source)

add_test(NAME Tree.EquivalentMutantsExist WORKING_DIRECTORY ${CMAKE_SOURCE_DIR}
  COMMAND tools/mutants/run --list)
set_tests_properties(Tree.EquivalentMutantsExist PROPERTIES LABELS source)

whitewater_test(source LINKS whitewater::base)
whitewater_test(base LINKS whitewater::base)
whitewater_test(sim SEPARATELY WITHOUT sim/trace LINKS whitewater::sim whitewater::trace)
whitewater_test(trace SEPARATELY FOLDER sim/trace LINKS whitewater::trace)
whitewater_test(raft LINKS whitewater::raft)
whitewater_test(bugs SEPARATELY LINKS planted_bugs)
target_sources(bugs_tests PRIVATE
  raft/raft_harness.cpp raft/text.cpp raft/safety/random_schedule.cpp)
add_test(NAME bugs/weave COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/bugs/check_weave $<TARGET_FILE:weave>)
set_tests_properties(bugs/weave PROPERTIES LABELS bugs)
whitewater_test(linearizability SEPARATELY LINKS whitewater::linearizability)
whitewater_test(kv LINKS planted_bugs whitewater::kv whitewater::trace)
whitewater_test(language LINKS whitewater::language)
whitewater_test(scenarios LINKS planted_bugs whitewater::scenarios)
whitewater_test(shrink LINKS planted_bugs whitewater::shrink)
whitewater_test(swarm LINKS planted_bugs whitewater::shrink whitewater::swarm)
whitewater_test(budgets LINKS whitewater::budgets)
whitewater_test(testing LINKS planted_bugs whitewater::testing)
add_library(hostile_adapter MODULE guest/hostile/adapter.cpp)
target_link_libraries(hostile_adapter PRIVATE whitewater::warnings)
target_include_directories(hostile_adapter PRIVATE ${PROJECT_SOURCE_DIR})
whitewater_test(guest WITHOUT guest/hostile LINKS planted_bugs whitewater::scenarios)
whitewater_test(tools LINKS planted_bugs whitewater::tools)
target_compile_definitions(tools_tests PRIVATE
  HOSTILE_ADAPTER="$<TARGET_FILE:hostile_adapter>")
add_dependencies(tools_tests hostile_adapter)

# The real server: its parts, then real processes with the clients of etcd.
if(TARGET whitewater-server)
  whitewater_test(server LINKS whitewater::server)
  target_sources(server_tests PRIVATE sim/world_harness.cpp)
  foreach(part commands durability hostile tls beside_etcd)
    add_test(NAME cluster/${part} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/cluster/${part}.py)
    set_tests_properties(cluster/${part} PROPERTIES LABELS server TIMEOUT 300 SKIP_RETURN_CODE 77
      RESOURCE_LOCK ports ENVIRONMENT WHITEWATER=$<TARGET_FILE:whitewater>)
  endforeach()
endif()

# The other Rafts in tools/guests. These tests are skipped without the packages that
# `tools/setup --guests` installs.
foreach(guest smallest libraft etcd python)
  add_test(NAME guests/${guest} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/guest/run_example
    $<TARGET_FILE:whitewater> ${guest} ${CMAKE_CURRENT_BINARY_DIR}/guests/${guest})
  set_tests_properties(guests/${guest} PROPERTIES LABELS guests SKIP_RETURN_CODE 77 TIMEOUT 600)
endforeach()

# The golden fingerprints. This program is separate because other presets build it, too: all
# compilers, optimization levels, and sanitizers must agree on the fingerprints.
file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/fingerprint/*.cpp)
if(sources)
  add_executable(fingerprint ${sources})
  target_link_libraries(fingerprint PRIVATE
    planted_bugs whitewater::scenarios test_support whitewater::warnings
    GTest::gtest GTest::gtest_main)
  add_test(NAME fingerprint COMMAND fingerprint)
  set_tests_properties(fingerprint PROPERTIES LABELS fingerprint)

  # The same without planted bugs: weaving them in must not change any other run.
  add_executable(fingerprint_clean ${sources})
  target_link_libraries(fingerprint_clean PRIVATE
    whitewater::scenarios test_support whitewater::warnings GTest::gtest GTest::gtest_main)
  add_test(NAME fingerprint_clean COMMAND fingerprint_clean)
  set_tests_properties(fingerprint_clean PROPERTIES LABELS fingerprint)
endif()

# README.md must show what the program really prints.
add_test(NAME readme WORKING_DIRECTORY ${CMAKE_SOURCE_DIR}
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/readme/check $<TARGET_FILE:whitewater>)
set_tests_properties(readme PROPERTIES LABELS source)

# No command loses its verdict or says nothing if its output is full or closed.
add_test(NAME output COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/output/check
  $<TARGET_FILE:whitewater> ${CMAKE_CURRENT_BINARY_DIR}/output)
set_tests_properties(output PROPERTIES LABELS tools)

# A campaign survives signals, and GNU parallel can spread it.
add_test(NAME explore COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/explore/check
  $<TARGET_FILE:whitewater> ${CMAKE_CURRENT_BINARY_DIR}/explore)
set_tests_properties(explore PROPERTIES LABELS tools TIMEOUT 300)

# The replay page, in a browser. WHITEWATER_SKIP_PAGE=1 skips these tests.
add_executable(live_states ${CMAKE_CURRENT_SOURCE_DIR}/replay/live_states.cpp)
target_compile_definitions(live_states PRIVATE WHITEWATER_VERSION="${PROJECT_VERSION}")
target_link_libraries(live_states PRIVATE
  planted_bugs whitewater::scenarios whitewater::trace whitewater::warnings)
set(replay ${CMAKE_SOURCE_DIR}/tools/replay)
set(programs WHITEWATER=$<TARGET_FILE:whitewater> LIVE_STATES=$<TARGET_FILE:live_states>)
add_test(NAME page/packages COMMAND ${replay}/test/prepare)
set_tests_properties(page/packages PROPERTIES
  LABELS page FIXTURES_SETUP page_packages TIMEOUT 300 SKIP_RETURN_CODE 77)
foreach(part
    template engine states module content words stage session damaged page panels layout investigate
    watch watch_panels places pictures membership)
  add_test(NAME page/${part} COMMAND ${replay}/test/run ${part})
  set_tests_properties(page/${part} PROPERTIES
    LABELS page FIXTURES_REQUIRED page_packages TIMEOUT 600 SKIP_RETURN_CODE 77
    ENVIRONMENT "${programs};PAGE_OUT=${CMAKE_BINARY_DIR}/page")
endforeach()
# At most two browsers run at once, or they would be too slow for the timeouts in these tests.
set_tests_properties(page/damaged page/page page/panels page/layout page/pictures PROPERTIES
  RESOURCE_LOCK browser TIMEOUT 1500)
set_tests_properties(page/investigate page/watch page/watch_panels page/places PROPERTIES
  RESOURCE_LOCK other_browser TIMEOUT 1500)

# Somebody else's project, which uses Whitewater in three ways: only the linearizability checker
# installed, everything installed, and from its sources.
set(outside ${CMAKE_CURRENT_BINARY_DIR}/outside)
add_test(NAME outside/install COMMAND sh -c "rm -rf '${outside}/prefix' && \
  '${CMAKE_COMMAND}' --install '${CMAKE_BINARY_DIR}' --prefix '${outside}/prefix/everything' && \
  '${CMAKE_COMMAND}' --install '${CMAKE_BINARY_DIR}' --prefix '${outside}/prefix/checker' \
    --component linearizability")
set_tests_properties(outside/install PROPERTIES LABELS outside FIXTURES_SETUP outside)
add_test(NAME outside/program
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/outside/try_program ${outside}/prefix/everything)
set_tests_properties(outside/program PROPERTIES LABELS outside FIXTURES_REQUIRED outside)
foreach(way checker everything subdirectory)
  add_test(NAME outside/${way} COMMAND ${CMAKE_CTEST_COMMAND}
    --build-and-test ${CMAKE_CURRENT_SOURCE_DIR}/outside ${outside}/${way}
    --build-generator ${CMAKE_GENERATOR} --build-options -DWAY=${way}
    -DCMAKE_PREFIX_PATH=${outside}/prefix/${way} -DCMAKE_CXX_COMPILER=${CMAKE_CXX_COMPILER}
    -DCMAKE_CXX_FLAGS=${CMAKE_CXX_FLAGS}
    --test-command ${CMAKE_CTEST_COMMAND} --output-on-failure --no-tests=error)
  set_tests_properties(outside/${way} PROPERTIES
    LABELS outside FIXTURES_REQUIRED outside PROCESSORS 2)
endforeach()

# The program itself has the golden fingerprints, too, with whatever options it was built.
add_test(NAME golden WORKING_DIRECTORY ${CMAKE_SOURCE_DIR}
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/fingerprint/check $<TARGET_FILE:whitewater>)
set_tests_properties(golden PROPERTIES LABELS library)

# One test for each file of the scenario library.
set(library ${CMAKE_SOURCE_DIR}/scenarios/library)
file(GLOB scenarios CONFIGURE_DEPENDS RELATIVE ${library} ${library}/*/*.scenario)
foreach(scenario ${scenarios})
  string(REGEX REPLACE "\\.scenario$" "" name ${scenario})
  add_test(NAME library/${name} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/library/check
    $<TARGET_FILE:whitewater> ${library}/${scenario})
  set_tests_properties(library/${name} PROPERTIES
    LABELS library TIMEOUT 300 SKIP_RETURN_CODE 77)
endforeach()

add_subdirectory(fuzz)
