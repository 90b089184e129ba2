# Gives a project the kit through FetchContent, with SOURCE_SUBDIR tools/kits/cpp.
cmake_minimum_required(VERSION 3.21)
include(${CMAKE_CURRENT_LIST_DIR}/whitewater-kit-config.cmake)
