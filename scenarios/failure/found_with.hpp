// The comment in which a saved scenario names the other Raft that it was found with.
#pragma once

#include <string>
#include <string_view>

#include "scenarios/language/scenario.hpp"

namespace whitewater::scenarios {

// Returns the text of a scenario with that comment as its first line, in place of an older one. If
// `raft` is empty, it is ours, and there is no comment.
std::string with_found_with(std::string_view scenario, std::string_view raft);

// Returns the Raft that the comment names, such as "libmine 1.4.0, 5f0c21ab"; empty without one.
std::string found_with(const Scenario& scenario);

}  // namespace whitewater::scenarios
