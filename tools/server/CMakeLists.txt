# The real server, and the commands that talk to it. They are built only if their libraries are
# there: `tools/setup --server` installs them.
add_custom_target(generated_headers)  # for the linter, which compiles nothing
find_package(OpenSSL 3 QUIET)
find_package(Protobuf QUIET)
find_package(Threads QUIET)
find_library(NGHTTP2 nghttp2)
find_library(YAML_CPP yaml-cpp)
if(NOT (OpenSSL_FOUND AND Protobuf_FOUND AND Protobuf_PROTOC_EXECUTABLE AND NGHTTP2 AND YAML_CPP))
  message(STATUS "Leaving out whitewater-server, because some of its libraries are missing")
  return()
endif()

set(generated ${PROJECT_BINARY_DIR}/generated)
set(api ${generated}/tools/server/etcd/api.pb)
file(MAKE_DIRECTORY ${generated})
add_custom_command(OUTPUT ${api}.cc ${api}.h DEPENDS etcd/api.proto
  COMMAND protobuf::protoc --proto_path=${PROJECT_SOURCE_DIR} --cpp_out=${generated}
    ${CMAKE_CURRENT_SOURCE_DIR}/etcd/api.proto)
add_custom_target(whitewater_etcd_header DEPENDS ${api}.h)
add_dependencies(generated_headers whitewater_etcd_header)
add_library(whitewater_etcd_api STATIC ${api}.cc)
add_dependencies(whitewater_etcd_api whitewater_etcd_header)
target_include_directories(whitewater_etcd_api SYSTEM PUBLIC ${generated})
target_link_libraries(whitewater_etcd_api PUBLIC protobuf::libprotobuf-lite)

file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.cpp)
list(FILTER sources EXCLUDE REGEX "/commands/[a-z_]+\\.cpp$")
add_library(whitewater_server STATIC ${sources})
add_library(whitewater::server ALIAS whitewater_server)
target_link_libraries(whitewater_server
  PUBLIC whitewater::tools whitewater_etcd_api
  PRIVATE whitewater::warnings OpenSSL::SSL Threads::Threads ${NGHTTP2} ${YAML_CPP})
whitewater_unite(whitewater_server)

# It doesn't link the planted bugs, so it gets the clean Raft and the clean store.
file(GLOB sources CONFIGURE_DEPENDS commands/*.cpp)
add_executable(whitewater-server ${sources})
target_link_libraries(whitewater-server PRIVATE whitewater::server whitewater::warnings)
whitewater_unite(whitewater-server)
whitewater_link_fastest_first(whitewater-server)
set_target_properties(whitewater-server PROPERTIES
  RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/tools)
