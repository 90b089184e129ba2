# Runs during an installation, and copies the project's own files. In a git checkout, these are the
# tracked ones, so a package doesn't depend on what else lies in its folders. ROOT is the project.

# Installs the files below FOLDER whose paths match PATTERN, but not EXCEPTION. They keep their
# paths below DESTINATION.
function(install_files folder pattern exception destination)
  if(EXISTS "${root}/.git")
    execute_process(COMMAND git -c core.quotePath=false ls-files
      WORKING_DIRECTORY "${root}/${folder}" OUTPUT_VARIABLE paths COMMAND_ERROR_IS_FATAL ANY)
    string(REPLACE "\n" ";" paths "${paths}")
  else()
    file(GLOB_RECURSE paths RELATIVE "${root}/${folder}" "${root}/${folder}/*")
  endif()
  list(FILTER paths INCLUDE REGEX "${pattern}")
  if(NOT exception STREQUAL "")
    list(FILTER paths EXCLUDE REGEX "${exception}")
  endif()
  foreach(path ${paths})
    cmake_path(GET path PARENT_PATH inner)
    file(INSTALL "${root}/${folder}/${path}"
      DESTINATION "${CMAKE_INSTALL_PREFIX}/${destination}/${inner}")
  endforeach()
  set(CMAKE_INSTALL_MANIFEST_FILES "${CMAKE_INSTALL_MANIFEST_FILES}" PARENT_SCOPE)
endfunction()
