# How much our own release build optimizes each group of sources (units.cmake). Only the simulation
# needs to be fast.
set(WHITEWATER_LTO OFF)
if(PROJECT_IS_TOP_LEVEL AND CMAKE_BUILD_TYPE STREQUAL Release
    AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  set(WHITEWATER_LTO ON)
  # Only programs with the property WHITEWATER_LTO are optimized when they are linked. Others, and
  # the installed libraries, use the normal code in the objects. They need archives that list the
  # normal symbols, so `ar` must not load its plugin for LTO.
  add_link_options($<IF:$<BOOL:$<TARGET_PROPERTY:WHITEWATER_LTO>>,-flto=auto,-fno-lto>)
  set(CMAKE_CXX_ARCHIVE_CREATE "<CMAKE_AR> --plugin /dev/null qc <TARGET> <OBJECTS>")
  set(CMAKE_CXX_ARCHIVE_APPEND "<CMAKE_AR> --plugin /dev/null q <TARGET> <OBJECTS>")
  set(CMAKE_CXX_ARCHIVE_FINISH "<CMAKE_RANLIB> --plugin /dev/null <TARGET>")
endif()

# Sets OPTIONS to the compiler's options for a group.
function(whitewater_optimization_of group options)
  if(NOT (PROJECT_IS_TOP_LEVEL AND CMAKE_BUILD_TYPE STREQUAL Release) OR group STREQUAL tests)
    set(chosen "")
  elseif(WHITEWATER_LTO AND group MATCHES "^(sim|raft|raft_safety|raft_guest|kv|kv_replica)$")
    # Each event passes through these. They alone are optimized a second time when the program is
    # linked, which makes runs 8% faster. SLP vectorization merges the stores of two fields into one
    # of 16 bytes, and a load that soon follows then has to wait.
    set(chosen -O2 -fno-tree-slp-vectorize -flto -ffat-lto-objects)
  elseif(group MATCHES "^(sim.*|raft.*|kv|kv_replica|kv_linearizability|tools_guest)$")
    set(chosen -O2)
  else()
    set(chosen -O1)  # -Og would slow down runs, because the linker may take its inline functions
  endif()
  set(${options} ${chosen} PARENT_SCOPE)
endfunction()
