// The opening words of a failure's summary, which say what was lost or broken.
#pragma once

#include <string>
#include <string_view>

#include "kv/explanation/explanation.hpp"
#include "scenarios/runner/verdict.hpp"

namespace whitewater::scenarios {

// Returns at most `room` bytes, and ends after a word if there is one near the end.
std::string cut_at_word(const std::string& text, std::size_t room);

// Returns where the servers' states begin in the sentence of a stall, or npos. In "had not elected
// a leader: n1 down; n2 follower", that is at the colon.
std::size_t start_of_states(std::string_view stall);

// Returns the start of the finding's sentence: two lines of a summary if it has a break there, or
// else three.
std::string summary_opening(const Finding& finding);

// Returns summary_opening(finding), unless the explanation's gist states this very finding. To
// avoid the repeat, it then returns the check's headline and the rest of the finding's text.
std::string summary_headline(const Finding& finding, const kv::Explanation& explanation);

}  // namespace whitewater::scenarios
