// Names the functions on the caller's stack.
#pragma once

#include <string>
#include <vector>

namespace ww::threads {

// Returns at most `most` names without their parameters, the innermost first. It leaves out the
// core, the standard library, and all shared libraries, whose names wouldn't tell the place.
std::vector<std::string> functions_on_stack(std::size_t most);

}  // namespace ww::threads
