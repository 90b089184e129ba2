// Tells the author of a scenario what to write in place of each wrong line.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "scenarios/language/scenario.hpp"

namespace whitewater::scenarios {

// Works like parse(), but gives the first mistake of each line hints: the lines that were probably
// meant, or else examples. That takes a search, so use it only for text that a person has written.
Result<Scenario> parse_with_hints(std::string_view text, const std::string& file_name);

// Suggests `await` if the line is an `expect` that doesn't follow a `wait`, and whose condition
// may still come true.
std::vector<std::string> hints_for_failed_step(const Scenario& scenario, int line);

// Suggests a `wait` if the line is a fault on links, and the next step doesn't wait for anything.
std::vector<std::string> hints_for_idle_step(const Scenario& scenario, int line);

}  // namespace whitewater::scenarios
