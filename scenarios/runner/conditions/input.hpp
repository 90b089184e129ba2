// Finds conditions that have nothing to look at, so that a check can't pass because of that.
#pragma once

#include <string>

#include "scenarios/runner/conditions/conditions.hpp"

namespace whitewater::scenarios {

// Returns why a check of the condition would pass now without having looked at anything, such as
// "n3 was down at 1.204s" for `never leader among n3`. Returns "" if there is something to look at.
// For `expect` and `await`, the demand is `always`.
std::string missing_input(const Conditions& conditions, const Condition& condition,
                          Watch::Demand demand, Key key);

}  // namespace whitewater::scenarios
