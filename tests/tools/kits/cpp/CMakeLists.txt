# The programs of `core`. This project gets the kit through FetchContent.
cmake_minimum_required(VERSION 4.4)
project(probes LANGUAGES CXX)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)  # saves a pass over each source
set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_VISIBILITY_PRESET hidden)  # the kit must export what it has to
get_filename_component(root ../../../.. ABSOLUTE)
include_directories(${root})

include(FetchContent)
FetchContent_Declare(whitewater SOURCE_DIR ${root} SOURCE_SUBDIR tools/kits/cpp)
FetchContent_MakeAvailable(whitewater)

whitewater_add_adapter(probe THREADS probe.cpp primitives.cpp sockets.cpp)
whitewater_add_adapter(stepwise probe.cpp)
# A project without CMake compiles these two sources of the kit, and has no flags for the linker.
set(kit ${root}/tools/kits/cpp)
add_library(by_hand MODULE probe.cpp ${kit}/without_threads.cpp ${kit}/whitewater/stacks.cpp)
target_include_directories(by_hand PRIVATE ${kit} ${root}/raft/guest)
add_executable(on_linux primitives.cpp sockets.cpp)
target_compile_definitions(on_linux PRIVATE ON_LINUX)

# The probes of calls/compare are compiled once for both of its programs.
add_library(probes OBJECT calls/probes.cpp calls/descriptors.cpp calls/disk.cpp calls/files.cpp
  calls/names.cpp calls/open_files.cpp calls/options.cpp calls/process.cpp calls/sockets.cpp
  calls/threads.cpp calls/waiting.cpp)
set_target_properties(probes PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0)
add_executable(calls_on_linux calls/on_linux.cpp)
whitewater_add_adapter(calls_in_kit THREADS calls/in_kit.cpp)
target_link_libraries(calls_on_linux PRIVATE probes)
target_link_libraries(calls_in_kit PRIVATE probes)

add_library(own_functions STATIC calls/own_functions.cpp)
whitewater_add_adapter(with_own_functions THREADS probe.cpp primitives.cpp sockets.cpp)
target_link_libraries(with_own_functions PRIVATE own_functions)
