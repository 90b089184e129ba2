// Tells the author of a scenario what to write in place of each wrong line.
#pragma once

#include <string>
#include <string_view>

#include "scenarios/language/scenario.hpp"

namespace whitewater::scenarios {

// Works like parse(), but gives the first mistake of each line hints: the lines that were probably
// meant, or else examples. That takes a search, so use it only for text that a person has written.
Result<Scenario> parse_with_hints(std::string_view text, const std::string& file_name);

}  // namespace whitewater::scenarios
