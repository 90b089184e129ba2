// The known bugs of the libraries whose adapters we ship, as the comments of their scenarios
// describe them.
#pragma once

#include <string>

#include "tools/whitewater/support/words.hpp"

namespace whitewater::tools {

// Returns a sentence for each bug that a failure with these IDs resembles most, with its issue or
// else its scenario. `raft` is the name that the adapter declares. That is a label, and no verdict:
// a new bug can have the IDs of an old one.
Words resemblances(const std::string& raft, const std::string& id, const Words& other_ids);

}  // namespace whitewater::tools
