// REPORT.md: a failure for somebody who has never heard of Whitewater, to paste into an issue.
#pragma once

#include <string>
#include <vector>

#include "scenarios/report/calls/recorded_run.hpp"

namespace whitewater::scenarios {

// The contents of a report besides the run.
struct ReportContext {
    std::string scenario_file;  // the file that `command` runs; empty: it takes the folder
    std::string scenario_text;
    std::string command{};      // the command line that repeats the failure
    bool has_paths = false;     // the command names files of the Raft, so its directory matters
    std::string raft_option{};  // as in FailureOrigin
    bool is_shrunk = true;      // false: this is the run as it was found
    std::string cutoff{};       // says why the shrinking is incomplete; may be empty
    // A sentence saying that no run was found in which the broken rule does damage, or "".
    std::string harm_note{};
    // The ID of the damage that a broken rule led to in this run; may be empty.
    std::string harm_id{};
    // If not empty, the folder is that of this broken rule, and the run is the one in its harm/.
    std::string rule_id{};
    std::vector<std::string> found_files{};  // the folders that exist, such as "files/n1"
    bool is_for_student = false;             // the Raft is a solution of MIT's lab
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
