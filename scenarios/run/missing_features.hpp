// Finds the features of the language that the simulator doesn't support yet, before anything runs.
#pragma once

#include <vector>

#include "scenarios/language/scenario.hpp"

namespace whitewater::scenarios {

// Returns a diagnostic for the first use of each unsupported feature, and for each unknown mutation
// or property. If there are none, the scenario can run.
std::vector<Diagnostic> missing_features(const Scenario& scenario);

}  // namespace whitewater::scenarios
