# How much our own release build optimizes each group of sources (units.cmake). Only the simulation
# needs to be fast.
#
# Optimizing again at link time would make runs about 7% faster. But it would add an eighth to the
# demo's build, and half a minute to each build after a change.

# Sets OPTIONS to the compiler's options for a group.
function(whitewater_optimization_of group options)
  if(NOT (PROJECT_IS_TOP_LEVEL AND CMAKE_BUILD_TYPE STREQUAL Release) OR group STREQUAL tests)
    set(chosen "")
  elseif(group MATCHES "^(sim|raft|raft_safety|raft_guest|kv|kv_replica)$")
    # Each event passes through these. SLP vectorization merges the stores of two fields into one of
    # 16 bytes, and a load that soon follows then has to wait.
    set(chosen -O2 -fno-tree-slp-vectorize)
  elseif(group MATCHES "^(sim_trace|raft_audit|kv_linearizability|scenarios_runner|tools_guest)$")
    set(chosen -O2)
  else()
    set(chosen -O1)  # -Og would slow down runs, because the linker may take its inline functions
  endif()
  set(${options} ${chosen} PARENT_SCOPE)
endfunction()
