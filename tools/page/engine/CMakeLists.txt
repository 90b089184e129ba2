# Compiles the simulator to WebAssembly. `build` calls this with emscripten's toolchain.
cmake_minimum_required(VERSION 4.4)
project(whitewater_live LANGUAGES CXX)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)  # saves a pass over each source

get_filename_component(root ${CMAKE_CURRENT_SOURCE_DIR}/../../.. ABSOLUTE)
file(STRINGS ${root}/CMakeLists.txt version REGEX "^project\\(whitewater VERSION")
string(REGEX REPLACE ".*VERSION ([0-9.]+).*" "\\1" version "${version}")
set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_EXTENSIONS OFF)

# emscripten must not see the headers of the machine, except for these libraries.
find_path(headers fmt/format.h PATHS /usr/include REQUIRED NO_CMAKE_FIND_ROOT_PATH)
foreach(library boost fmt nlohmann)
  file(MAKE_DIRECTORY ${CMAKE_BINARY_DIR}/include)
  file(CREATE_LINK ${headers}/${library} ${CMAKE_BINARY_DIR}/include/${library} SYMBOLIC)
endforeach()

include_directories(${root})
include_directories(SYSTEM ${CMAKE_BINARY_DIR}/include)
# A fixed separator keeps locales out of the module.
add_compile_definitions(
  FMT_HEADER_ONLY FMT_STATIC_THOUSANDS_SEPARATOR=',' NDEBUG WHITEWATER_VERSION="${version}")
# The module must not depend on the folder of the checkout.
add_compile_options(-Os -fwasm-exceptions -ffile-prefix-map=${root}/=)

# The planted bugs: a program of this machine weaves them into copies of the sources.
include(${root}/scenarios/bugs/weave/sources.cmake)
find_planted_bugs(${root} bugs changed)
list(TRANSFORM changed PREPEND ${CMAKE_BINARY_DIR}/woven/ OUTPUT_VARIABLE woven)
list(TRANSFORM changed PREPEND ${root}/ OUTPUT_VARIABLE originals)
set(weave ${root}/scenarios/bugs/weave/weave.cpp)
add_custom_command(OUTPUT weave DEPENDS ${weave} COMMAND c++ -std=c++23 ${weave} -o weave)
add_custom_command(OUTPUT ${woven} ${CMAKE_BINARY_DIR}/woven/planted_bugs.cpp
  DEPENDS weave ${bugs} ${originals}
  COMMAND ./weave ${root} ${CMAKE_BINARY_DIR}/woven ${bugs})

# The module takes whole folders. The linker drops what the page doesn't call.
set(folders sim raft kv scenarios/language scenarios/run scenarios/verdict scenarios/explain
  scenarios/export scenarios/report/result)
# The sources in this folder have smaller substitutes for these.
set(replaced sim/trace/deflate/ sim/trace/files/json.cpp sim/trace/files/json_line.cpp
  sim/world/posix/ raft/guest/ scenarios/run/real_files/)
list(TRANSFORM folders REPLACE ".+" ${root}/\\0/*.cpp)
file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${folders})
list(JOIN replaced | replaced)
list(FILTER sources EXCLUDE REGEX "^${root}/(${replaced}|kv/linearizability/readers/)")
list(REMOVE_ITEM sources ${originals})
list(APPEND sources ${woven} ${root}/scenarios/bugs/planted.cpp)

# Each page carries the module, so code that runs only before or after a run is made small. So are
# the steps of a scenario, which are few beside its events, the audit, which few runs use, and what
# serves only other Rafts.
string(JOIN "|" seldom /scenarios/ /kv/linearizability/ /kv/client/connections
  /kv/store/trace_schema
  /raft/invariants/audit/ /raft/invariants/judge/ /safety/known /safety/causes /safety/findings
  /safety/old_signatures /safety/checks/sequences /sim/disk/file_system/ /sim/trace/files/header
  /sim/base/words /sim/trace/names /sim/trace/upgrade/)
set(small ${sources})
list(FILTER small INCLUDE REGEX ${seldom})
list(FILTER sources EXCLUDE REGEX ${seldom})
# A page waits for these when it opens a long trace, so only they are compiled for speed alone.
set(reading ${root}/sim/trace/files/chunk_decoder.cpp ${root}/sim/trace/files/invariants.cpp
  ${root}/scenarios/explain/events/event_context.cpp deflate.cpp reader.cpp)
list(REMOVE_ITEM sources ${reading})
set_source_files_properties(${reading} PROPERTIES COMPILE_OPTIONS -O3)
include(${root}/tools/cmake/units.cmake)
add_library(fast STATIC ${sources})
add_library(small STATIC ${small})
whitewater_unite(fast)
whitewater_unite(small)
target_sources(fast PRIVATE ${CMAKE_BINARY_DIR}/woven/planted_bugs.cpp)
target_compile_options(small PRIVATE -Oz)

add_executable(whitewater exchange.cpp simulator.cpp without_guests.cpp ${reading})
set_source_files_properties(simulator.cpp PROPERTIES COMPILE_OPTIONS -Oz)
set_target_properties(whitewater PROPERTIES SUFFIX .wasm)
target_link_libraries(whitewater fast small)
set(calls request run judge read part rest describe why export)
list(TRANSFORM calls PREPEND _whitewater_)
list(JOIN calls , calls)
# Deep searches of the linearizability checker need the stack.
target_link_options(whitewater PRIVATE -O1 -fwasm-exceptions --no-entry -sSTANDALONE_WASM
  -sALLOW_MEMORY_GROWTH -sMAXIMUM_MEMORY=4GB -sSTACK_SIZE=4MB
  -sEXPORTED_FUNCTIONS=${calls})
# Above -O1, emscripten would call wasm-opt itself, with options that conda-forge's older one lacks.
add_custom_command(TARGET whitewater POST_BUILD
  COMMAND ${WASM_OPT} --strip-target-features --post-emscripten -Os --low-memory-unused
    --zero-filled-memory --pass-arg=directize-initial-contents-immutable
    whitewater.wasm -o whitewater.wasm)
