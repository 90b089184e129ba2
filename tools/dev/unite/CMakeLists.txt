# The program that divides sources into units, and its parts as a library for the tests.
file(GLOB sources CONFIGURE_DEPENDS *.cpp)
list(FILTER sources EXCLUDE REGEX "/main\\.cpp$")
add_library(whitewater_uniting STATIC ${sources})
target_compile_features(whitewater_uniting PUBLIC cxx_std_20)
target_compile_options(whitewater_uniting PRIVATE -O1)
target_include_directories(whitewater_uniting PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(whitewater_uniting PRIVATE whitewater::warnings)

add_executable(whitewater_unite main.cpp)
target_compile_options(whitewater_unite PRIVATE -O0)
target_link_libraries(whitewater_unite PRIVATE whitewater_uniting whitewater::warnings)
