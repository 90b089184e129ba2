// The known bugs of the libraries whose adapters we ship, as the comments of their scenarios
// describe them.
#pragma once

#include <string>

#include "tools/whitewater/support/words.hpp"

namespace whitewater::tools {

// Returns a sentence such as `It resembles "TITLE": URL` for the known bugs that share the most IDs
// with a failure. `raft` is the name that the adapter declares. This is only a hint, because a new
// bug can have the IDs of an old one.
Words similar_upstream_bugs(const std::string& raft, const std::string& id, const Words& other_ids);

}  // namespace whitewater::tools
