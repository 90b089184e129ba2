# The command line: a library, so that tests can call what it prints, and its main.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS whitewater/*.cpp)
list(FILTER sources EXCLUDE REGEX "/(main|huge_pages)\\.cpp$")
add_library(whitewater_tools STATIC ${sources})
add_library(whitewater::tools ALIAS whitewater_tools)
target_link_libraries(whitewater_tools
  PUBLIC whitewater::campaign whitewater::analysis Boost::program_options
  PRIVATE pugixml::pugixml whitewater::warnings)
whitewater_unite(whitewater_tools)
# The prose of `whitewater explain`
whitewater_embed(tools tools/whitewater/glossary/ids.md page_of_ids)
whitewater_embed(tools tools/whitewater/glossary/terms.md page_of_terms)

add_library(whitewater_main OBJECT whitewater/main.cpp whitewater/support/huge_pages.cpp)
target_link_libraries(whitewater_main PRIVATE whitewater::tools whitewater::warnings)
add_executable(whitewater)
add_executable(whitewater::whitewater ALIAS whitewater)
target_link_libraries(whitewater PRIVATE whitewater_main whitewater::planted_bugs whitewater::tools)
whitewater_link_fastest_first(whitewater)
set_target_properties(whitewater PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR}
  HAS_WOVEN_COPY ${WHITEWATER_FROM_SCRATCH})

# The program looks for scenarios and adapters in ../share, where they are after an installation.
file(MAKE_DIRECTORY ${PROJECT_BINARY_DIR}/share/whitewater)
file(CREATE_LINK ${PROJECT_SOURCE_DIR}/scenarios/library
  ${PROJECT_BINARY_DIR}/share/whitewater/scenarios SYMBOLIC)
file(CREATE_LINK ${PROJECT_SOURCE_DIR}/scenarios/recipes
  ${PROJECT_BINARY_DIR}/share/whitewater/recipes SYMBOLIC)
file(CREATE_LINK ${PROJECT_SOURCE_DIR}/scenarios/upstream
  ${PROJECT_BINARY_DIR}/share/whitewater/upstream SYMBOLIC)
file(CREATE_LINK ${CMAKE_CURRENT_SOURCE_DIR}/guests
  ${PROJECT_BINARY_DIR}/share/whitewater/guests SYMBOLIC)
file(CREATE_LINK ${CMAKE_CURRENT_SOURCE_DIR}/docs
  ${PROJECT_BINARY_DIR}/share/whitewater/docs SYMBOLIC)
