# The fuzz targets. In the presets `fuzz` and `sanitizers`, each is linked with libFuzzer, and its
# test tries a fixed number of inputs. In all other presets, its test replays the corpus.
option(WHITEWATER_FUZZ "Link the fuzz targets with libFuzzer (clang++ only)" OFF)

# Each builds a group of them, which is also the label of their tests. The command line and the
# server take long to compile with sanitizers, so CI only replays the corpora of their groups.
add_custom_target(fuzz_targets)
add_custom_target(tools_fuzz_targets)
add_custom_target(server_fuzz_targets)

add_library(replay_main OBJECT replay.cpp)
target_compile_options(replay_main PRIVATE -O0)
target_link_libraries(replay_main PRIVATE whitewater::base whitewater::warnings)

# Adds the program fuzz_NAME or replay_NAME and its test. With libFuzzer, the test tries RUNS
# inputs in the tier `all`. In CI, it tries SHORT_RUNS, which should take ten seconds with -O0.
function(whitewater_fuzz name)
  cmake_parse_arguments(ARG "" "RUNS;SHORT_RUNS;GROUP" "SOURCES;LINKS" ${ARGN})
  if(NOT ARG_GROUP)
    set(ARG_GROUP fuzz)
  endif()
  set(seconds 300)
  if(all IN_LIST running_tiers)
    set(seconds 3600)
  elseif(ARG_SHORT_RUNS)
    set(ARG_RUNS ${ARG_SHORT_RUNS})
  endif()
  set(corpus ${CMAKE_CURRENT_SOURCE_DIR}/corpus/${name})
  if(WHITEWATER_FUZZ)
    set(program fuzz_${name})
    add_executable(${program} ${ARG_SOURCES})
    target_link_options(${program} PRIVATE -fsanitize=fuzzer)
    # libFuzzer would add new inputs to the corpus if it got the folder instead of a list of files.
    file(GLOB inputs CONFIGURE_DEPENDS ${corpus}/*)
    list(JOIN inputs "," inputs)
    file(WRITE ${CMAKE_CURRENT_BINARY_DIR}/${name}.inputs "${inputs}")
    # With -use_cmp=1, inputs would also contain addresses, which differ from run to run.
    # The entropic choice of inputs pays off in long runs, but takes most of a short one's time.
    set(search -seed=1 -use_cmp=0 -entropic=0 -runs=${ARG_RUNS} -timeout=20 -verbosity=1
      -seed_inputs=@${CMAKE_CURRENT_BINARY_DIR}/${name}.inputs)
    if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${name}.dict)
      list(APPEND search -dict=${CMAKE_CURRENT_SOURCE_DIR}/${name}.dict)
    endif()
    add_test(NAME fuzz/${name} COMMAND ${program} ${search})
    add_dependencies(${ARG_GROUP}_targets ${program})
  else()
    set(program replay_${name})
    add_executable(${program} ${ARG_SOURCES})
    target_link_libraries(${program} PRIVATE replay_main)
    target_compile_options(${program} PRIVATE -O0)
    add_test(NAME fuzz/${name} COMMAND ${program} ${corpus})
  endif()
  target_link_libraries(${program} PRIVATE ${ARG_LINKS} whitewater::warnings)
  set_tests_properties(fuzz/${name} PROPERTIES LABELS ${ARG_GROUP} TIMEOUT ${seconds})
endfunction()

whitewater_fuzz(parser RUNS 5000 SHORT_RUNS 1500 SOURCES parser.cpp
  LINKS whitewater::planted_bugs whitewater::scenarios)
whitewater_fuzz(runner RUNS 500 SHORT_RUNS 300 SOURCES runner.cpp
  LINKS whitewater::planted_bugs whitewater::scenarios)
whitewater_fuzz(trace RUNS 10000 GROUP tools_fuzz SOURCES trace.cpp trace_checksums.cpp
  LINKS whitewater::tools)
whitewater_fuzz(codec RUNS 50000 SHORT_RUNS 5000 SOURCES codec.cpp watched_server.cpp
  LINKS whitewater::kv)
whitewater_fuzz(recovery RUNS 20000 SHORT_RUNS 1000 SOURCES recovery.cpp storage_harness.cpp
  LINKS whitewater::raft whitewater::sim)

whitewater_fuzz(history RUNS 10000 GROUP tools_fuzz SOURCES history.cpp
  LINKS random_history whitewater::tools)
whitewater_fuzz(server_logs RUNS 5000 GROUP tools_fuzz SOURCES server_logs.cpp
  LINKS whitewater::tools)

whitewater_fuzz(journal RUNS 2000 GROUP tools_fuzz SOURCES journal.cpp
  LINKS whitewater::tools)

if(TARGET whitewater::server)
  foreach(name grpc etcd_request peer config)
    whitewater_fuzz(${name} RUNS 10000 GROUP server_fuzz
      SOURCES ${name}.cpp LINKS whitewater::server)
  endforeach()
endif()

# Rewrites the corpora. tests/fuzz/README.md says when that is necessary.
add_executable(make_corpus EXCLUDE_FROM_ALL make_corpus.cpp storage_harness.cpp)
target_link_libraries(make_corpus PRIVATE
  whitewater::planted_bugs whitewater::scenarios whitewater::trace whitewater::warnings)
