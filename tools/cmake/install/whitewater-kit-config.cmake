# Lets find_package() find the kit for C++, which lies among the other kits.
include(${CMAKE_CURRENT_LIST_DIR}/../../whitewater/guests/cpp/whitewater-kit-config.cmake)
