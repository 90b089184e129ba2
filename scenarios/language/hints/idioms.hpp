// The tables of what people write before they know the language. If two idioms give equally close
// corrections, the earlier one wins.
#pragma once

#include <span>

#include "scenarios/language/hints/pattern.hpp"

namespace whitewater::scenarios {

std::span<const Idiom> setup_idioms();
std::span<const Idiom> condition_idioms();
std::span<const Idiom> fault_idioms();
// Returns the idioms of the remaining steps, and those that apply to any line.
std::span<const Idiom> step_idioms();

}  // namespace whitewater::scenarios
