# Compiles several sources as one unit, so that they share the work on headers and templates, and
# so that the compiler can inline across them. tools/dev/unite keeps two sources apart if a name
# could change its meaning. The file of a unit, in the folder `units` of the build, says which name.
if(CMAKE_CROSSCOMPILING)  # then the build couldn't run tools/dev/unite
  set(WHITEWATER_FROM_SCRATCH OFF)
endif()
option(WHITEWATER_FROM_SCRATCH "Compile sources in units, which is faster from scratch" ON)

# Sets GROUP to the name of the sources that may share a unit with PATH. Usually that is its folder.
# Larger groups compile faster from scratch, but slower after a small change.
function(whitewater_group_of path group)
  cmake_path(GET path PARENT_PATH folder)
  # scenarios/bugs/weave replaces the first two groups, and it can replace only whole units.
  if(path MATCHES "^kv/(store|replica.*)\\.cpp$")
    set(folder kv/replica)
  elseif(path STREQUAL scenarios/bugs/none.cpp)
    set(folder scenarios/bugs/none)
  elseif(folder MATCHES "^(raft|sim|kv|tests/kv)/(storage|network|disk|chaos|cluster|observe)$")
    set(folder ${CMAKE_MATCH_1})
  elseif(folder MATCHES "^(kv/[a-z]+|scenarios/(language|runner|swarm)|tools/server)/")
    set(folder ${CMAKE_MATCH_1})
  elseif(folder MATCHES "^tools/whitewater/(traces/.+|histories)$")  # without the runner
    set(folder tools/whitewater/traces)
  elseif(folder MATCHES "^tools/whitewater/guest")  # each event of a program passes through it
    set(folder tools/whitewater/guest)
  elseif(folder MATCHES "^(tools/whitewater|tests/tools)/")
    set(folder ${CMAKE_MATCH_1})
  endif()
  set(${group} ${folder} PARENT_SCOPE)
endfunction()

# Replaces the sources of TARGET by units.
function(whitewater_unite target)
  if(NOT WHITEWATER_FROM_SCRATCH)
    return()
  endif()
  get_target_property(sources ${target} SOURCES)
  set(groups)
  foreach(source ${sources})
    cmake_path(ABSOLUTE_PATH source NORMALIZE)
    # A copy with planted bugs belongs to the group of its original.
    string(REPLACE "${CMAKE_CURRENT_BINARY_DIR}/woven/" "" path ${source})
    string(REPLACE "${PROJECT_SOURCE_DIR}/" "" path ${path})
    whitewater_group_of(${path} group)
    list(APPEND groups ${group})
    list(APPEND sources_of_${group} ${source})
  endforeach()
  list(REMOVE_DUPLICATES groups)

  set(all_units)
  file(MAKE_DIRECTORY ${PROJECT_BINARY_DIR}/units/${target})
  foreach(group ${groups})
    # CMake must know the number of units before tools/dev/unite runs, so some will be empty.
    list(LENGTH sources_of_${group} count)
    if(count GREATER 4)
      math(EXPR count "4 + ${count} / 5")
    endif()
    string(REPLACE / - stem ${group})
    set(stem ${PROJECT_BINARY_DIR}/units/${target}/${stem})
    set(units)
    foreach(number RANGE 1 ${count})
      list(APPEND units ${stem}.${number}.cpp)
    endforeach()
    add_custom_command(OUTPUT ${units} DEPENDS whitewater_unite ${sources_of_${group}}
      COMMAND whitewater_unite ${stem} ${count} ${sources_of_${group}} DEPFILE ${stem}.d
      WORKING_DIRECTORY ${PROJECT_SOURCE_DIR} COMMENT "Uniting ${group}" VERBATIM)
    whitewater_optimization_of(${group} options)
    set_source_files_properties(${units} PROPERTIES COMPILE_OPTIONS "${options}")
    list(APPEND all_units ${units})
  endforeach()
  set_target_properties(${target} PROPERTIES SOURCES "${all_units}")
  target_compile_options(${target} PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
endfunction()

add_subdirectory(tools/dev/unite EXCLUDE_FROM_ALL)
