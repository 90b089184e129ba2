# How much our own release build optimizes each group of sources (units.cmake). Only the simulation
# needs to be fast.
#
# A profile and optimization at link time take minutes after each change, so only the released
# packages have them (guided/).

# Each event passes through these groups, and each operation of a history. Without a profile, GCC
# inlines the wrong calls there. So the functions that most events reach are `gnu::flatten`, which
# inlines all that they call, and their rare callees are `gnu::noinline`.
set(whitewater_hot_groups sim sim_trace algorithm raft_checks kv kv_linearizability kv_readers)

# The other groups get -O1 without its costly passes, and inline only tiny functions. That compiles
# about a tenth faster, and a search spends little time in them. -Og would save more, but less than
# the precompiled header that they share. Turn off a pass only if -ftime-report gives it 1% or more.
set(whitewater_light_passes -fno-tree-pta -fno-tree-dominator-opts -fno-tree-loop-optimize)
set(whitewater_light_inlining -fno-inline-functions-called-once
  --param=max-inline-insns-single=10 --param=early-inlining-insns=2)

if(PROJECT_IS_TOP_LEVEL AND CMAKE_BUILD_TYPE STREQUAL Release AND WHITEWATER_FROM_SCRATCH)
  set(whitewater_optimizes_by_group ON)
endif()

# Sets OPTIONS to the compiler's options for a group.
function(whitewater_optimization_of group options)
  if(NOT whitewater_optimizes_by_group OR group STREQUAL tests)
    set(${options} "" PARENT_SCOPE)
    return()
  endif()
  if(group IN_LIST whitewater_hot_groups)
    # SLP vectorization merges the stores of two fields into one of 16 bytes, and a load that soon
    # follows then has to wait.
    set(chosen -O2 -fno-tree-slp-vectorize)
    # These three passes gain nothing here. Without the PLT, a call of memcpy() is one jump shorter.
    set(for_gcc -fno-gcse -fno-rerun-cse-after-loop -fno-schedule-insns2 -fno-plt)
  else()
    set(chosen -O1)
    set(for_gcc ${whitewater_light_passes} ${whitewater_light_inlining})
  endif()
  if(CMAKE_CXX_COMPILER_ID STREQUAL GNU)
    list(APPEND chosen ${for_gcc})
  endif()
  # This turns off fmt's check of format strings. Each other preset, and clang-tidy, still has it.
  set(${options} ${chosen} -DFMT_CONSTEVAL= PARENT_SCOPE)
endfunction()

set(whitewater_layers_of_programs
  base sim trace raft kv linearizability readers language scenarios explain workers swarm report
  rafts campaign analysis tools)

# Puts the units on a program's link line in the order of their optimization.
#
# Each unit has its own copy of the inline functions that it calls, and the linker keeps the first
# one. It would begin with the commands, so the whole simulation would get their slow std::vector.
# REQUIRES: the program links whitewater::tools.
function(whitewater_link_fastest_first program)
  if(NOT whitewater_optimizes_by_group)
    return()
  endif()
  foreach(layer ${whitewater_layers_of_programs})
    list(APPEND objects $<TARGET_OBJECTS:whitewater_${layer}>)
  endforeach()
  list(JOIN whitewater_hot_groups "|" hot)
  target_link_libraries(${program} PRIVATE
    "$<FILTER:${objects},INCLUDE,[.](${hot})[.]cxx>"
    "$<FILTER:${objects},EXCLUDE,[.](${hot})[.]cxx>")
endfunction()
