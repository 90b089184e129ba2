# Builds the example of a Raft with threads, and its adapter.
cmake_minimum_required(VERSION 4.4)
project(threads LANGUAGES CXX)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)  # saves a pass over each source

find_package(whitewater-kit REQUIRED)
find_path(ASIO_INCLUDE asio.hpp REQUIRED)  # in Debian: libasio-dev
whitewater_add_adapter(adapter THREADS
  adapter.cpp file_store.cpp raft.cpp records.cpp transport.cpp)
target_include_directories(adapter PRIVATE . ${ASIO_INCLUDE})
