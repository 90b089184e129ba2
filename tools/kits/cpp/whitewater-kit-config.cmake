# The CMake package of the kit for C++. It has one function:
#
#   whitewater_add_adapter(NAME [THREADS] SOURCE...)
#
# That adds the target NAME, to which you link your library. It is the shared object NAME.so, or with
# THREADS, the program NAME.
get_filename_component(whitewater_kit ${CMAKE_CURRENT_LIST_DIR} REALPATH)
# whitewater.h lies in the first folder in an installation, and in the second in a checkout.
find_path(whitewater_include whitewater.h NO_CACHE REQUIRED
  HINTS ${whitewater_kit}/../../../../include ${whitewater_kit}/../../../raft/guest
    ENV WHITEWATER_INCLUDE)
set_property(GLOBAL PROPERTY whitewater_kit_folders ${whitewater_kit} ${whitewater_include})

function(whitewater_add_adapter name)
  cmake_parse_arguments(ARG "THREADS" "" "" ${ARGN})
  get_property(folders GLOBAL PROPERTY whitewater_kit_folders)
  list(GET folders 0 kit)
  if(NOT ARG_THREADS)
    add_library(${name} MODULE ${ARG_UNPARSED_ARGUMENTS} ${kit}/without_threads.cpp
      ${kit}/whitewater/stacks.cpp)
    target_link_libraries(${name} PRIVATE ${CMAKE_DL_LIBS})
    # A change and its base run in one process, and would share each inline variable that they export.
    set(exports ${CMAKE_BINARY_DIR}/whitewater.exports)
    file(CONFIGURE OUTPUT ${exports}
      CONTENT "{ global: whitewater_raft; whitewater_save_coverage; local: *; };")
    target_link_options(${name} PRIVATE LINKER:--version-script=${exports}
      LINKER:--wrap=socket,--wrap=pthread_create
      LINKER:--wrap=_ZNSt6thread15_M_start_threadESt10unique_ptrINS_6_StateESt14default_deleteIS1_EEPFvvE)
    set_target_properties(${name} PROPERTIES PREFIX "")
  else()
    if(NOT TARGET whitewater_threads)
      file(GLOB_RECURSE sources ${kit}/threads/*.cpp)
      add_library(whitewater_threads OBJECT ${sources} ${kit}/whitewater/stacks.cpp)
      target_include_directories(whitewater_threads PRIVATE ${folders})
      target_compile_features(whitewater_threads PRIVATE cxx_std_17)
      target_compile_options(whitewater_threads PRIVATE -O2)
      set_target_properties(whitewater_threads PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0)
    endif()
    add_executable(${name} ${ARG_UNPARSED_ARGUMENTS})
    target_compile_definitions(${name} PRIVATE WHITEWATER_THREADS)
    target_link_libraries(${name} PRIVATE whitewater_threads ${CMAKE_DL_LIBS})
    # The program's own addresses must be the same in each process.
    target_link_options(${name} PRIVATE -no-pie -pthread)
  endif()
  target_include_directories(${name} SYSTEM PRIVATE ${folders})
  target_compile_features(${name} PRIVATE cxx_std_17)
  # These two are for whitewater-cpp.
  file(GENERATE OUTPUT ${CMAKE_BINARY_DIR}/whitewater-${name}.path CONTENT $<TARGET_FILE:${name}>
    CONDITION $<NOT:$<BOOL:${CMAKE_CONFIGURATION_TYPES}>>)
  if(WHITEWATER_COVERAGE)
    target_sources(${name} PRIVATE ${kit}/coverage.cpp)
  endif()
endfunction()
