# Compiles several sources as one unit, with CMake's UNITY_BUILD. They then share the work on
# headers and templates, and the compiler can inline across them.
#
# A source sees the private names of the sources before it in its unit. So if the compiler reports a
# redefinition, share the definition or rename one of the two. The preset `dev` compiles each source
# alone, and `tools/test --all` checks that this gives the same runs.
option(WHITEWATER_FROM_SCRATCH "Compile sources in units, which is faster from scratch" ON)
include(${CMAKE_CURRENT_LIST_DIR}/optimization.cmake)

# Sets GROUP to the name of the sources that share a unit with PATH, if they are in the same target.
# Larger groups compile faster from scratch, but slower after a small change.
function(whitewater_group_of path group)
  # scenarios/bugs/weave can replace only whole units: `kv_replica`, `no_bugs`, and `raft`.
  if(path MATCHES "^kv/(store|replica.*)\\.cpp$")
    set(name kv_replica)
  elseif(path MATCHES "^raft/judge/")
    set(name raft_safety)
  elseif(path MATCHES "^scenarios/judge/")
    set(name scenarios_runner)
  elseif(path STREQUAL scenarios/bugs/none.cpp)
    set(name no_bugs)
  elseif(path MATCHES "^tools/whitewater/(histories|traces)/")
    set(name tools_traces)
  elseif(path MATCHES "^tools/whitewater/(project/|commands/(init|keep|test))")
    set(name tools_project)
  elseif(path MATCHES "^tools/whitewater/(guest|libraries)/")
    set(name tools_guest)
  else()
    # These folders are groups of their own. Any other source belongs to its top folder.
    string(JOIN "|" apart sim/trace raft/audit raft/guest raft/safety kv/explanation
      kv/linearizability scenarios/[a-z]+)
    string(REGEX MATCH "^(${apart}|[a-z]+)/" folder ${path})
    string(REPLACE / _ name ${CMAKE_MATCH_1})
  endif()
  set(${group} ${name} PARENT_SCOPE)
endfunction()

# Compiles the sources that TARGET has so far in units. A source that is added later stays alone.
function(whitewater_unite target)
  if(NOT WHITEWATER_FROM_SCRATCH)
    return()
  endif()
  set_target_properties(${target} PROPERTIES UNITY_BUILD ON UNITY_BUILD_MODE GROUP)
  target_compile_options(${target} PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
  get_filename_component(root ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/../.. ABSOLUTE)
  get_target_property(sources ${target} SOURCES)
  foreach(source ${sources})
    # A copy with planted bugs belongs to the group of its original.
    cmake_path(ABSOLUTE_PATH source NORMALIZE OUTPUT_VARIABLE path)
    string(REPLACE "${CMAKE_CURRENT_BINARY_DIR}/woven/" "" path ${path})
    string(REPLACE "${root}/" "" path ${path})
    whitewater_group_of(${path} group)
    set_source_files_properties(${source} PROPERTIES UNITY_GROUP ${group})

    # CMake leaves a source with options of its own out of its unit, so the unit's file gets them.
    whitewater_optimization_of(${group} options)
    set(unit ${CMAKE_CURRENT_BINARY_DIR}/CMakeFiles/${target}.dir/Unity/unity_${group}_cxx.cxx)
    set_source_files_properties(${unit} PROPERTIES COMPILE_OPTIONS "${options}")
  endforeach()
endfunction()
