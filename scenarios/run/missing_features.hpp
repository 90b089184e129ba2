// Finds the names in a scenario that this program doesn't have, before anything runs.
#pragma once

#include <vector>

#include "scenarios/language/scenario.hpp"

namespace whitewater::scenarios {

// Returns a diagnostic for an application, and for each unknown mutation or property. If there are
// none, the scenario can run.
std::vector<Diagnostic> missing_features(const Scenario& scenario);

}  // namespace whitewater::scenarios
