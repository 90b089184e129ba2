# The command line: a library, so that tests can call what it prints, and its main.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS
  whitewater/*.cpp importers/journals/*.cpp importers/server_logs/*.cpp)
list(FILTER sources EXCLUDE REGEX "/(main|huge_pages)\\.cpp$")
add_library(whitewater_tools STATIC ${sources})
add_library(whitewater::tools ALIAS whitewater_tools)
target_compile_definitions(whitewater_tools PUBLIC WHITEWATER_VERSION="${PROJECT_VERSION}"
  PRIVATE WHITEWATER_INSTALLED_DATA="${CMAKE_INSTALL_PREFIX}/share/whitewater")
target_link_libraries(whitewater_tools
  PUBLIC whitewater::search whitewater::histories Boost::program_options
  PRIVATE pugixml::pugixml whitewater::warnings)
target_include_directories(whitewater_tools PRIVATE ${LIBDEFLATE_INCLUDE})
whitewater_unite(whitewater_tools)
# campaign/runs/failed_assertion.cpp replaces this function of the C library, also for shared
# objects that are loaded later.
target_link_options(whitewater_tools INTERFACE
  LINKER:-u,__assert_fail LINKER:--export-dynamic-symbol=__assert_fail)

# The page that replays a run, and the simulator in it. The scripts in tools/page made them. They
# are checked in, so this build needs neither npm nor emscripten.
function(whitewater_embed file function)
  set(input ${CMAKE_CURRENT_SOURCE_DIR}/${file})
  # ccache doesn't see what the assembler reads, so the source has to change with the file.
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${input})
  file(SHA256 ${input} hash)
  configure_file(cmake/embedded.cpp.in ${function}.cpp @ONLY)
  target_sources(whitewater_tools PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/${function}.cpp)
endfunction()
whitewater_embed(page/ui/page.html replay_template)
whitewater_embed(page/engine/whitewater.wasm.gz simulator_module)
# The prose of `whitewater explain`
whitewater_embed(whitewater/glossary/ids.md page_of_ids)
whitewater_embed(whitewater/glossary/terms.md page_of_terms)

# The hash that guards a campaign. It covers every source of the program, so it changes whenever
# runs do.
set(patterns)
foreach(folder sim raft kv scenarios tools/importers tools/whitewater)
  foreach(ending cpp hpp h bug scenario)
    list(APPEND patterns ${PROJECT_SOURCE_DIR}/${folder}/*.${ending})
  endforeach()
endforeach()
file(GLOB_RECURSE hashed CONFIGURE_DEPENDS RELATIVE ${PROJECT_SOURCE_DIR} ${patterns})
list(JOIN hashed "\n" lines)
file(CONFIGURE OUTPUT hashed_sources.txt CONTENT "${lines}\n")
list(TRANSFORM hashed PREPEND ${PROJECT_SOURCE_DIR}/)
set(list ${CMAKE_CURRENT_BINARY_DIR}/hashed_sources.txt)
set(output ${CMAKE_CURRENT_BINARY_DIR}/source_hash.cpp)
set(script ${CMAKE_CURRENT_SOURCE_DIR}/cmake/hash_sources.cmake)
add_custom_command(OUTPUT ${output} DEPENDS ${hashed} ${list} ${script}
  COMMAND ${CMAKE_COMMAND} -DLIST=${list} -DOUTPUT=${output} -P ${script}
  WORKING_DIRECTORY ${PROJECT_SOURCE_DIR} VERBATIM)
target_sources(whitewater_tools PRIVATE ${output})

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
