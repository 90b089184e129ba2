// The entries of `whitewater explain` about writing scenarios.
#pragma once

#include <string>
#include <vector>

#include "tools/whitewater/glossary/glossary.hpp"

namespace whitewater::tools {

// Returns a page for each topic of the language, such as "conditions", and for each recipe.
std::vector<GlossaryEntry> entries_of_topics_and_recipes();

// Returns an entry for each planted bug.
std::vector<GlossaryEntry> entries_of_planted_bugs();

// Returns the syntax of the lines that have this keyword, and examples. Returns "" for other words.
std::string page_of_keyword(const std::string& word);

}  // namespace whitewater::tools
