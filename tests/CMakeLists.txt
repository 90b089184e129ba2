# One test program per layer, then the tests that run other programs.
find_package(GTest QUIET)
find_package(rapidcheck QUIET)
if(NOT (GTest_FOUND AND rapidcheck_FOUND))
  message(STATUS "Leaving out the tests, which need GoogleTest and RapidCheck")
  return()
endif()
include(GoogleTest)

# Adds a test that runs COMMAND in the project's root. A command that can't run on this machine
# prints the reason as its last line, and exits with 77.
function(whitewater_script name label)
  cmake_parse_arguments(ARG "" "" "COMMAND;PROPERTIES" ${ARGN})
  add_test(NAME ${name} COMMAND ${ARG_COMMAND} WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
  set_tests_properties(${name} PROPERTIES
    LABELS "${label}" SKIP_RETURN_CODE 77 TIMEOUT 600 ${ARG_PROPERTIES})
endfunction()

# Adds a test that only says why some tests aren't built.
function(whitewater_skipped name label reason)
  whitewater_script(${name} ${label} COMMAND sh -c "echo '${reason}' && exit 77")
endfunction()

# Adds a test that takes minutes, because it compiles much again.
function(whitewater_slow name label)
  whitewater_script(${name} "${label};slow" COMMAND ${PROJECT_SOURCE_DIR}/tests/if_slow ${ARGN}
    PROPERTIES TIMEOUT 3600 PROCESSORS 2)
endfunction()

include(programs.cmake)

set(tests ${CMAKE_CURRENT_SOURCE_DIR})
set(whitewater $<TARGET_FILE:whitewater>)

# Other versions of clang-format break some lines differently, so this test needs version 14.
find_program(CLANG_FORMAT clang-format-14)
if(CLANG_FORMAT)
  whitewater_script(Tree.IsFormatted source COMMAND sh -c
    "find sim raft kv scenarios tools tests -name node_modules -prune -o -name '*.[ch]pp' -print \\
      | xargs ${CLANG_FORMAT} --dry-run --Werror")
else()
  whitewater_skipped(Tree.IsFormatted source "clang-format-14 is missing")
endif()

# Running mutants takes too long for a test. This only checks that those named in lists still exist.
whitewater_script(Tree.EquivalentMutantsExist source COMMAND tools/dev/mutants/run --list)
whitewater_script(lint source COMMAND ${tests}/source/lint/check
  PROPERTIES FIXTURES_REQUIRED page_packages)
whitewater_script(bugs/weave bugs
  COMMAND ${tests}/scenarios/bugs/check_weave $<TARGET_FILE:whitewater_weave>)

# The README and the manual
whitewater_script(manual/size manual COMMAND ${tests}/source/manual/size)
whitewater_script(manual/links manual COMMAND ${tests}/source/manual/links ${PROJECT_SOURCE_DIR})
whitewater_script(manual/tables manual COMMAND ${tests}/source/manual/tables ${whitewater})
whitewater_script(manual/commands manual COMMAND ${tests}/source/manual/commands ${whitewater})

# What earlier versions stored or printed
whitewater_script(stored/files stored
  COMMAND ${tests}/stored/check ${whitewater} ${PROJECT_SOURCE_DIR} PROPERTIES RESOURCE_LOCK ports)
whitewater_script(stored/ids stored COMMAND ${tests}/stored/check_ids)
whitewater_script(stored/signatures stored
  COMMAND ${tests}/stored/check_signatures ${whitewater} ${PROJECT_SOURCE_DIR})
whitewater_slow(stored/signatures_of_limits stored
  ${tests}/stored/check_signatures --slow ${whitewater} ${PROJECT_SOURCE_DIR})

# The real server: real processes with the clients of etcd.
if(TARGET whitewater-server)
  foreach(part commands durability hostile tls beside_etcd)
    whitewater_script(cluster/${part} server COMMAND ${tests}/tools/cluster/${part}.py
      PROPERTIES RESOURCE_LOCK ports ENVIRONMENT WHITEWATER=${whitewater})
  endforeach()
else()
  whitewater_skipped(server server
    "the libraries of the real server are missing: run tools/setup --server")
endif()

# The other Rafts in tools/guests
foreach(guest smallest libraft etcd hashicorp python)
  whitewater_script(guests/${guest} guests COMMAND ${tests}/raft/guest/run_example
    ${whitewater} ${guest} ${CMAKE_CURRENT_BINARY_DIR}/guests/${guest})
endforeach()

# The Go module in tools/guests/go.
foreach(part example build determinism explanations go_test leaks races transports units)
  whitewater_script(go/${part} guests COMMAND ${tests}/tools/go/check
    ${whitewater} ${part} ${CMAKE_CURRENT_BINARY_DIR}/go)
endforeach()
whitewater_script(go/lab guests
  COMMAND ${tests}/tools/go/lab/check ${whitewater} ${CMAKE_CURRENT_BINARY_DIR}/go/lab)

# No command loses its verdict or says nothing if its output is full or closed.
whitewater_script(output tools
  COMMAND ${tests}/tools/output/check ${whitewater} ${CMAKE_CURRENT_BINARY_DIR}/output)

# No command ends with an internal error if its input is too large for its memory.
whitewater_script(memory tools
  COMMAND ${tests}/tools/output/memory ${whitewater} ${CMAKE_CURRENT_BINARY_DIR}/memory)

# A campaign survives signals, and GNU parallel can spread it.
whitewater_script(explore tools
  COMMAND ${tests}/tools/explore/check ${whitewater} ${CMAKE_CURRENT_BINARY_DIR}/explore)

# Each command that runs scenarios ends with one total, and a parser accepts its JUnit file.
whitewater_script(totals tools COMMAND ${tests}/tools/totals/check ${whitewater})

# On a terminal, the commands have colors and fit its width.
whitewater_script(terminal tools COMMAND ${tests}/tools/terminal/check ${whitewater})

# All commands treat advice and known findings alike.
whitewater_script(verdicts tools COMMAND ${tests}/tools/verdicts/check ${whitewater})

# Every command takes a failure's folder, and debuggers and sanitizers work with another Raft.
foreach(part Folder Debugger Sanitizers)
  whitewater_script(failure/${part} tools
    COMMAND ${tests}/tools/failure/check ${whitewater} ${part})
endforeach()

# The program itself has the golden fingerprints, too, with whatever options it was built.
whitewater_script(golden library COMMAND ${tests}/scenarios/fingerprint/check ${whitewater})

# One test for each file of the scenario library.
set(library ${PROJECT_SOURCE_DIR}/scenarios/library)
file(GLOB scenarios CONFIGURE_DEPENDS RELATIVE ${library} ${library}/*/*.scenario)
foreach(scenario ${scenarios})
  string(REGEX REPLACE "\\.scenario$" "" name ${scenario})
  whitewater_script(library/${name} library
    COMMAND ${tests}/scenarios/library/check ${whitewater} ${library}/${scenario})
endforeach()

add_subdirectory(fuzz)
add_subdirectory(outside/package)
add_subdirectory(tools/replay)
