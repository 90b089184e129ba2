# Runs during an installation, and copies the project's own files. In a git checkout, these are the
# tracked ones, so a package doesn't depend on what else lies in its folders. ROOT is the project.

# Installs the files below FOLDER whose paths match PATTERN. They keep their paths in DESTINATION.
# Further arguments are options of file(INSTALL).
function(install_files folder pattern destination)
  if(EXISTS "${root}/.git")
    execute_process(COMMAND git -c core.quotePath=false ls-files
      WORKING_DIRECTORY "${root}/${folder}" OUTPUT_VARIABLE paths COMMAND_ERROR_IS_FATAL ANY
      OUTPUT_STRIP_TRAILING_WHITESPACE)
    string(REPLACE "\n" ";" paths "${paths}")
  else()
    file(GLOB_RECURSE paths RELATIVE "${root}/${folder}" "${root}/${folder}/*")
    list(FILTER paths EXCLUDE REGEX "/target/")  # the builds of cargo and Maven
  endif()
  list(FILTER paths INCLUDE REGEX "${pattern}")
  foreach(path ${paths})
    cmake_path(GET path PARENT_PATH inner)
    file(INSTALL "${root}/${folder}/${path}"
      DESTINATION "${CMAKE_INSTALL_PREFIX}/${destination}/${inner}" ${ARGN})
  endforeach()
  set(CMAKE_INSTALL_MANIFEST_FILES "${CMAKE_INSTALL_MANIFEST_FILES}" PARENT_SCOPE)
endfunction()

# Installs these headers of the project, and all that they include by a path in quotes.
function(install_headers)
  set(open ${ARGN})
  set(done)
  while(open)
    list(POP_FRONT open path)
    if(";${done};" MATCHES ";${path};")
      continue()
    endif()
    list(APPEND done ${path})
    file(STRINGS "${root}/${path}" included REGEX "^#include \"")
    list(TRANSFORM included REPLACE "^#include \"([^\"]+)\".*" "\\1")
    list(APPEND open ${included})
    cmake_path(GET path PARENT_PATH folder)
    file(INSTALL "${root}/${path}"
      DESTINATION "${CMAKE_INSTALL_PREFIX}/include/whitewater/${folder}")
  endwhile()
  set(CMAKE_INSTALL_MANIFEST_FILES "${CMAKE_INSTALL_MANIFEST_FILES}" PARENT_SCOPE)
endfunction()

# Installs the source files that the installed page COPY links to, and points its links to them.
# FOLDER is where the repository has the page. The files go to `source` beside it.
function(install_linked_sources copy folder)
  cmake_path(GET copy PARENT_PATH destination)
  file(READ "$ENV{DESTDIR}${copy}" text)
  # A list of CMake can't hold a single bracket.
  string(REPLACE "](" "<link>" marked "${text}")
  string(REGEX MATCHALL "<link>[A-Za-z0-9_./+-]+[)#]" links "${marked}")
  list(TRANSFORM links REPLACE "<link>(.*)." "\\1")
  list(REMOVE_DUPLICATES links)
  foreach(link ${links})
    cmake_path(SET path NORMALIZE "${folder}/${link}")
    if(path STREQUAL "README.md")
      set(installed ../../doc/whitewater/README.md)
    elseif(path MATCHES "^(tools/docs/|LICENSE$)" AND NOT link MATCHES "^\\.\\./")
      continue()
    elseif(EXISTS "${root}/${path}" AND NOT IS_DIRECTORY "${root}/${path}")
      set(installed source/${path})
      cmake_path(GET installed PARENT_PATH inner)
      file(INSTALL "${root}/${path}" DESTINATION "${destination}/${inner}")
    else()
      continue()  # tests/source/manual/links reports it
    endif()
    string(REPLACE "](${link})" "](${installed})" text "${text}")
    string(REPLACE "](${link}#" "](${installed}#" text "${text}")
  endforeach()
  file(WRITE "$ENV{DESTDIR}${copy}" "${text}")
  set(CMAKE_INSTALL_MANIFEST_FILES "${CMAKE_INSTALL_MANIFEST_FILES}" PARENT_SCOPE)
endfunction()

# Does the same as install_files, and also installs the source files that the pages link to.
function(install_pages folder pattern destination)
  list(LENGTH CMAKE_INSTALL_MANIFEST_FILES earlier)
  install_files(${folder} "${pattern}" ${destination})
  list(SUBLIST CMAKE_INSTALL_MANIFEST_FILES ${earlier} -1 copies)
  foreach(copy ${copies})
    install_linked_sources("${copy}" ${folder})
  endforeach()
  set(CMAKE_INSTALL_MANIFEST_FILES "${CMAKE_INSTALL_MANIFEST_FILES}" PARENT_SCOPE)
endfunction()
