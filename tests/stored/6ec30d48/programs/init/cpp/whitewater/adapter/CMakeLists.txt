# Builds the adapter, and the tests of raft_test.cpp.
cmake_minimum_required(VERSION 3.25)
project(raft_test LANGUAGES CXX)
set(CMAKE_POSITION_INDEPENDENT_CODE ON)  # without THREADS, the adapter is a shared object

find_package(whitewater-kit REQUIRED)
# Add THREADS after `adapter` if your library has threads or sockets. Link the library to it.
whitewater_add_adapter(adapter adapter.cpp)

option(BUILD_TESTING "Build raft_test, which `whitewater test` doesn't need" ON)
if(NOT BUILD_TESTING)
  return()
elseif(NOT TARGET whitewater::testing)
  find_package(whitewater QUIET)
endif()
if(NOT TARGET whitewater::testing)
  message(FATAL_ERROR "These tests need Whitewater's C++ libraries, which its .tar.gz lacks. "
    "Install its .deb, or run ./tools/demo in its checkout and put build/release/tools on the "
    "PATH. ${whitewater_NOT_FOUND_MESSAGE}")
endif()
find_package(GTest REQUIRED)       # in Debian: libgtest-dev
find_package(rapidcheck REQUIRED)  # in Debian: librapidcheck-dev

add_executable(raft_test raft_test.cpp)
add_dependencies(raft_test adapter)
target_compile_definitions(raft_test PRIVATE ADAPTER_FILE="$<TARGET_FILE:adapter>")
target_link_libraries(raft_test PRIVATE whitewater::testing rapidcheck GTest::gtest_main)

# The names of the tests depend on WHITEWATER_SEEDS. gtest_discover_tests would remember those of
# the last build, and let them pass although they no longer exist.
enable_testing()
add_test(NAME raft_test COMMAND raft_test)
