# What the library of campaigns has beside its sources.

# runs/failed_assertion.cpp replaces this function of the C library, also for shared objects that
# are loaded later.
target_link_options(whitewater_campaign INTERFACE
  LINKER:-u,__assert_fail LINKER:--export-dynamic-symbol=__assert_fail)

# Gives the library and the namespace LAYER a FUNCTION that returns the contents of FILE.
function(whitewater_embed layer file function)
  set(input ${PROJECT_SOURCE_DIR}/${file})
  # ccache doesn't see what the assembler reads, so the source has to change with the file.
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${input})
  file(SHA256 ${input} hash)
  configure_file(${CMAKE_CURRENT_FUNCTION_LIST_DIR}/embedded.cpp.in ${function}.cpp @ONLY)
  target_sources(whitewater_${layer} PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/${function}.cpp)
endfunction()
# The page that replays a run, and the simulator in it. The scripts in tools/page made them. They
# are checked in, so this build needs neither npm nor emscripten.
whitewater_embed(campaign tools/page/ui/page.html replay_template)
whitewater_embed(campaign tools/page/engine/whitewater.wasm.gz simulator_module)

# The hash that guards a campaign. It covers every source of the program, so it changes whenever
# runs do.
set(patterns)
foreach(folder sim raft kv scenarios tools/analysis tools/importers tools/whitewater)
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
set(script ${CMAKE_CURRENT_LIST_DIR}/hash_sources.cmake)
add_custom_command(OUTPUT ${output} DEPENDS ${hashed} ${list} ${script}
  COMMAND ${CMAKE_COMMAND} -DLIST=${list} -DOUTPUT=${output} -P ${script}
  WORKING_DIRECTORY ${PROJECT_SOURCE_DIR} VERBATIM)
target_sources(whitewater_campaign PRIVATE ${output})
