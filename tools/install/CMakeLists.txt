# What is installed, and the Debian package of it. tools/package builds the package.
#
# Other projects then call find_package(whitewater) and link whitewater::scenarios or another layer.
# The linearizability checker is useful without the simulator, so it can be installed alone:
#   cmake --install build/release --component linearizability
include(CMakePackageConfigHelpers)
set(package lib/cmake/whitewater)

# The linearizability checker
install(TARGETS whitewater_linearizability whitewater_base EXPORT checker
  ARCHIVE DESTINATION lib COMPONENT linearizability)
install(DIRECTORY ${PROJECT_SOURCE_DIR}/kv/linearizability DESTINATION include/whitewater/kv
  COMPONENT linearizability FILES_MATCHING PATTERN "*.hpp")
install(DIRECTORY ${PROJECT_SOURCE_DIR}/sim/base DESTINATION include/whitewater/sim
  COMPONENT linearizability FILES_MATCHING PATTERN "*.hpp"
  PATTERN check.hpp EXCLUDE)  # its macro CHECK would clash with those of other projects
install(EXPORT checker NAMESPACE whitewater:: FILE whitewater-checker.cmake
  DESTINATION ${package} COMPONENT linearizability)
write_basic_package_version_file(${CMAKE_CURRENT_BINARY_DIR}/whitewater-config-version.cmake
  COMPATIBILITY SameMinorVersion)
install(FILES whitewater-config.cmake
  ${CMAKE_CURRENT_BINARY_DIR}/whitewater-config-version.cmake
  DESTINATION ${package} COMPONENT linearizability)

# The other layers
install(TARGETS whitewater_sim whitewater_trace whitewater_raft whitewater_kv whitewater_language
  whitewater_bugs whitewater_scenarios whitewater_shrink whitewater_swarm whitewater_testing
  whitewater_budgets EXPORT simulator ARCHIVE DESTINATION lib)
install(DIRECTORY ${PROJECT_SOURCE_DIR}/sim ${PROJECT_SOURCE_DIR}/raft ${PROJECT_SOURCE_DIR}/kv
  ${PROJECT_SOURCE_DIR}/scenarios DESTINATION include/whitewater
  FILES_MATCHING PATTERN "*.hpp" PATTERN whitewater.h
  PATTERN sim/base EXCLUDE PATTERN kv/linearizability EXCLUDE
  PATTERN scenarios/library EXCLUDE PATTERN scenarios/bugs/weave EXCLUDE)
install(EXPORT simulator NAMESPACE whitewater:: FILE whitewater-simulator.cmake
  DESTINATION ${package})

if(CMAKE_INTERPROCEDURAL_OPTIMIZATION AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  install(SCRIPT strip.cmake ALL_COMPONENTS)
endif()

# The header for adapters in C, the program, its scenarios, example adapters, and documentation
install(FILES ${PROJECT_SOURCE_DIR}/raft/guest/whitewater.h DESTINATION include)
install(TARGETS whitewater DESTINATION bin)
install(DIRECTORY ${PROJECT_SOURCE_DIR}/scenarios/library/ DESTINATION share/whitewater/scenarios
  FILES_MATCHING PATTERN "*.scenario")
install(DIRECTORY ${PROJECT_SOURCE_DIR}/tools/guests DESTINATION share/whitewater
  PATTERN __pycache__ EXCLUDE)
foreach(folder scenarios scenarios/testing tools/whitewater tools/whitewater/server_logs
    tools/whitewater/explore tools/server kv/linearizability/readers)
  install(FILES ${PROJECT_SOURCE_DIR}/${folder}/README.md
    DESTINATION share/whitewater/docs/${folder})
endforeach()
install(FILES ${PROJECT_SOURCE_DIR}/tools/whitewater/explore/MACHINES.md
  DESTINATION share/whitewater/docs/tools/whitewater/explore)
install(FILES ${PROJECT_SOURCE_DIR}/README.md DESTINATION share/doc/whitewater)
install(FILES ${PROJECT_SOURCE_DIR}/LICENSE DESTINATION share/doc/whitewater RENAME copyright)

# Debian wants the man page compressed.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS whitewater.1)
execute_process(COMMAND gzip -9nc ${CMAKE_CURRENT_SOURCE_DIR}/whitewater.1
  OUTPUT_FILE ${CMAKE_CURRENT_BINARY_DIR}/whitewater.1.gz COMMAND_ERROR_IS_FATAL ANY)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/whitewater.1.gz DESTINATION share/man/man1)

# The Debian package
set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_NAME whitewater)
set(CPACK_PACKAGE_CONTACT "The Whitewater authors")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "deterministic simulator and test harness for Raft")
set(CPACK_PACKAGE_DESCRIPTION
  "Whitewater finds bugs in implementations of Raft. It runs a whole cluster in
one process, on simulated machines, disks, clocks, and networks, and checks
every step. Every failure can be repeated exactly.
.
This package contains the program, its scenarios, and the libraries and
headers for tests in C++.")
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_PACKAGE_DIRECTORY ${PROJECT_BINARY_DIR}/package)
set(CPACK_STRIP_FILES ON)
set(CPACK_INSTALL_DEFAULT_DIRECTORY_PERMISSIONS
  OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE WORLD_READ WORLD_EXECUTE)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION devel)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_RECOMMENDS "libfmt-dev, libdeflate-dev, nlohmann-json3-dev")
include(CPack)
