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
  endif()
  list(FILTER paths INCLUDE REGEX "${pattern}")
  foreach(path ${paths})
    cmake_path(GET path PARENT_PATH inner)
    file(INSTALL "${root}/${folder}/${path}"
      DESTINATION "${CMAKE_INSTALL_PREFIX}/${destination}/${inner}" ${ARGN})
  endforeach()
  set(CMAKE_INSTALL_MANIFEST_FILES "${CMAKE_INSTALL_MANIFEST_FILES}" PARENT_SCOPE)
endfunction()

# Installs the headers that match PATTERN but not EXCEPTION, out of these: the public ones, those of
# earlier releases, and all that they include. MOVED is the folder of the forwarding headers.
function(install_headers pattern exception)
  file(STRINGS "${root}/tools/install/public_headers.txt" open REGEX "^[a-z]")
  file(STRINGS "${root}/tests/stored/headers.txt" released REGEX "^header whitewater/")
  list(TRANSFORM released REPLACE "^header whitewater/" "")
  list(APPEND open ${released})
  set(done)
  while(open)
    list(POP_FRONT open path)
    if(";${done};" MATCHES ";${path};")
      continue()
    endif()
    list(APPEND done ${path})
    set(source "${root}/${path}")
    if(NOT EXISTS "${source}")
      set(source "${moved}/${path}")
    endif()
    file(STRINGS "${source}" included REGEX "^#include \"")
    list(TRANSFORM included REPLACE "^#include \"([^\"]+)\".*" "\\1")
    list(APPEND open ${included})
    if(path MATCHES "${pattern}" AND NOT path MATCHES "${exception}")
      cmake_path(GET path PARENT_PATH folder)
      file(INSTALL "${source}" DESTINATION "${CMAKE_INSTALL_PREFIX}/include/whitewater/${folder}")
    endif()
  endwhile()
  set(CMAKE_INSTALL_MANIFEST_FILES "${CMAKE_INSTALL_MANIFEST_FILES}" PARENT_SCOPE)
endfunction()
