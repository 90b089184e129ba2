// Writes a shrunk scenario as a file for people.
#pragma once

#include <string>

#include "scenarios/shrink/shrinker.hpp"

namespace whitewater::scenarios {

// Returns the text of the file. A comment at the top says what goes wrong.
std::string to_text(const Shrunk& shrunk);

// Returns sentences that name the limit which has ended the shrinking; empty if it is complete.
std::string cutoff_note(const Shrunk& shrunk);

}  // namespace whitewater::scenarios
