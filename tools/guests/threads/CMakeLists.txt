# Builds the example of a Raft with threads, and its adapter.
cmake_minimum_required(VERSION 3.21)
project(threads LANGUAGES CXX)

find_package(whitewater-kit REQUIRED)
whitewater_add_adapter(adapter THREADS adapter.cpp raft.cpp)
target_include_directories(adapter PRIVATE .)
