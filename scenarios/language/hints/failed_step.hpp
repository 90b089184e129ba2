// Hints for a valid step that may have failed because steps take no time.
#pragma once

#include <string>
#include <vector>

#include "scenarios/language/scenario.hpp"

namespace whitewater::scenarios {

// Suggests `await` if the line is an `expect` that doesn't follow a `wait`, and whose condition
// may still come true.
std::vector<std::string> hints_for_failed_step(const Scenario& scenario, int line);

// Suggests a `wait` if the line is a fault on links, and the next step doesn't wait for anything.
std::vector<std::string> hints_for_idle_step(const Scenario& scenario, int line);

}  // namespace whitewater::scenarios
