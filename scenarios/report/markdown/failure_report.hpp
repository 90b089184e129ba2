// REPORT.md: a failure for somebody who has never heard of Whitewater, to paste into an issue.
#pragma once

#include <string>
#include <vector>

#include "scenarios/report/calls/recorded_run.hpp"
#include "scenarios/report/saved/saved_options.hpp"

namespace whitewater::scenarios {

// The contents of a report besides the run.
struct ReportContext {
    const FailureOrigin& origin;
    std::string scenario_file;  // the name under which a reader should save `scenario_text`
    std::string scenario_text;
    std::string shrinking_note{};  // says why the scenario isn't fully shrunk; may be empty
    // A sentence saying that no run was found in which the broken rule does damage, or "".
    std::string harm_note{};
    // The ID of the damage that a broken rule led to in this run; may be empty.
    std::string harm_id{};
    // If not empty, the folder is that of this broken rule, and the run is the one in its harm/.
    std::string rule_id{};
    std::vector<std::string> found_files{};  // the folders that exist, such as "files/n1"
    std::string upgrade{};  // says whether either version fails alone; may be empty
};

// Returns the report in GitHub's Markdown. It escapes keys, values, and the Raft's own messages.
// REQUIRES: the run has a finding.
std::string failure_report(const RecordedRun& run, const ReportContext& context);

// Returns the text of calls.txt: the calls in their order, and between them the faults, operations,
// and violations. Calls that change nothing and repeat an earlier one are only counted. A long run
// loses the calls that are farthest from the cause. REQUIRES: the run has a finding.
std::string call_list(const RecordedRun& run);

}  // namespace whitewater::scenarios
