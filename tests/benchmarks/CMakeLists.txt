# The benchmarks: one program with Google Benchmark, built by the release preset. tools/bench runs
# it.
find_package(benchmark QUIET)
if(NOT benchmark_FOUND)
  return()
endif()

file(GLOB sources CONFIGURE_DEPENDS *.cpp)
set(histories ${PROJECT_SOURCE_DIR}/tests/kv/linearizability)
add_executable(benchmarks EXCLUDE_FROM_ALL ${sources} ../support/project_file.cpp
  ${PROJECT_SOURCE_DIR}/tools/whitewater/support/huge_pages.cpp ${histories}/long_history.cpp
  ${histories}/random_history.cpp
  ../tools/importers/known_logs.cpp ../tools/importers/generated_logs.cpp)
target_compile_definitions(benchmarks PRIVATE WHITEWATER_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
target_link_libraries(benchmarks PRIVATE
  whitewater::scenarios whitewater::trace whitewater::readers whitewater::warnings
  benchmark::benchmark_main)
