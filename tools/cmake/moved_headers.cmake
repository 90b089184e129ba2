# Writes a header at the old path of each one that has moved, so that older programs still compile.
set(list ${PROJECT_SOURCE_DIR}/tools/cmake/install/moved_headers.txt)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${list})
file(STRINGS ${list} lines REGEX "^[a-z]")
foreach(line ${lines})
  separate_arguments(paths UNIX_COMMAND ${line})
  list(POP_FRONT paths old)
  list(TRANSFORM paths REPLACE ".+" "#include \"\\0\"\n")
  list(JOIN paths "" includes)
  file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/moved/${old}
    CONTENT "// This header has moved.\n#pragma once\n\n${includes}")
endforeach()
