# Planted bugs: the build weaves scenarios/library/bugs/*.bug into a second copy of the sources that
# they change. A program that links `planted_bugs` gets this copy, because the linker prefers object
# files to the libraries. Any other program gets the clean sources and no bugs.
add_executable(weave weave.cpp)
target_compile_features(weave PRIVATE cxx_std_20)

include(sources.cmake)
find_planted_bugs(${PROJECT_SOURCE_DIR} bugs sources)
list(TRANSFORM sources PREPEND ${CMAKE_CURRENT_BINARY_DIR}/ OUTPUT_VARIABLE woven)
list(TRANSFORM sources PREPEND ${PROJECT_SOURCE_DIR}/)
list(APPEND woven ${CMAKE_CURRENT_BINARY_DIR}/planted_bugs.cpp)

add_custom_command(OUTPUT ${woven} DEPENDS weave ${bugs} ${sources}
  COMMAND weave ${PROJECT_SOURCE_DIR} ${CMAKE_CURRENT_BINARY_DIR} ${bugs})
add_library(planted_bugs OBJECT ${woven})
target_link_libraries(planted_bugs PUBLIC whitewater::kv whitewater::bugs)
whitewater_unite(planted_bugs)

# The linker can replace only whole object files. tools/mutants/run replaces any source of the core.
file(GLOB core ${PROJECT_SOURCE_DIR}/raft/*.cpp ${PROJECT_SOURCE_DIR}/raft/storage/*.cpp)
set_source_files_properties(${sources} ${core} ${PROJECT_SOURCE_DIR}/scenarios/bugs/none.cpp
  DIRECTORY ${PROJECT_SOURCE_DIR} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
