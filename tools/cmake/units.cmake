# Compiles several sources as one unit. They then share the work on headers and templates, and the
# compiler can inline across them.
#
# A source sees the private names of the sources before it in its unit. So if the compiler reports a
# redefinition, share the definition or rename one of the two. The preset `dev` compiles each source
# alone, and `tools/test --all` checks that this gives the same runs.
option(WHITEWATER_FROM_SCRATCH "Compile sources in units, which is faster from scratch" ON)
include(${CMAKE_CURRENT_LIST_DIR}/optimization.cmake)

# Sets GROUP to the name of the sources that share a unit with PATH, if they are in the same target.
# Each unit pays seconds for its headers and templates, so larger groups compile faster from
# scratch. But the largest one bounds a build on many cores, or after a small change.
function(whitewater_group_of path group)
  # scenarios/bugs/weave can replace only whole units: `algorithm` and `no_bugs`.
  if(path MATCHES "^raft/(guest|invariants)/")
    set(name raft_checks)
  elseif(path MATCHES "^(raft/|kv/replica/|kv/store/store\\.cpp)")
    set(name algorithm)
  elseif(path STREQUAL scenarios/bugs/none.cpp)
    set(name no_bugs)
  elseif(path MATCHES "/clock/strong_functions.cpp$")  # only some programs may link it
    set(name strong_clock)
  elseif(path MATCHES "^sim/trace/[a-z]+/")
    set(name sim_trace)
  elseif(path MATCHES "^scenarios/verdict/")
    set(name scenarios_run)
  elseif(path MATCHES "^scenarios/export/")
    set(name scenarios_explain)
  elseif(path MATCHES "^scenarios/adapters/")
    set(name scenarios_workers)
  elseif(path MATCHES "^scenarios/(advice|shrink|harm)/")
    set(name scenarios_swarm)
  elseif(path MATCHES "^scenarios/triage/")
    set(name scenarios_report)
  elseif(path MATCHES "^scenarios/host/")
    set(name scenarios_rafts)
  elseif(path MATCHES "^kv/linearizability/readers/")
    set(name kv_readers)
  else()
    # Any other source belongs to its top folder, or to one of these.
    string(REGEX MATCH "^(kv/linearizability|scenarios/[a-z]+|[a-z]+)/" folder ${path})
    string(REPLACE / _ name ${CMAKE_MATCH_1})
  endif()
  set(${group} ${name} PARENT_SCOPE)
endfunction()

# Compiles the sources that TARGET has so far in units. A source that is added later stays alone.
#
# CMake's UNITY_BUILD would include the sources by their absolute paths. Then a compiler cache
# couldn't tell that another checkout has the same unit without preprocessing it.
function(whitewater_unite target)
  if(NOT WHITEWATER_FROM_SCRATCH)
    return()
  endif()
  get_filename_component(root ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/../.. ABSOLUTE)
  get_target_property(sources ${target} SOURCES)
  set_source_files_properties(${sources} PROPERTIES HEADER_FILE_ONLY ON)
  set(groups "")
  foreach(source ${sources})
    cmake_path(ABSOLUTE_PATH source NORMALIZE OUTPUT_VARIABLE path)
    string(REPLACE "${CMAKE_CURRENT_BINARY_DIR}/" "" path ${path})
    string(REPLACE "${root}/" "" path ${path})
    # A copy with planted bugs belongs to the group of its original.
    string(REGEX REPLACE "^woven/" "" place ${path})
    whitewater_group_of(${place} group)
    list(APPEND groups ${group})
    string(APPEND includes_of_${group} "#include \"${path}\"\n")
  endforeach()

  list(REMOVE_DUPLICATES groups)
  foreach(group ${groups})
    # Clang's static analyzer reads the included sources only if the unit has this word in its name.
    set(unit ${CMAKE_CURRENT_BINARY_DIR}/UnifiedSource.${target}.${group}.cxx)
    file(CONFIGURE OUTPUT ${unit} CONTENT "${includes_of_${group}}")
    target_sources(${target} PRIVATE ${unit})
    whitewater_optimization_of(${group} options)
    set_source_files_properties(${unit} PROPERTIES COMPILE_OPTIONS "${options}")
  endforeach()
  # GCC spends 7% of its time on collecting garbage. With this, it starts at 2 GB, not at 256 MB.
  target_compile_options(${target} PRIVATE
    $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage --param=ggc-min-heapsize=1048576>)
endfunction()
