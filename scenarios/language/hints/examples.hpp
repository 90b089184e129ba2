// Valid lines that show each step, condition, and line of the setup.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/language/hints/pattern.hpp"

namespace whitewater::scenarios {

// Returns all examples. An example of a block has several lines.
std::span<const std::string_view> language_examples();

// Returns the lines of the few examples that share the most keywords with `phrase`.
std::vector<std::string> examples_like(const LineWords& phrase);

}  // namespace whitewater::scenarios
