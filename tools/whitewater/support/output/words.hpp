// The words of a command line.
#pragma once

#include <string>
#include <vector>

#include "scenarios/explain/events/words.hpp"

namespace whitewater::tools {

using Words = std::vector<std::string>;

// NOLINTBEGIN(misc-unused-using-decls): the files that include this one use them
using scenarios::shell_word;
// NOLINTEND(misc-unused-using-decls)

}  // namespace whitewater::tools
