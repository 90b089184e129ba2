# The tiers of tools/test, and the functions that add a test to one. A test of a higher tier than
# that of the build is neither compiled nor run. It is skipped, and says which command runs it.
set(tiers default ci all)
set(WHITEWATER_TEST_TIER default CACHE STRING "The highest tier of tests to run: default, ci, or all")
if(NOT WHITEWATER_TEST_TIER IN_LIST tiers)
  message(FATAL_ERROR "WHITEWATER_TEST_TIER is '${WHITEWATER_TEST_TIER}'; choose default, ci, or all")
endif()
list(FIND tiers ${WHITEWATER_TEST_TIER} highest)
list(SUBLIST tiers 0 ${highest} running_tiers)
list(APPEND running_tiers ${WHITEWATER_TEST_TIER})

# The projects that tests build use ccache as anybody would, because tools/dev/with-ccache relies on
# our options. With relative paths, all checkouts share the objects, such as those of the C++ kit.
# Some tests have another home, so the cache's folder is named, too.
find_program(CCACHE ccache)
if(CCACHE)
  execute_process(COMMAND ${CCACHE} --get-config cache_dir
    OUTPUT_VARIABLE ccache_folder OUTPUT_STRIP_TRAILING_WHITESPACE)
  set(shared_objects CMAKE_CXX_COMPILER_LAUNCHER=set:${CCACHE} CCACHE_DIR=set:${ccache_folder}
    CCACHE_BASEDIR=set:${PROJECT_SOURCE_DIR} CCACHE_NOHASHDIR=set:1)
endif()

# Adds a test that runs COMMAND in the project's root. A command that can't run on this machine
# prints the reason as its last line, and exits with 77.
function(whitewater_script name label)
  cmake_parse_arguments(ARG "" "TIER" "COMMAND;PROPERTIES" ${ARGN})
  if(ARG_TIER AND NOT ARG_TIER IN_LIST running_tiers)
    whitewater_left_to(${ARG_TIER} ${name} ${label})
    return()
  endif()
  # ctest begins with the highest cost. A long test that began last would leave a processor idle.
  set(seconds 600)
  set(cost 1)
  if(ARG_TIER STREQUAL ci)
    set(cost 2)
  elseif(ARG_TIER STREQUAL all)
    set(seconds 3600)
    set(cost 3)
  endif()
  add_test(NAME ${name} COMMAND ${ARG_COMMAND} WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
  set_tests_properties(${name} PROPERTIES
    LABELS "${label}" SKIP_RETURN_CODE 77 TIMEOUT ${seconds} COST ${cost}
    ENVIRONMENT_MODIFICATION "${shared_objects}" ${ARG_PROPERTIES})
endfunction()

# Adds a test that only says why some tests don't run.
function(whitewater_skipped name label reason)
  whitewater_script(${name} ${label} COMMAND sh -c "echo '${reason}' && exit 77")
endfunction()

# Adds a test that stands for those of a higher tier. tests/summary knows these words.
function(whitewater_left_to tier name label)
  whitewater_skipped(${name} ${label} "only tools/test --${tier} runs these")
endfunction()
