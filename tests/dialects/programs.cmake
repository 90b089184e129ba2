# Our Raft behind whitewater.h. Its copy of the sources has the habits as well as the bugs. The
# adapter is optimized, because every event passes through it.
file(GLOB habits CONFIGURE_DEPENDS dialects/woven/*.habit)
whitewater_woven_copy(woven_habits ${habits})
target_compile_options(woven_habits PRIVATE -include tests/dialects/spoken.hpp)
file(GLOB adapter CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} dialects/*.cpp)
list(FILTER adapter EXCLUDE REGEX "(_test|/run_dialects)\\.cpp$")
list(APPEND shared_sources ${adapter} dialects/run_dialects.cpp)
add_library(dialects STATIC ${adapter})
target_link_libraries(dialects
  PUBLIC whitewater::testing PRIVATE whitewater::warnings test_support)
whitewater_unite(dialects)
whitewater_test(dialects LINKS woven_habits dialects)
add_executable(run_dialects dialects/run_dialects.cpp)
whitewater_test_code(run_dialects woven_habits dialects test_support)
