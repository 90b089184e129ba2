# Planted bugs: the build weaves scenarios/library/bugs/*.bug into a second copy of the sources that
# they change. A program that links whitewater::planted_bugs gets this copy, because the linker
# prefers object files to the libraries. Any other program gets the clean sources and no bugs.
add_executable(whitewater_weave weave.cpp)
target_compile_features(whitewater_weave PRIVATE cxx_std_23)
target_compile_options(whitewater_weave PRIVATE -O0)
set_target_properties(whitewater_weave PROPERTIES OUTPUT_NAME weave)

include(sources.cmake)

# Adds an object library with such a copy. Further arguments are more files for the weaver.
function(whitewater_woven_copy target)
  set(copy ${CMAKE_CURRENT_BINARY_DIR}/woven)
  find_planted_bugs(${PROJECT_SOURCE_DIR} bugs changed ${ARGN})
  list(TRANSFORM changed PREPEND ${copy}/ OUTPUT_VARIABLE woven)
  list(TRANSFORM changed PREPEND ${PROJECT_SOURCE_DIR}/ OUTPUT_VARIABLE originals)
  # The copy names these files. Without the checkout's path, a compiler cache can recognize it.
  string(REPLACE "${PROJECT_SOURCE_DIR}/" "" names "${bugs}")
  add_custom_command(OUTPUT ${woven} ${copy}/planted_bugs.cpp
    DEPENDS whitewater_weave ${bugs} ${originals}
    COMMAND whitewater_weave . ${copy} ${names}
    WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}
    COMMENT "Planting bugs" VERBATIM)

  # The linker can replace only whole units. So the copy also has the neighbors of these sources.
  set(groups)
  foreach(path ${changed})
    whitewater_group_of(${path} group)
    list(APPEND groups ${group})
  endforeach()
  file(GLOB_RECURSE paths RELATIVE ${PROJECT_SOURCE_DIR}
    ${PROJECT_SOURCE_DIR}/raft/*.cpp ${PROJECT_SOURCE_DIR}/kv/*.cpp)
  set(sources)
  foreach(path ${paths})
    whitewater_group_of(${path} group)
    if(path IN_LIST changed)
      list(APPEND sources ${copy}/${path})
    elseif(WHITEWATER_FROM_SCRATCH AND group IN_LIST groups)
      list(APPEND sources ${PROJECT_SOURCE_DIR}/${path})
    endif()
  endforeach()

  add_library(${target} OBJECT ${sources})
  target_link_libraries(${target} PUBLIC whitewater::kv whitewater::bugs)
  whitewater_unite(${target})
  target_sources(${target} PRIVATE ${copy}/planted_bugs.cpp)
endfunction()

whitewater_woven_copy(whitewater_planted_bugs)
add_library(whitewater::planted_bugs ALIAS whitewater_planted_bugs)
