# Gives a project the kit through FetchContent, with SOURCE_SUBDIR tools/kits/cpp.
cmake_minimum_required(VERSION 4.4)
include(${CMAKE_CURRENT_LIST_DIR}/whitewater-kit-config.cmake)
# A later find_package(whitewater-kit) must get this kit, too, and not an installed one.
if(CMAKE_FIND_PACKAGE_REDIRECTS_DIR)
  file(CONFIGURE OUTPUT ${CMAKE_FIND_PACKAGE_REDIRECTS_DIR}/whitewater-kit-config.cmake
    CONTENT "include([[${CMAKE_CURRENT_LIST_DIR}/whitewater-kit-config.cmake]])\n")
endif()
