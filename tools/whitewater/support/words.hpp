// The words of a command line.
#pragma once

#include <string>
#include <vector>

namespace whitewater::tools {

using Words = std::vector<std::string>;

// Returns the word, quoted if a shell would change or split it.
std::string shell_word(const std::string& word);

}  // namespace whitewater::tools
