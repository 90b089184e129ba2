# One test program per layer, then the tests that run other programs. Each test has one label, by
# which tests/affected.txt selects it.
find_package(GTest QUIET)
find_package(rapidcheck QUIET)
if(NOT (GTest_FOUND AND rapidcheck_FOUND))
  message(STATUS "Leaving out the tests, which need GoogleTest and RapidCheck")
  return()
endif()
include(GoogleTest)

include(tiers.cmake)
include(programs.cmake)

set(tests ${CMAKE_CURRENT_SOURCE_DIR})
set(commands ${tests}/tools/whitewater)
set(whitewater $<TARGET_FILE:whitewater>)
set(with_rust ${PROJECT_SOURCE_DIR}/tools/dev/with-rust)
set(with_jvm ${PROJECT_SOURCE_DIR}/tools/dev/with-jvm)
set(with_python ${PROJECT_SOURCE_DIR}/tools/dev/with-python)

# Running mutants takes too long for a test. This only checks that those named in lists still exist.
whitewater_script(Tree.EquivalentMutantsExist source COMMAND tools/dev/mutants/run --list)
whitewater_script(Tree.HasNoCircles source COMMAND ${tests}/source/circles)
whitewater_script(Tree.IsDescribed source COMMAND ${tests}/source/folders)
whitewater_script(lint linters TIER ci COMMAND ${with_python} ${tests}/source/lint/check
  PROPERTIES FIXTURES_REQUIRED page_packages)
whitewater_script(changed source TIER ci COMMAND ${tests}/source/changed ${PROJECT_BINARY_DIR})
whitewater_script(bugs/weave bugs
  COMMAND ${tests}/scenarios/bugs/check_weave $<TARGET_FILE:whitewater_weave>)

# The README and the manual
whitewater_script(manual/links manual/text
  COMMAND ${tests}/source/manual/links ${PROJECT_SOURCE_DIR})
whitewater_script(manual/tables manual/text
  COMMAND ${tests}/source/manual/tables ${whitewater})
set(check TIER ci
  COMMAND ${with_rust} ${with_jvm} ${with_python} ${tests}/source/manual/commands ${whitewater})
whitewater_script(manual/commands/README manual/guides/README ${check} README.md)
foreach(guide start failures properties services replay-page ci libraries two-versions histories
    teaching your-raft c cpp go rust jvm python storage checks findings)
  whitewater_script(manual/commands/${guide} manual/guides/${guide} ${check} tools/docs/${guide}.md)
endforeach()
whitewater_script(manual/clean_clone manual TIER all
  COMMAND ${with_rust} ${with_python} ${tests}/source/manual/commands --build
  PROPERTIES PROCESSORS 2)
whitewater_script(manual/planted manual/text COMMAND ${tests}/source/manual/planted)
whitewater_script(manual/site manual/site TIER ci
  COMMAND sh -c "tools/docs/site/build && tests/source/manual/links build/site"
  PROPERTIES FIXTURES_SETUP site)
whitewater_script(manual/site_browser manual/site TIER ci COMMAND tools/page/ui/test/run site
  PROPERTIES RESOURCE_LOCK browser)
set_tests_properties(manual/site_browser PROPERTIES FIXTURES_REQUIRED "site;page_packages")

# What earlier versions stored or printed
whitewater_script(stored/files stored TIER ci
  COMMAND ${tests}/stored/check ${whitewater} ${PROJECT_SOURCE_DIR} PROPERTIES RESOURCE_LOCK ports)
foreach(release 5f5205e2 ad55aacd 595007a6 4a4375fc 6ec30d48 163405e6 0.8.0)
  set(check ${tests}/stored/${release}/check ${whitewater} ${PROJECT_SOURCE_DIR})
  whitewater_script(stored/${release} stored TIER ci COMMAND ${check})
endforeach()
foreach(release 595007a6 4a4375fc)  # their adapters in C++ have a stored library.json
  whitewater_script(stored/${release}/cpp stored TIER ci
    COMMAND ${tests}/stored/${release}/check ${whitewater} ${PROJECT_SOURCE_DIR} cpp_kit)
endforeach()
file(GLOB stored_scenarios ${tests}/stored/guests/*/*.scenario)
whitewater_script(stored/scenarios_of_adapters stored
  COMMAND ${whitewater} format ${stored_scenarios})
set_property(TEST stored/5f5205e2 PROPERTY RESOURCE_LOCK ports)
set(check ${tests}/stored/6ec30d48/check ${whitewater} ${PROJECT_SOURCE_DIR})
foreach(language c cpp go python)
  whitewater_script(stored/init/${language} stored TIER ci COMMAND ${check} init_${language})
endforeach()
whitewater_script(stored/init/jvm stored TIER ci COMMAND ${with_jvm} ${check} init_jvm)
whitewater_script(stored/init/rust stored TIER ci COMMAND ${with_rust} ${check} init_rust)
whitewater_script(stored/version_14 stored
  COMMAND ${tests}/stored/guests/version_14/check ${whitewater} ${PROJECT_SOURCE_DIR})
whitewater_script(stored/libraries stored COMMAND ${tests}/stored/libraries/check)
whitewater_script(stored/ids stored COMMAND ${tests}/stored/check_ids)
whitewater_script(stored/signatures stored TIER ci
  COMMAND ${tests}/stored/check_signatures ${whitewater} ${PROJECT_SOURCE_DIR})
whitewater_script(stored/signatures_of_limits stored TIER all
  COMMAND ${tests}/stored/check_signatures --slow ${whitewater} ${PROJECT_SOURCE_DIR})

# The real server: real processes with the clients of etcd.
if(NOT ci IN_LIST running_tiers)
  whitewater_left_to(ci server server)
elseif(TARGET whitewater-server)
  set(properties PROPERTIES RESOURCE_LOCK ports ENVIRONMENT WHITEWATER=${whitewater})
  foreach(part commands durability hostile tls beside_etcd)
    whitewater_script(cluster/${part} server
      COMMAND ${tests}/tools/server/cluster/${part}.py ${properties})
  endforeach()
else()
  whitewater_skipped(server server
    "the libraries of the real server are missing: run tools/setup --server")
endif()

# The other Rafts in tools/guests
set(run_example COMMAND ${tests}/tools/guests/run_example ${whitewater})
set(guests ${CMAKE_CURRENT_BINARY_DIR}/guests)
whitewater_script(guests/smallest guests ${run_example} smallest ${guests}/smallest)
whitewater_script(guests/real_folders guests
  COMMAND ${tests}/raft/guest/real_folders ${whitewater} ${PROJECT_SOURCE_DIR})
whitewater_script(guests/save_errors guests TIER ci
  COMMAND ${tests}/raft/guest/save_errors/check ${whitewater})
whitewater_script(guests/forced_cluster guests TIER ci
  COMMAND ${tests}/raft/guest/forced/check ${whitewater})
whitewater_script(guests/own_state guests TIER ci
  COMMAND ${tests}/raft/guest/own_state/check ${whitewater})
foreach(name etcd etcd_server hashicorp hashicorp_files hashicorp_mistakes libraft)
  whitewater_script(libraries/${name} libraries/${name} TIER ci
    COMMAND ${tests}/tools/guests/libraries/${name} ${whitewater} ${guests}/named_${name})
endforeach()
whitewater_script(guests/python guests TIER ci ${run_example} python ${guests}/python)

whitewater_script(libraries/cache guests
  COMMAND ${tests}/tools/guests/libraries/cache ${whitewater})
whitewater_script(libraries/checkouts guests TIER ci
  COMMAND ${tests}/tools/guests/libraries/checkouts ${whitewater})
whitewater_script(libraries/versions libraries TIER all COMMAND ${with_rust} ${with_jvm}
  ${tests}/tools/guests/libraries/versions ${whitewater} ${guests}/versions)

# Plain tests show some bugs of those libraries without Whitewater.
whitewater_script(proofs libraries TIER all COMMAND ${with_rust} ${with_jvm} ${tests}/proofs/check)

# Each kind of Raft meets each row of the table of needs.
add_executable(print_rows kinds/print_rows.cpp)
target_link_libraries(print_rows PRIVATE whitewater::base whitewater::warnings)
file(GLOB kinds CONFIGURE_DEPENDS ${tests}/kinds/rafts/*.toml)
foreach(file ${kinds})
  cmake_path(GET file STEM kind)
  whitewater_script(kinds/${kind} kinds/${kind} TIER ci COMMAND ${tests}/kinds/check
    ${whitewater} $<TARGET_FILE:print_rows> ${kind} ${CMAKE_CURRENT_BINARY_DIR}/kinds/${kind})
endforeach()

# The kit for C++
foreach(part builder core example host project)
  whitewater_script(cpp/${part} kits/cpp TIER ci
    COMMAND ${tests}/tools/kits/cpp/${part} ${whitewater} ${CMAKE_CURRENT_BINARY_DIR}/cpp/${part})
endforeach()

# The kit for Go
foreach(part example build determinism explanations go_test leaks races transports units
    library coverage defaults project files sockets store store_mistakes forced machine
    server)
  whitewater_script(go/${part} kits/go TIER ci COMMAND ${tests}/tools/kits/go/check
    ${whitewater} ${part} ${CMAKE_CURRENT_BINARY_DIR}/go)
endforeach()
whitewater_script(go/fsmtest kits/go/fsmtest TIER ci
  COMMAND ${tests}/tools/kits/go/fsmtest ${CMAKE_CURRENT_BINARY_DIR}/go/fsmtest)
whitewater_script(go/lab kits/go TIER ci
  COMMAND ${tests}/tools/kits/go/lab/check ${whitewater} ${CMAKE_CURRENT_BINARY_DIR}/go/lab)
whitewater_script(go/lab_project kits/go TIER ci
  COMMAND ${tests}/tools/kits/go/lab/project ${whitewater}
    ${CMAKE_CURRENT_BINARY_DIR}/go/lab_project)

# The kit for Rust
foreach(part builder coverage cargo_test init)
  whitewater_script(rust/${part} kits/rust TIER ci
    COMMAND ${with_rust} ${tests}/tools/kits/rust/check ${whitewater} ${part})
endforeach()
whitewater_script(rust/kit kits/rust TIER ci
  COMMAND ${with_rust} ${tests}/tools/kits/rust/kit ${whitewater})
foreach(name raft_rs openraft)
  whitewater_script(libraries/${name} libraries/${name} TIER ci COMMAND ${with_rust}
    ${tests}/tools/guests/libraries/${name} ${whitewater} ${guests}/named_${name})
endforeach()

# The kit for the JVM
foreach(part builder init search)
  whitewater_script(jvm/${part} kits/jvm TIER ci
    COMMAND ${with_jvm} ${tests}/tools/kits/jvm/check ${whitewater} ${part})
endforeach()
whitewater_script(jvm/kit kits/jvm TIER ci
  COMMAND ${with_jvm} ${tests}/tools/kits/jvm/kit ${whitewater})
whitewater_script(libraries/microraft libraries/microraft TIER ci COMMAND ${with_jvm}
  ${tests}/tools/guests/libraries/microraft ${whitewater} ${guests}/named_microraft)
whitewater_script(libraries/kraft libraries/kraft TIER ci COMMAND ${with_jvm}
  ${tests}/tools/guests/libraries/kraft ${whitewater} ${guests}/named_kraft)

# The kit for Python
foreach(part Examples Simulation Protocol Errors Projects)
  whitewater_script(python/${part} kits/python TIER ci
    COMMAND ${with_python} ${tests}/tools/kits/python/check ${whitewater} ${part})
endforeach()

# These are the short runs of each kit, for a change of the core.
if(ci IN_LIST running_tiers)
  foreach(name cpp/host go/example rust/init jvm/search python/Examples)
    cmake_path(GET name PARENT_PATH kit)
    set_tests_properties(${name} PROPERTIES LABELS kits/${kit}/short)
  endforeach()
endif()

whitewater_script(same_search kits/together TIER ci COMMAND ${with_rust} ${with_jvm}
  ${tests}/tools/kits/same_search ${whitewater} ${CMAKE_CURRENT_BINARY_DIR}/same_search)

# What `init` writes passes `test`, also in the workflows for GitHub.
whitewater_script(init/files project TIER ci
  COMMAND ${commands}/project/init/check ${whitewater} Files Kinds Skeletons)
whitewater_script(init/go kits/go TIER ci COMMAND ${commands}/project/init/check ${whitewater} Go)
whitewater_script(github project TIER ci
  COMMAND ${with_python} ${tests}/tools/github/check ${whitewater})

# No command loses its verdict or says nothing if its output is full or closed.
whitewater_script(output tools
  COMMAND ${commands}/support/output/check ${whitewater} ${CMAKE_CURRENT_BINARY_DIR}/output)

# No command ends with an internal error if its input is too large for its memory.
whitewater_script(memory tools
  COMMAND ${commands}/support/output/memory ${whitewater} ${CMAKE_CURRENT_BINARY_DIR}/memory)

# A campaign survives signals, and GNU parallel can spread it.
whitewater_script(explore project TIER ci
  COMMAND ${commands}/campaign/explore ${whitewater} ${CMAKE_CURRENT_BINARY_DIR}/explore)

# Each command that runs scenarios ends with one total, and a parser accepts its JUnit file.
whitewater_script(totals tools COMMAND ${commands}/totals/check ${whitewater})

# A pass names what the Raft declares and no run did.
whitewater_script(untried tools COMMAND ${commands}/untried/check ${whitewater})

# A new user gets along with six commands and eight terms.
whitewater_script(newcomer tools COMMAND ${commands}/newcomer/check ${whitewater})

# The terminal teaches the language: by its errors, by `explain`, and by the recipes.
foreach(part first_attempts reference)
  whitewater_script(newcomer/${part} tools COMMAND ${commands}/newcomer/${part} ${whitewater})
endforeach()

# On a terminal, the commands have colors and fit its width.
whitewater_script(terminal tools TIER ci
  COMMAND ${commands}/terminal/check ${whitewater})

# A project keeps its failures, and knows them by their causes.
foreach(part File Memory Search Hiding)
  whitewater_script(project/${part} project TIER ci
    COMMAND ${commands}/project/check ${whitewater} ${part})
endforeach()
foreach(part Verdicts Differences Bases Replays)
  whitewater_script(base/${part} project TIER ci
    COMMAND ${commands}/project/base ${whitewater} ${part})
endforeach()
foreach(part Summaries Builds Stops)
  whitewater_script(base/${part} project TIER ci
    COMMAND ${commands}/project/history ${whitewater} ${part})
endforeach()
foreach(part Summary Exits Keep List)
  whitewater_script(grouping/${part} project TIER ci
    COMMAND ${commands}/project/grouping ${whitewater} ${part})
endforeach()
foreach(part Passes Folders RareFailures FixedBugs SeparateFiles Releases)
  whitewater_script(passes/${part} project TIER ci
    COMMAND ${commands}/project/passes ${whitewater} ${part})
endforeach()
foreach(part Builds Example Isolation)
  whitewater_script(builds/${part} project TIER ci
    COMMAND ${commands}/project/builds ${whitewater} ${part})
endforeach()
whitewater_script(base/calm project TIER ci COMMAND ${commands}/project/calm ${whitewater})
whitewater_script(project/upgrades project TIER ci
  COMMAND ${commands}/project/upgrades ${whitewater})
whitewater_script(project/two_bugs project TIER ci
  COMMAND ${commands}/project/two_bugs ${whitewater} 24)
whitewater_script(project/killed project TIER ci
  COMMAND ${commands}/project/killed ${whitewater} 20)

# `check` reads logs and histories as other programs write them.
set(properties PROPERTIES ENVIRONMENT WHITEWATER=${whitewater})
foreach(part budgets empty_files groups histories logs readings replies spaces styles times)
  whitewater_script(inputs/${part} inputs COMMAND ${commands}/check/${part}.py ${properties})
endforeach()
whitewater_script(inputs/real_etcd inputs TIER ci
  COMMAND ${commands}/check/real_etcd.py ${properties} RESOURCE_LOCK ports)

# All commands treat advice and known findings alike.
whitewater_script(wording tools COMMAND ${commands}/wording/check ${whitewater} Facts Hints)
whitewater_script(wording/etcd libraries/etcd TIER ci
  COMMAND ${commands}/wording/check ${whitewater} Etcd)
whitewater_script(verdicts tools COMMAND ${commands}/verdicts/check ${whitewater})
whitewater_script(first_contact tools COMMAND ${commands}/verdicts/first_contact ${whitewater})

# Correct Rafts of other families pass, and the bugs that look like them fail.
whitewater_script(judge tools TIER ci
  COMMAND ${tests}/scenarios/verdict/cases/check ${whitewater})

# Servers may form their cluster before the steps begin, and transports may retransmit.
whitewater_script(adapter_programs tools TIER ci
  COMMAND ${tests}/scenarios/adapters/programs/check ${whitewater})

# The explanations of stalls and panics name the wrong decision.
whitewater_script(decisions tools TIER ci
  COMMAND ${tests}/scenarios/explain/stalls/check ${whitewater})

# A property test in C++ reports one failure, and leaves a folder for the commands.
foreach(part Examples Failures Frameworks Projects Applications Crashes Survival Linking)
  whitewater_script(properties/${part} properties TIER ci
    COMMAND ${tests}/scenarios/testing/live/check
    ${whitewater} ${CMAKE_CURRENT_BINARY_DIR}/property_samples ${part})
endforeach()

# Every command takes a failure's folder, and debuggers and sanitizers work with another Raft.
foreach(part Folder Fixes Debugger Recording Sanitizers)
  whitewater_script(failure/${part} failure TIER ci
    COMMAND ${commands}/failure/check ${whitewater} ${part})
endforeach()
whitewater_script(failure/files failure
  COMMAND ${commands}/failure/files ${whitewater} ${PROJECT_SOURCE_DIR})
whitewater_script(failure/short_output failure TIER ci
  COMMAND ${commands}/failure/short_output ${whitewater})
whitewater_script(failure/own_state failure
  COMMAND ${commands}/failure/own_state ${whitewater} ${PROJECT_SOURCE_DIR})
whitewater_script(failure/reports failure TIER ci
  COMMAND ${commands}/failure/reports ${whitewater} OurRaft Guest)
whitewater_script(failure/reports_of_libraft libraries/libraft TIER ci
  COMMAND ${commands}/failure/reports ${whitewater} Libraft)

# tools/demo has a page to try before there is a program that could write it.
whitewater_script(start_page tools COMMAND ${tests}/tools/page/check_start_page ${whitewater})
whitewater_script(demo tools COMMAND ${tests}/tools/page/check_demo ${whitewater})

# The program itself has the golden fingerprints, too, with whatever options it was built.
whitewater_script(golden fingerprint/program TIER ci
  COMMAND ${tests}/scenarios/fingerprint/check ${whitewater})

# One test for each file of the scenario library.
set(library ${PROJECT_SOURCE_DIR}/scenarios/library)
file(GLOB scenarios CONFIGURE_DEPENDS RELATIVE ${library} ${library}/*/*.scenario)
foreach(scenario ${scenarios})
  string(REGEX REPLACE "\\.scenario$" "" name ${scenario})
  whitewater_script(library/${name} library
    COMMAND ${tests}/scenarios/library/check ${whitewater} ${library}/${scenario})
endforeach()

if(ci IN_LIST running_tiers)
  add_subdirectory(fuzz)
else()
  whitewater_left_to(ci fuzz fuzz)
endif()
add_subdirectory(outside/package)
add_subdirectory(tools/page)
