# The programs of `core`. This project gets the kit through FetchContent.
cmake_minimum_required(VERSION 3.25)
project(probes LANGUAGES CXX)
set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_VISIBILITY_PRESET hidden)  # the kit must export what it has to
get_filename_component(root ../../.. ABSOLUTE)
include_directories(${root})

include(FetchContent)
FetchContent_Declare(whitewater SOURCE_DIR ${root} SOURCE_SUBDIR tools/kits/cpp)
FetchContent_MakeAvailable(whitewater)

whitewater_add_adapter(probe THREADS probe.cpp primitives.cpp sockets.cpp)
whitewater_add_adapter(stepwise probe.cpp)
add_executable(on_linux primitives.cpp sockets.cpp)
target_compile_definitions(on_linux PRIVATE ON_LINUX)
