# The command line: a library, so that tests can call what it prints, and its main.
find_package(Boost REQUIRED COMPONENTS program_options)
file(GLOB sources CONFIGURE_DEPENDS whitewater/*.cpp whitewater/*/*.cpp)
list(FILTER sources EXCLUDE REGEX "/(main|huge_pages)\\.cpp$")
# The page that replays a run, and the simulator in it. tools/replay/build.mjs and tools/live/build
# made them. They are checked in, so this build needs neither npm nor emscripten.
function(embed file function)
  set(input ${CMAKE_CURRENT_SOURCE_DIR}/${file})
  set(output ${CMAKE_CURRENT_BINARY_DIR}/${function}.cpp)
  set(script ${CMAKE_CURRENT_SOURCE_DIR}/embed.cmake)
  add_custom_command(OUTPUT ${output} DEPENDS ${input} ${script}
    COMMAND ${CMAKE_COMMAND} -DINPUT=${input} -DOUTPUT=${output} -DNAME=tools/${file}
      -DFUNCTION=${function} -P ${script})
endfunction()
embed(replay/page.html replay_template_parts)
embed(live/whitewater.wasm.gz simulator_module_parts)
add_library(whitewater_tools STATIC ${sources}
  ${CMAKE_CURRENT_BINARY_DIR}/replay_template_parts.cpp
  ${CMAKE_CURRENT_BINARY_DIR}/simulator_module_parts.cpp)
add_library(whitewater::tools ALIAS whitewater_tools)
target_compile_definitions(whitewater_tools PUBLIC WHITEWATER_VERSION="${PROJECT_VERSION}")
set_source_files_properties(whitewater/library.cpp PROPERTIES COMPILE_DEFINITIONS
  WHITEWATER_INSTALLED_SCENARIOS="${CMAKE_INSTALL_PREFIX}/share/whitewater/scenarios")
target_link_libraries(whitewater_tools
  PUBLIC whitewater::scenarios whitewater::shrink whitewater::swarm whitewater::budgets
    whitewater::trace Boost::program_options
  PRIVATE whitewater::warnings)
if(WHITEWATER_FUZZ)  # with sanitizers, optimizing them would take longer than the fuzz tests
  foreach(layer tools shrink swarm budgets)
    target_compile_options(whitewater_${layer} PRIVATE -O0)
  endforeach()
endif()
whitewater_unite(whitewater_tools)
# whitewater/workers/failed_assertion.cpp replaces this function of the C library, also for shared
# objects that are loaded later.
target_link_options(whitewater_tools INTERFACE
  LINKER:-u,__assert_fail LINKER:--export-dynamic-symbol=__assert_fail)

add_executable(whitewater whitewater/main.cpp whitewater/huge_pages.cpp)
target_link_libraries(whitewater PRIVATE planted_bugs whitewater::tools whitewater::warnings)

# The program looks for the scenario library in ../share, where it is after an installation.
file(MAKE_DIRECTORY ${PROJECT_BINARY_DIR}/share/whitewater)
file(CREATE_LINK ${PROJECT_SOURCE_DIR}/scenarios/library
  ${PROJECT_BINARY_DIR}/share/whitewater/scenarios SYMBOLIC)
