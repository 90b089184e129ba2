# Puts scenarios of the library into the swarm, which varies them (scenarios/swarm/openings.hpp).
function(whitewater_add_openings target)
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
  file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/opening_texts.cpp @ONLY CONTENT
"// Made by tools/cmake/openings.cmake.
#include \"scenarios/swarm/openings.hpp\"

std::span<const whitewater::scenarios::Opening> whitewater::scenarios::openings() {
    static constexpr Opening all[] = {
@rows@    };
    return all;
}
")
  target_sources(${target} PRIVATE ${PROJECT_BINARY_DIR}/opening_texts.cpp)
  set_source_files_properties(${PROJECT_BINARY_DIR}/opening_texts.cpp
    PROPERTIES UNITY_GROUP scenarios_swarm)
endfunction()
