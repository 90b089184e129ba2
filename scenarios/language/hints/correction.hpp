// Searches for the valid lines that are closest to a wrong one.
#pragma once

#include <string>
#include <vector>

#include "scenarios/language/hints/pattern.hpp"
#include "scenarios/language/parse/scope.hpp"

namespace whitewater::scenarios {

// The part of a file in which a line stands. A step may also stand in the setup, and ends it.
enum class FileSection { setup, steps, chaos };

// Returns true if the line begins like one of the setup.
bool belongs_to_setup(const std::string& line);

// Returns lines that the parser accepts and that probably mean the same as `phrase`, or none. Some
// may be remarks, which start with '#', and some may belong to the setup although `phrase` doesn't.
std::vector<std::string> correction_of(const LineWords& phrase, FileSection section,
                                       const Scope& scope);

// Returns our ways to write the same thing, such as "wait" for "sleep", "n1" for "node1", and
// "10ms..50ms" for "10-50ms".
std::vector<std::string> synonyms_of(const std::string& word);

// Returns the keywords and names of which `word` may be a typo, the closest first.
std::vector<std::string> near_spellings_of(const std::string& word, const Scope& scope);

}  // namespace whitewater::scenarios
