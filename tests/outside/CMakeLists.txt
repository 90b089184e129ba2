# Somebody else's project. It uses Whitewater in one of three ways (WAY): only the linearizability
# checker is installed, everything is installed, or Whitewater's sources are a subdirectory. It sets
# nothing that Whitewater itself has to request, such as the C++ standard.
cmake_minimum_required(VERSION 4.4)
project(outside LANGUAGES CXX)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)  # saves a pass over each source

# This header causes a warning in every source file, Whitewater's included. Only Whitewater itself
# treats it as an error.
add_compile_options(-include ${CMAKE_CURRENT_SOURCE_DIR}/warning.hpp)

if(NOT WAY STREQUAL subdirectory)
  find_package(whitewater 0.1 REQUIRED)
else()
  # The compiler launcher is this project's choice, and it has none of these packages.
  set(CMAKE_CXX_COMPILER_LAUNCHER env)
  find_program(CCACHE_OF_THIS_PROJECT ccache)
  if(CCACHE_OF_THIS_PROJECT)
    list(APPEND CMAKE_CXX_COMPILER_LAUNCHER ${CCACHE_OF_THIS_PROJECT})
  endif()
  foreach(package Boost pugixml GTest rapidcheck benchmark)
    set(CMAKE_DISABLE_FIND_PACKAGE_${package} ON)
  endforeach()

  add_subdirectory(../.. whitewater)

  get_target_property(launcher whitewater_linearizability CXX_COMPILER_LAUNCHER)
  if(NOT launcher STREQUAL CMAKE_CXX_COMPILER_LAUNCHER)
    message(FATAL_ERROR "Whitewater chose its own compiler launcher: ${launcher}")
  endif()
endif()

enable_testing()
if(WAY STREQUAL everything)
  # Scenarios as GoogleTest tests, for this project's own Raft: an adapter in C.
  enable_language(C)
  find_package(GTest REQUIRED)
  find_package(rapidcheck REQUIRED)
  get_filename_component(prefix ${whitewater_DIR}/../../.. ABSOLUTE)
  add_executable(raft_test raft_test.cpp
    ${prefix}/share/whitewater/guests/smallest/smallest_adapter.c)
  target_link_libraries(raft_test PRIVATE whitewater::testing GTest::gtest_main)

  # A property of random runs. To keep this project short, it takes Whitewater's own Raft.
  add_executable(property_test property_test.cpp)
  target_link_libraries(property_test PRIVATE whitewater::testing rapidcheck GTest::gtest_main)

  include(GoogleTest)
  gtest_discover_tests(raft_test)
  gtest_discover_tests(property_test)
else()
  add_executable(outside linearizability.cpp)
  target_link_libraries(outside PRIVATE whitewater::linearizability)
  add_test(NAME outside COMMAND outside)
endif()
