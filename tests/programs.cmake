# The test programs, one for each layer. Without optimization, they compile faster. The code that
# they test is still optimized.
function(whitewater_test_code target)
  target_compile_definitions(${target} PRIVATE WHITEWATER_VERSION="${PROJECT_VERSION}")
  target_compile_options(${target} PRIVATE -O0)
  target_link_libraries(${target} PRIVATE
    ${ARGN} whitewater::base whitewater::warnings rapidcheck GTest::gtest)
  if(WHITEWATER_FROM_SCRATCH AND NOT target STREQUAL test_support)
    target_precompile_headers(${target} REUSE_FROM test_support)
  endif()
  whitewater_unite(${target})
endfunction()

add_library(test_support STATIC support/transcript.cpp)
whitewater_test_code(test_support)
# Only this source gets the checkout's path, so a compiler cache has all others in any checkout.
target_sources(test_support PRIVATE support/project_file.cpp)
set_source_files_properties(support/project_file.cpp PROPERTIES
  SKIP_PRECOMPILE_HEADERS ON COMPILE_DEFINITIONS WHITEWATER_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
if(WHITEWATER_FROM_SCRATCH)
  target_precompile_headers(test_support PRIVATE <algorithm> <filesystem> <map> <set> <string>
    <variant> <vector> <fmt/format.h> <gtest/gtest.h> <rapidcheck/gtest.h>)
endif()

# Adds a library of sources that several programs need.
function(whitewater_test_library name)
  cmake_parse_arguments(ARG "" "" "SOURCES;LINKS" ${ARGN})
  add_library(${name} STATIC ${ARG_SOURCES})
  whitewater_test_code(${name} ${ARG_LINKS} test_support)
  set(shared_sources ${shared_sources} ${ARG_SOURCES} PARENT_SCOPE)
endfunction()
whitewater_test_library(raft_harness LINKS whitewater::raft
  SOURCES raft/core/raft_harness.cpp raft/core/text.cpp)
whitewater_test_library(world_harness LINKS whitewater::sim SOURCES sim/world/world_harness.cpp)
whitewater_test_library(random_history LINKS whitewater::linearizability
  SOURCES kv/linearizability/random_history.cpp)

# Adds the program NAME_tests and labels its tests NAME, which is the last part of FOLDER. It has
# every source in FOLDER and below that no earlier target has. The tests that match one of the
# patterns SLOW are in the tier `ci`. Those that match one of TOGETHER share runs that they cache,
# so they run in one process, as the test NAME/together.
#
# Each program takes ten seconds to compile before its first test, so prefer one that exists.
function(whitewater_test folder)
  cmake_parse_arguments(ARG "" "" "SLOW;TOGETHER;WITHOUT;LINKS" ${ARGN})
  cmake_path(GET folder FILENAME name)
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} ${folder}/*.cpp)
  list(REMOVE_ITEM sources ${shared_sources})
  foreach(other ${ARG_WITHOUT})
    list(FILTER sources EXCLUDE REGEX "^${folder}/${other}/")
  endforeach()
  set(shared_sources ${shared_sources} ${sources} PARENT_SCOPE)
  add_executable(${name}_tests ${sources})
  whitewater_test_code(${name}_tests ${ARG_LINKS} test_support GTest::gtest_main)
  set(excluded ${ARG_TOGETHER})
  if(ARG_TOGETHER)
    list(JOIN ARG_TOGETHER : patterns)
    whitewater_script(${name}/together ${name} COMMAND ${name}_tests --gtest_filter=${patterns})
  endif()
  if(NOT ci IN_LIST running_tiers)
    list(APPEND excluded ${ARG_SLOW})
    foreach(pattern ${ARG_SLOW})
      whitewater_left_to(ci ${pattern} ${name})
    endforeach()
  endif()
  set(filter "")
  if(excluded)
    list(JOIN excluded : patterns)
    set(filter TEST_FILTER -${patterns})
  endif()
  gtest_discover_tests(${name}_tests ${filter} PROPERTIES LABELS ${name} DISCOVERY_TIMEOUT 60)
endfunction()

set(bugs whitewater::planted_bugs)
whitewater_test(source)
# These tests read every source of the project, so optimizing them saves more time than it takes.
target_compile_options(source_tests PRIVATE -O1)
set_target_properties(source_tests PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)
whitewater_test(sim LINKS world_harness whitewater::sim whitewater::trace)
whitewater_test(raft/guest WITHOUT hostile LINKS ${bugs} whitewater::scenarios)
whitewater_test(raft WITHOUT guest LINKS raft_harness whitewater::raft)
whitewater_test(kv/linearizability LINKS random_history whitewater::readers)
whitewater_test(kv LINKS ${bugs} whitewater::kv whitewater::trace)
whitewater_test(scenarios/bugs LINKS ${bugs} raft_harness)
whitewater_test(scenarios/checkers LINKS ${bugs} whitewater::scenarios)
whitewater_test(scenarios/language LINKS whitewater::language)
whitewater_test(scenarios WITHOUT fingerprint testing/live/samples
  SLOW Shrinker/StoryOfABug.* Shrinker.BeginsAgainIf* Swarm/FindsAPlantedBug.*
    ShortGames.TakeAQuarter* ServiceReport.ALargeCommand*
  TOGETHER ExplanationsOfBugs.* ExplainedCause.* Gist.* Evidence.HasTheCause*
  LINKS ${bugs} whitewater::testing)
whitewater_test(tools WITHOUT kits page server
  SLOW Explore.PassesACorrectRaft* Explore.ShowsTheHarm* Folders.KeepAnEditedScenario*
    Merge.SurvivesDamage*
  LINKS ${bugs} random_history whitewater::tools)
if(TARGET whitewater-server AND ci IN_LIST running_tiers)
  whitewater_test(tools/server LINKS world_harness whitewater::server)
endif()

if(ci IN_LIST running_tiers)
  include(dialects/programs.cmake)
  set(samples scenarios/testing/live/samples)
  add_executable(property_samples ${samples}/examples.cpp ${samples}/failures.cpp
    ${samples}/bank.cpp ${samples}/server_objects.cpp ${samples}/survival.cpp
    ${samples}/limiter.cpp)
  target_include_directories(property_samples SYSTEM PRIVATE ${PROJECT_SOURCE_DIR}/tools/kits/cpp)
  target_compile_options(property_samples PRIVATE -O0)
  add_executable(property_examples EXCLUDE_FROM_ALL  # for the benchmark
    ${samples}/examples.cpp ${samples}/bank.cpp ${samples}/large_state.cpp)
  foreach(program property_samples property_examples)
    target_link_libraries(${program} PRIVATE
      ${bugs} whitewater::testing whitewater::warnings rapidcheck GTest::gtest_main)
  endforeach()
else()
  whitewater_left_to(ci dialects dialects)
endif()

add_library(hostile_adapter MODULE raft/guest/hostile/adapter.cpp)
target_link_libraries(hostile_adapter PRIVATE whitewater::warnings)
target_include_directories(hostile_adapter PRIVATE ${PROJECT_SOURCE_DIR})
add_dependencies(tools_tests hostile_adapter)

# The golden fingerprints. These programs are separate because other presets build them, too: all
# compilers, optimization levels, and sanitizers must agree on the fingerprints. The second has no
# planted bugs: weaving them in must not change any other run.
add_library(fingerprint_test OBJECT scenarios/fingerprint/fingerprint_test.cpp)
whitewater_test_code(fingerprint_test whitewater::scenarios)
foreach(program fingerprint fingerprint_clean)
  add_executable(${program})
  target_link_libraries(${program} PRIVATE
    fingerprint_test whitewater::scenarios test_support GTest::gtest_main)
  add_test(NAME ${program} COMMAND ${program})
  set_tests_properties(${program} PROPERTIES LABELS fingerprint)
endforeach()
target_link_libraries(fingerprint PRIVATE ${bugs})
