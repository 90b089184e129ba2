// The words with which every account of a failure opens: what was lost, one sentence about the
// cause, and the few events that show it. The terminal, REPORT.md, the search's page, the replay
// page, and GoogleTest all print this value, and differ only in its layout.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "scenarios/explain/explanation.hpp"
#include "scenarios/verdict/findings/verdict.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::scenarios {

// Any string may contain bytes from the Raft under test or from a key, so each layout escapes it.
struct ShortExplanation {
    struct Event {
        sim::Record record;
        std::string sentence;
        bool is_cause = false;
    };

    std::vector<std::string> losses{};  // one for each of the leading_findings()
    std::vector<std::string> hints{};   // likely causes that the trace can't prove
    std::string heading{};              // of the cause and the events, in lowercase
    std::string cause{};                // empty if the failure itself is the first sign
    std::vector<Event> events{};        // in the order of time
    std::vector<std::string> log{};     // lines that the Raft logged at the cause
    std::string complaint{};            // a warning that a stalled Raft keeps logging
};

// Returns the findings that a reader cares about: the harm, and a client's wrong answer. `harm_id`
// names the harm if a search has looked for it. REQUIRES: the findings are ranked.
std::vector<const Finding*> leading_findings(const std::vector<Finding>& findings,
                                             const std::string& harm_id = {});

// Sums up a failure and its story. For a run that wasn't recorded, pass an empty trace and story.
// REQUIRES: the findings are ranked, and `story` explains this trace.
ShortExplanation short_explanation(const std::vector<Finding>& findings, const sim::Trace& trace,
                                   const explain::Explanation& story,
                                   const std::string& harm_id = {});

// Explaining a longer run takes so long that a user must ask for it.
inline constexpr std::size_t most_events_explained_unasked = 500'000;

// The width of an explanation in a file or a pipe, and its greatest width on a terminal.
inline constexpr std::size_t explanation_columns = 100;

// Returns escaped lines that begin with `indent` spaces, and are wrapped at `columns`.
std::string to_text(const ShortExplanation& explanation, std::size_t indent,
                    std::size_t columns = explanation_columns);

// Returns at most `room` bytes, and ends after a word if there is one near the end.
std::string cut_at_word(const std::string& text, std::size_t room);

// Returns the start of the finding's sentence: two lines of a summary if it has a break there, or
// else three.
std::string summary_opening(const Finding& finding);

// Returns what was lost. If the explanation's gist states this very finding, that is only the
// check's headline, to avoid the repeat.
std::string summary_headline(const Finding& finding, const explain::Explanation& explanation);

}  // namespace whitewater::scenarios
