// Guesses what a single word should have been.
#pragma once

#include <string>
#include <vector>

#include "scenarios/language/parse/scope.hpp"

namespace whitewater::scenarios {

// Returns our ways to write the same thing, such as "wait" for "sleep", "n1" for "node1", and
// "10ms..50ms" for "10-50ms".
std::vector<std::string> synonyms_of(const std::string& word);

// Returns the keywords and names of which `word` may be a typo, the closest first.
std::vector<std::string> near_spellings_of(const std::string& word, const Scope& scope);

}  // namespace whitewater::scenarios
