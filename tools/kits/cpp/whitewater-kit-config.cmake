# The CMake package of the kit for C++. It has one function:
#
#   whitewater_add_adapter(NAME [THREADS] SOURCE...)
#
# That adds the target NAME, to which you link your library. It is the shared object NAME.so, or with
# THREADS, the program NAME.
get_filename_component(whitewater_kit ${CMAKE_CURRENT_LIST_DIR} REALPATH)
# The kit needs the whitewater.h that came with it. find_path() would prefer an older one in
# CMAKE_PREFIX_PATH, so that is only for a kit that was copied elsewhere.
unset(whitewater_include)
if(EXISTS ${whitewater_kit}/../../../raft/guest/whitewater.h)  # in a checkout
  get_filename_component(whitewater_include ${whitewater_kit}/../../../raft/guest ABSOLUTE)
elseif(EXISTS ${whitewater_kit}/../../../../include/whitewater.h)  # in an installation
  get_filename_component(whitewater_include ${whitewater_kit}/../../../../include ABSOLUTE)
elseif(EXISTS "$ENV{WHITEWATER_INCLUDE}/whitewater.h")
  set(whitewater_include $ENV{WHITEWATER_INCLUDE})
else()
  find_path(whitewater_include whitewater.h NO_CACHE REQUIRED)
endif()
set_property(GLOBAL PROPERTY whitewater_kit_folders ${whitewater_kit} ${whitewater_include})

function(whitewater_add_adapter name)
  cmake_parse_arguments(ARG "THREADS" "" "" ${ARGN})
  get_property(folders GLOBAL PROPERTY whitewater_kit_folders)
  list(GET folders 0 kit)
  list(GET folders 1 include)
  # The project may also include /opt/include for another library, with an older whitewater.h. So
  # the compiler first searches a folder that leads to ours, and hides no other header.
  set(first_folder ${CMAKE_BINARY_DIR}/whitewater-include)
  file(CONFIGURE OUTPUT ${first_folder}/whitewater.h
    CONTENT "#pragma GCC system_header\n#include \"${include}/whitewater.h\"\n")
  if(NOT ARG_THREADS)
    add_library(${name} MODULE ${ARG_UNPARSED_ARGUMENTS} ${kit}/without_threads.cpp
      ${kit}/whitewater/stacks.cpp)
    target_link_libraries(${name} PRIVATE ${CMAKE_DL_LIBS})
    # To find their first difference, one process loads a change and its base. They would share
    # each inline variable that they export.
    set(exports ${CMAKE_BINARY_DIR}/whitewater.exports)
    file(CONFIGURE OUTPUT ${exports}
      CONTENT "{ global: whitewater_raft; whitewater_save_coverage; local: *; };")
    target_link_options(${name} PRIVATE LINKER:--version-script=${exports}
      LINKER:--wrap=socket,--wrap=pthread_create,--wrap=exit
      LINKER:--wrap=_ZNSt6thread15_M_start_threadESt10unique_ptrINS_6_StateESt14default_deleteIS1_EEPFvvE)
    set_target_properties(${name} PROPERTIES PREFIX "")
  else()
    if(NOT TARGET whitewater_threads)
      file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${kit}/threads/*.cpp)
      add_library(whitewater_threads OBJECT ${sources} ${kit}/whitewater/stacks.cpp)
      target_include_directories(whitewater_threads BEFORE PRIVATE ${first_folder} ${kit})
      target_compile_features(whitewater_threads PRIVATE cxx_std_17)
      target_compile_options(whitewater_threads PRIVATE -O2)
      set_target_properties(whitewater_threads PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0
        CXX_SCAN_FOR_MODULES OFF)
    endif()
    add_executable(${name} ${ARG_UNPARSED_ARGUMENTS})
    target_compile_definitions(${name} PRIVATE WHITEWATER_THREADS)
    target_link_libraries(${name} PRIVATE whitewater_threads ${CMAKE_DL_LIBS})
    # The program's own addresses must be the same in each process.
    target_link_options(${name} PRIVATE -no-pie -pthread)
  endif()
  target_include_directories(${name} BEFORE PRIVATE ${first_folder})
  target_include_directories(${name} SYSTEM PRIVATE ${folders})
  target_compile_features(${name} PRIVATE cxx_std_17)
  # These two are for whitewater-cpp.
  file(GENERATE OUTPUT ${CMAKE_BINARY_DIR}/whitewater-${name}.path CONTENT $<TARGET_FILE:${name}>
    CONDITION $<NOT:$<BOOL:${CMAKE_CONFIGURATION_TYPES}>>)
  if(WHITEWATER_COVERAGE)
    target_sources(${name} PRIVATE ${kit}/coverage.cpp)
  endif()
endfunction()
