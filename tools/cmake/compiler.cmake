# The compiler's version, library, and warnings. A project that includes ours chooses its own.
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16)
  message(FATAL_ERROR "Whitewater needs GCC 16 or later, but ${CMAKE_CXX_COMPILER} has the version "
    "${CMAKE_CXX_COMPILER_VERSION}. Put a newer one on the PATH, or name it in CXX.")
endif()

add_library(whitewater_warnings INTERFACE)
add_library(whitewater::warnings ALIAS whitewater_warnings)
if(NOT PROJECT_IS_TOP_LEVEL)
  return()
endif()

if(CMAKE_CXX_COMPILER_ID STREQUAL Clang AND NOT CMAKE_CXX_FLAGS MATCHES "--gcc-|-stdlib=")
  execute_process(COMMAND ${PROJECT_SOURCE_DIR}/tools/dev/find-gcc
    OUTPUT_VARIABLE gcc_folder OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
  string(APPEND CMAKE_CXX_FLAGS " --gcc-install-dir=${gcc_folder}")
  list(APPEND CMAKE_BUILD_RPATH ${gcc_folder})  # conda-forge's has the shared library, too
endif()

set(WHITEWATER_WARNINGS_AS_ERRORS OFF CACHE STRING
  "Treat warnings as errors: ON, OFF, or TESTED (only with the toolchains that our CI uses)")
set(toolchain "${CMAKE_SYSTEM_PROCESSOR} ${CMAKE_CXX_COMPILER_ID} ${CMAKE_CXX_COMPILER_VERSION}")
if(WHITEWATER_WARNINGS_AS_ERRORS STREQUAL TESTED
    AND NOT "${toolchain} fmt ${fmt_VERSION}" MATCHES "^x86_64 (GNU 16|Clang 22)\\..* fmt 9\\.")
  set(WHITEWATER_WARNINGS_AS_ERRORS OFF)
endif()

# Four of the warnings that are off depend on what GCC inlines, and misfire in the standard library.
# The fifth suspects each function that takes a temporary and returns a reference. Clang would
# blame us for what RapidCheck's templates use.
target_compile_options(whitewater_warnings INTERFACE
  -Wall -Wextra -Wpedantic -Wconversion -Wshadow -Wswitch-enum
  $<$<CXX_COMPILER_ID:GNU>:-Wmissing-declarations
    -Wno-restrict -Wno-array-bounds -Wno-stringop-overflow -Wno-maybe-uninitialized
    -Wno-dangling-reference>
  $<$<CXX_COMPILER_ID:Clang>:-Wno-deprecated-declarations>
  $<$<BOOL:${WHITEWATER_WARNINGS_AS_ERRORS}>:-Werror>)

# Objects don't contain the checkout's path, so a compiler cache can reuse them in another checkout.
add_compile_options(-fmacro-prefix-map=${PROJECT_SOURCE_DIR}/=)

set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
