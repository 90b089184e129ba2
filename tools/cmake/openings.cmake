# Puts scenarios of the library into the swarm, which varies them (see its openings.hpp).
# Writes them to the source file OUTPUT.
function(whitewater_write_openings output)
  set(library ${PROJECT_SOURCE_DIR}/scenarios/library)
  file(GLOB files CONFIGURE_DEPENDS RELATIVE ${library} ${library}/*/*.scenario)
  list(FILTER files EXCLUDE REGEX "^(bug[a-z_]*|chaos|demos|mit|network)/")
  set(rows "")
  foreach(file ${files})
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${library}/${file})
    file(READ ${library}/${file} text)
    string(REGEX REPLACE "\\.scenario$" "" name ${file})
    string(APPEND rows "        {\"${name}\", R\"scenario(${text})scenario\"},\n")
  endforeach()
  file(CONFIGURE OUTPUT ${output} @ONLY CONTENT
"// Made by tools/cmake/openings.cmake.
#include \"scenarios/swarm/openings.hpp\"

std::span<const whitewater::scenarios::Opening> whitewater::scenarios::openings() {
    static constexpr Opening all[] = {
@rows@    };
    return all;
}
")
endfunction()
