// The opening words of a failure's summary, which say what was lost or broken.
#pragma once

#include <string>
#include <string_view>

#include "scenarios/explain/explanation.hpp"
#include "scenarios/verdict/verdict.hpp"

namespace whitewater::scenarios {

// Returns at most `room` bytes, and ends after a word if there is one near the end.
std::string cut_at_word(const std::string& text, std::size_t room);

// Returns the start of the finding's sentence: two lines of a summary if it has a break there, or
// else three.
std::string summary_opening(const Finding& finding);

// Returns what was lost. If the explanation's gist states this very finding, that is only the
// check's headline, to avoid the repeat.
std::string summary_headline(const Finding& finding, const kv::Explanation& explanation);

// If the gist states this very finding, returns its further sentences, each after a space.
std::string remarks_after_gist(const Finding& finding, const kv::Explanation& explanation);

}  // namespace whitewater::scenarios
