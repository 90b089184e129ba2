// An example of every form of a step and of a chaos clause, in canonical form.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace whitewater::scenarios {

// Returns the lines that the samples need before them: a cluster, what conditions ask for, and
// a leader called "old".
std::string_view sample_setup();

// Returns steps, except chaos blocks, with single spaces.
const std::vector<std::string_view>& sample_steps();

// Returns clauses of chaos blocks, with single spaces.
const std::vector<std::string_view>& sample_clauses();

// Returns a scenario that contains all samples.
std::string sample_scenario();

}  // namespace whitewater::scenarios
