# What is installed, and the Debian package of it. tools/package builds the package and an archive.
#
# Other projects then call find_package(whitewater) and link whitewater::testing, or
# whitewater::linearizability for the model checker. Only the headers that the manual shows are
# installed, with those that they include.
#
# The linearizability checker is useful without the simulator, so it can be installed alone:
#   cmake --install build/release --component linearizability
include(CMakePackageConfigHelpers)
set(package lib/cmake/whitewater)

# The target whitewater_installed builds everything that is installed.
add_custom_target(whitewater_installed)
function(install_targets component export)
  add_dependencies(whitewater_installed ${ARGN})
  set(exported ${exported} ${ARGN} PARENT_SCOPE)
  install(TARGETS ${ARGN} EXPORT ${export}
    ARCHIVE DESTINATION lib COMPONENT ${component} RUNTIME DESTINATION bin COMPONENT ${component})
  install(EXPORT ${export} NAMESPACE whitewater:: FILE whitewater-${export}.cmake
    DESTINATION ${package} COMPONENT ${component})
endfunction()

install(CODE "set(root [[${PROJECT_SOURCE_DIR}]])" ALL_COMPONENTS)
install(SCRIPT files.cmake ALL_COMPONENTS)
function(install_folder component folder pattern destination)
  install(CODE "install_files(${folder} [[${pattern}]] ${destination} ${ARGN})"
    COMPONENT ${component})
endfunction()

# The linearizability checker
install_targets(linearizability checker whitewater_linearizability whitewater_base)
install(CODE "install_headers(kv/linearizability/models/model_checker.hpp)"
  COMPONENT linearizability)
# Programs that were written against a release keep working with all later ones.
write_basic_package_version_file(${CMAKE_CURRENT_BINARY_DIR}/whitewater-config-version.cmake
  COMPATIBILITY AnyNewerVersion)
install(FILES whitewater-config.cmake
  ${CMAKE_CURRENT_BINARY_DIR}/whitewater-config-version.cmake
  DESTINATION ${package} COMPONENT linearizability)

# The other layers and the programs
install_targets(simulator simulator whitewater_sim whitewater_trace whitewater_raft whitewater_kv
  whitewater_algorithm whitewater_language whitewater_bugs whitewater_scenarios whitewater_explain
  whitewater_workers whitewater_swarm whitewater_report whitewater_testing whitewater)
install(CODE "install_headers(raft/guest/whitewater.h scenarios/testing/googletest.hpp
  scenarios/testing/rapidcheck.hpp)" COMPONENT simulator)
install_folder(simulator scenarios/testing/include [[\.hpp$]] include)
if(TARGET whitewater-server)
  add_dependencies(whitewater_installed whitewater-server)
  install(TARGETS whitewater-server DESTINATION bin COMPONENT simulator OPTIONAL)
endif()

# A checkout needs no installation. find_package() also looks below each folder of the PATH, so it
# finds this package beside the program. Its targets are those of the build.
set(beside ${PROJECT_BINARY_DIR}/tools/cmake)
export(TARGETS ${exported} whitewater_warnings NAMESPACE whitewater:: FILE ${beside}/targets.cmake)
configure_file(checkout-config.cmake.in ${beside}/whitewater-config.cmake @ONLY)
file(COPY ${CMAKE_CURRENT_BINARY_DIR}/whitewater-config-version.cmake DESTINATION ${beside})
file(CONFIGURE OUTPUT ${beside}/whitewater-kit-config.cmake
  CONTENT "include([[${PROJECT_SOURCE_DIR}/tools/kits/cpp/whitewater-kit-config.cmake]])\n")

# What both packages have: the header for adapters, scenarios, example adapters, and the manual
install(FILES ${PROJECT_SOURCE_DIR}/raft/guest/whitewater.h DESTINATION include COMPONENT data)
install_folder(data scenarios/library [[\.scenario$]] share/whitewater/scenarios)
install_folder(data scenarios/recipes [[\.scenario$]] share/whitewater/recipes)
install_folder(data scenarios/upstream [[\.scenario$]] share/whitewater/upstream)
set(guests share/whitewater/guests)
install_folder(data tools/guests [[\.(c|h|go|mod|sum|json|py|md|scenario)$|Makefile$]] ${guests})
install_folder(data tools/guests [[^skeletons/.*\.(cpp|in)$]] ${guests})
install_folder(data tools/guests [[\.(rs|toml|lock)$]] ${guests})
install_folder(data tools/guests [[\.java$|/pom\.xml$|/src/main/resources/]] ${guests})
install_folder(data tools/github . share/whitewater/github)
# The kits lie among the adapters, so that a copy of their folder can be built anywhere.
install_folder(data tools/guests [[^threads/.*\.(.pp|txt)$]] ${guests})
install_folder(data tools/kits [[^cpp/.*\.(.pp|txt|cmake|awk)$]] ${guests})
install(FILES whitewater-kit-config.cmake DESTINATION share/cmake/whitewater-kit COMPONENT data)
install_folder(data tools/kits [[^go/.*\.(go|mod|sum)$]] ${guests})
install_folder(data tools/kits [[^rust/.*\.(rs|toml|lock|env|awk|md)$]] ${guests})
install_folder(data tools/kits [[^jvm/(src/.*|pom\.xml|.*\.awk)$]] ${guests})
install_folder(data tools/kits/python [[\.(py|toml|typed)$]] ${guests}/python-kit)
set(executable "FILE_PERMISSIONS OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE
  WORLD_READ WORLD_EXECUTE")
install_folder(data tools/kits [[^[a-z]+/whitewater-[a-z]+$]] ${guests} "${executable}")
install_folder(data tools/guests /builder$ ${guests} "${executable}")
set(link ${CMAKE_CURRENT_BINARY_DIR}/whitewater-go)
file(CREATE_LINK ../${guests}/go/whitewater-go ${link} SYMBOLIC)
install(FILES ${link} DESTINATION bin COMPONENT data)
install_folder(data tools/docs [[^[^/]+\.(png|svg|webp)$]] share/whitewater/docs)
install(CODE "install_pages(tools/docs [[[.]md$]] share/whitewater/docs)" COMPONENT data)
install(FILES completion.bash RENAME whitewater
  DESTINATION share/bash-completion/completions COMPONENT data)

# The README finds the manual and the license where the repository has them. Debian wants the
# license under another name, and the man page compressed.
set(doc ${CMAKE_CURRENT_BINARY_DIR}/doc)
file(MAKE_DIRECTORY ${doc})
file(CREATE_LINK ../../../whitewater/docs ${doc}/docs SYMBOLIC)
install(FILES ${doc}/docs DESTINATION share/doc/whitewater/tools COMPONENT data)
install(CODE "install_pages(. ^README.md$ share/doc/whitewater)" COMPONENT data)
install(FILES ${PROJECT_SOURCE_DIR}/tools/server/README.md
  DESTINATION share/doc/whitewater/tools/server COMPONENT simulator)
install(FILES ${PROJECT_SOURCE_DIR}/LICENSE DESTINATION share/doc/whitewater COMPONENT data)
install(FILES ${PROJECT_SOURCE_DIR}/LICENSE RENAME copyright
  DESTINATION share/doc/whitewater COMPONENT data)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS whitewater.1)
execute_process(COMMAND gzip -9nc ${CMAKE_CURRENT_SOURCE_DIR}/whitewater.1
  OUTPUT_FILE ${doc}/whitewater.1.gz COMMAND_ERROR_IS_FATAL ANY)
install(FILES ${doc}/whitewater.1.gz DESTINATION share/man/man1 COMPONENT data)

# The programs of the packages contain every C++ library that they use, because a user's system may
# have an older libstdc++ than ours. That includes Debian's libraries, which would load the system's
# copy. An adapter in C++ still loads the one that it was built with.
#
# Sets OPTION to make the linker read these archives before the shared libraries, which nothing
# needs then. Leaves it unset if one is missing.
function(whitewater_whole_archives option)
  foreach(name ${ARGN})
    find_library(STATIC_${name} lib${name}.a)
    if(NOT STATIC_${name})
      return()
    endif()
    string(APPEND archives ${STATIC_${name}},)
  endforeach()
  set(${option} LINKER:--whole-archive,${archives}--no-whole-archive PARENT_SCOPE)
endfunction()
whitewater_whole_archives(program_archives deflate boost_program_options pugixml)
whitewater_whole_archives(server_archives protobuf-lite yaml-cpp)

if(program_archives AND CMAKE_CXX_COMPILER_ID STREQUAL GNU)
  add_library(whitewater_portability OBJECT EXCLUDE_FROM_ALL fmt_functions.cpp first_exception.cpp)
  target_link_libraries(whitewater_portability PRIVATE fmt::fmt)
  target_compile_features(whitewater_portability PRIVATE cxx_std_23)
  target_compile_options(whitewater_portability PRIVATE -fkeep-inline-functions -ffunction-sections
    -Wno-ignored-optimization-argument)  # clang-tidy lacks the first
  target_link_options(whitewater_portability INTERFACE -static-libstdc++ -static-libgcc
    LINKER:--as-needed,--gc-sections ${program_archives})

  # The program of `tools/package --quick` has the same objects as the ordinary one.
  add_executable(whitewater_portable EXCLUDE_FROM_ALL)
  target_link_libraries(whitewater_portable PRIVATE
    whitewater_portability whitewater_main whitewater::planted_bugs whitewater::tools)
  whitewater_link_fastest_first(whitewater_portable)
  set_target_properties(whitewater_portable PROPERTIES OUTPUT_NAME whitewater
    RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/portable)
  install(TARGETS whitewater_portable DESTINATION bin COMPONENT portable EXCLUDE_FROM_ALL)

  if(TARGET whitewater-server AND server_archives)
    target_link_libraries(whitewater-server PRIVATE whitewater_portability)
    target_link_options(whitewater-server PRIVATE ${server_archives})
  endif()
endif()

# Some licenses of those libraries require a notice.
foreach(library libfmt-dev libdeflate-dev nlohmann-json3-dev libtomlplusplus-dev libpugixml-dev
    libprotobuf-dev libyaml-cpp-dev)
  install(FILES /usr/share/doc/${library}/copyright RENAME ${library}
    DESTINATION share/doc/whitewater/licenses COMPONENT licenses EXCLUDE_FROM_ALL)
endforeach()

# The Debian package
set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_NAME whitewater)
set(CPACK_PACKAGE_CONTACT "The Whitewater authors")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "deterministic simulator and test harness for Raft")
set(CPACK_PACKAGE_DESCRIPTION
  "Whitewater finds bugs in implementations of Raft. It runs a whole cluster in
one process, on simulated machines, disks, clocks, and networks, and checks
every step. A seed repeats its run exactly.
.
This package contains the program, its scenarios, and the libraries and
headers for tests in C++. Only those libraries need GCC 16.")
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_PACKAGE_DIRECTORY ${PROJECT_BINARY_DIR}/package)
set(CPACK_STRIP_FILES ON)
set(CPACK_INSTALL_DEFAULT_DIRECTORY_PERMISSIONS
  OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE WORLD_READ WORLD_EXECUTE)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION devel)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_RECOMMENDS "libfmt-dev, libdeflate-dev, nlohmann-json3-dev")
set(CPACK_DEBIAN_PACKAGE_SUGGESTS "bash-completion, libasio-dev, libgtest-dev, librapidcheck-dev")
include(CPack)
