# Defines the targets whitewater::NAME for find_package(whitewater).
include(CMakeFindDependencyMacro)
find_dependency(fmt)
include(${CMAKE_CURRENT_LIST_DIR}/whitewater-checker.cmake)

# The linearizability checker can be installed without the simulator.
if(EXISTS ${CMAKE_CURRENT_LIST_DIR}/whitewater-simulator.cmake)
  find_dependency(nlohmann_json)
  include(${CMAKE_CURRENT_LIST_DIR}/whitewater-simulator.cmake)
endif()
