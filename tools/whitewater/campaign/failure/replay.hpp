// Repeats a saved failure with today's code, to see whether it is still there or to debug it.
#pragma once

#include "tools/whitewater/campaign/failure/to_shrink.hpp"
#include "tools/whitewater/campaign/run_scenarios.hpp"

namespace whitewater::tools {

// Adds the other forms of the failure that the folder has. The shrunk one comes last.
std::vector<Diagnostic> add_other_forms(const FailureFolder& folder, const Words& setup,
                                        std::vector<scenarios::Scenario>& forms);

// If another Raft passes all forms of a failure, only a comparison can say that it lacks the bug.
enum class ReplayedRaft : std::uint8_t { of_failure, other };

// Shows the shrunk run, which is the last of `options.scenarios`, unless only another form still
// fails. The first one is the run as it was found. If there is no shrunk run, both failures are the
// same. Prints the result and returns the exit code.
int replay(const FailureFile& found, const FailureFile& shrunk, const RunCommandOptions& options,
           ReplayedRaft raft);

// Runs the first of `options.scenarios`, and stops just before the call to the Raft in which the
// event happens. Without an event, that is the explanation's cause. Prints the result and returns
// the exit code, unless the Raft ends the process.
int debug_failure(const RunCommandOptions& options, std::optional<sim::Seq> event);

// Looks in `repeated` for each decision that `recorded` has up to the event `last`. Returns one or
// two lines: "decisions: 41 of 43 matched (...)".
std::string drift_between(const sim::Trace& recorded, sim::Seq last, const sim::Trace& repeated);

}  // namespace whitewater::tools
