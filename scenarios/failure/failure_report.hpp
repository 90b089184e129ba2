// REPORT.md: a failure for somebody who has never heard of Whitewater, to paste into an issue.
#pragma once

#include <cstddef>
#include <string>

#include "scenarios/failure/recorded_run.hpp"

namespace whitewater::scenarios {

inline constexpr std::size_t largest_report = 65'536;  // GitHub refuses a longer issue

// The contents of a report besides the run.
struct ReportContext {
    std::string scenario_file;  // for `command`; empty: that takes the folder
    std::string scenario_text;
    std::string harm{};     // a section about what the finding leads to; may be empty
    std::string command{};  // that runs this file
    std::string options{};  // that change the run, each after a space
    bool is_shrunk = true;  // false: this is the run as it was found
    std::string cutoff{};   // says why the shrinking is incomplete; may be empty
};

// Returns the report in GitHub's Markdown, in fewer than `largest_report` bytes. Keys, values, and
// the Raft's own words stay text. REQUIRES: the run has a finding.
std::string failure_report(const RecordedRun& run, const ReportContext& context);

// Return that section, for a search that has found nothing, and for one that has found this run.
std::string harm_section(const std::string& note);
std::string harm_section(const std::string& note, const std::string& scenario_text,
                         const std::string& command);

// Returns the calls in their order, and between them the faults, operations, and violations. Calls
// that change nothing and repeat an earlier one are only counted. If the rest has more than
// `most_bytes`, the calls that are farthest from the cause are left out. `mark` follows the call of
// the cause. REQUIRES: the run has a finding, and most_bytes >= 20'000, which is enough for the
// calls around the cause.
std::string call_list(const RecordedRun& run, const std::string& mark, std::size_t most_bytes);

// Returns a diagram in Mermaid, of at most 6,000 bytes: the events of the explanation, the messages
// that led to them, and the faults and elections. `mark` is the note at the cause. Returns an empty
// string if there are no such events.
std::string report_diagram(const RecordedRun& run, const std::string& mark);

}  // namespace whitewater::scenarios
