# The adapters of `host`.
cmake_minimum_required(VERSION 4.4)
project(host_probes LANGUAGES CXX)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)  # saves a pass over each source
set(CMAKE_CXX_STANDARD 17)  # the oldest that the kit supports
find_package(whitewater-kit REQUIRED)

whitewater_add_adapter(threaded THREADS solo.cpp)
whitewater_add_adapter(talking THREADS talking.cpp)
whitewater_add_adapter(storing THREADS storing.cpp)
target_compile_options(whitewater_threads PRIVATE -O0)  # these runs are shorter than their build
whitewater_add_adapter(stepwise solo.cpp escapes.cpp)
whitewater_add_adapter(storing_stepwise storing.cpp)
whitewater_add_adapter(serving_threaded THREADS serving.cpp)
whitewater_add_adapter(serving serving.cpp)
whitewater_add_adapter(unlucky unlucky.cpp)
add_library(installed SHARED installed.cpp)
target_link_libraries(stepwise PRIVATE installed)
