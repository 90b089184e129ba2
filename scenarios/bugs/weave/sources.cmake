# Finds the planted bugs, and the sources that they change.

# Sets BUGS to the files in scenarios/library/bugs and any further arguments, and SOURCES to paths
# below ROOT. CMake runs again when a bug changes.
macro(find_planted_bugs root bugs sources)
  file(GLOB ${bugs} CONFIGURE_DEPENDS ${root}/scenarios/library/bugs/*.bug)
  list(APPEND ${bugs} ${ARGN})
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${${bugs}})
  set(${sources})
  foreach(bug ${${bugs}})
    file(STRINGS ${bug} touched REGEX "^[a-z_/]+\\.cpp$")
    list(APPEND ${sources} ${touched})
  endforeach()
  list(REMOVE_DUPLICATES ${sources})
endmacro()
