// The words of a command line.
#pragma once

#include <string>
#include <vector>

#include "scenarios/failure/words.hpp"

namespace whitewater::tools {

using Words = std::vector<std::string>;

using scenarios::shell_word;

}  // namespace whitewater::tools
