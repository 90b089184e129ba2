# Writes OUTPUT, which defines hash_of_sources() of scenarios/campaign/plan/source_hash.hpp.
# The file LIST has the paths of the sources, relative to the working directory.
file(STRINGS "${LIST}" paths)
set(hashes "")
foreach(path ${paths})
  file(SHA256 "${path}" hash)
  string(APPEND hashes "${path} ${hash}\n")
endforeach()
string(SHA256 hash "${hashes}")
string(SUBSTRING ${hash} 0 12 hash)
file(WRITE "${OUTPUT}" "// Made by tools/cmake/hash_sources.cmake.
#include \"scenarios/campaign/plan/source_hash.hpp\"

std::string_view whitewater::campaign::hash_of_sources() {
    return \"${hash}\";
}
")
