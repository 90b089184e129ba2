// The lines of a scenario that a program has built, which has no text to take them from.
#pragma once

#include <vector>

#include "scenarios/language/scenario.hpp"

namespace whitewater::scenarios {

// Returns the lines that write each setting that differs from its default.
std::vector<SetupLine> lines_for(const Setup& setup);

// Labels the scenario, and gives its setup, steps, and clauses the numbers of their lines in
// print(). A run needs those to tell its steps apart.
void lay_out(Scenario& scenario);

}  // namespace whitewater::scenarios
