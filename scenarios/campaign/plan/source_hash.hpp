// Tells apart two builds of Whitewater that have the same version number, but may run differently.
#pragma once

#include <string_view>

namespace whitewater::campaign {

// Returns a hash of all sources that can change a run or its verdict. It doesn't depend on the
// compiler or the machine. The build generates the definition (tools/cmake/hash_sources.cmake).
std::string_view hash_of_sources();

}  // namespace whitewater::campaign
