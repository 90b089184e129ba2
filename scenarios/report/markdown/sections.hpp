// The parts of REPORT.md. Each function returns an empty string if it has nothing to say.
// REQUIRES for all: the run has a finding.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/report/calls/recorded_run.hpp"
#include "scenarios/report/result/short_explanation.hpp"

namespace whitewater::scenarios {

// Turns "'crash n1' (line 9, since 2s)" into "'crash n1' (since 2s)", because a report shows the
// scenario without its comments.
std::string without_line_numbers(std::string text);

// Counts as `wc -w` does.
std::size_t word_count(std::string_view text);

// Returns a table of the servers' logs right after the event, near the entry with this index.
// Without an index, it shows the ends of the logs.
std::string log_table(const RecordedRun& run, sim::Seq event, raft::Index focus);

// Returns the sentence that is about the cause, or else the first one that mentions it, or null.
const explain::Sentence* sentence_of_cause(const RecordedRun& run);

// Returns the gist of the explanation, a table with its evidence, and what the Raft logged.
std::string cause_section(const ShortExplanation& explanation);

// Returns a table of the last changes of members up to the event.
std::string member_table(const RecordedRun& run, sim::Seq last);

// Returns a table of the versions that each server has run up to the event, if the run has two.
std::string version_table(const RecordedRun& run, sim::Seq last);

// Returns the most telling steps of the explanation as a list. It repeats neither the decision nor
// the findings with which the report begins.
std::string story_list(const RecordedRun& run, const std::vector<const Finding*>& above,
                       std::size_t most_words);

// Returns a diagram in Mermaid that can be read at the width of an issue.
std::string report_diagram(const RecordedRun& run);

// Returns a few lines from the stack of a crash, or of the threads that look stuck.
std::string stack_excerpt(const RecordedRun& run);

// Returns a few lines that the server logged up to that time: the last ones, those before its last
// crash, those with the position of a cited observation, those about a recovery, and warnings.
std::string log_excerpt(const RecordedRun& run, NodeId server, Time until);

// Returns true if Raft's logs and messages can't explain the failure: the guest hides them, or the
// failure lies in its own state machine.
bool is_outside_raft_log(const RecordedRun& run);

// Returns the last call and its actions, as in the list of all calls.
std::string last_call_text(const RecordedRun& run);

}  // namespace whitewater::scenarios
