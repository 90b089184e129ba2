// Finds out whether another version of a Raft has a saved failure, too. One passing run doesn't
// show that, because other timing may only move the failure to another seed.
#pragma once

#include <string>

#include "scenarios/triage/suspect.hpp"
#include "tools/whitewater/replay/to_shrink.hpp"

namespace whitewater::tools {

// Returns true if the options name another Raft than the one that had the failure. The same file or
// checkout after an edit doesn't count as another.
bool is_other_raft(const FailureFile& failure, const Parsed& parsed, const CommandOptions& options);

struct OtherRaftVerdict {
    // `is_new`: only the folder's Raft has the failure. `old`: the other one has it, too.
    scenarios::Attribution attribution{};
    std::string evidence;
};
// Compares the Raft of the options with that of the failure's folder, if the latter may run.
OtherRaftVerdict verdict_on_other_raft(const FailureFile& failure,
                                       const scenarios::Scenario& original,
                                       const campaign::SimulationOptions& options);

// Prints whether the failure is new, or whether the version that `base` names has it, too. For a
// new one, it adds the first call in which the versions differ. Returns the errors from opening
// that version.
std::vector<Diagnostic> print_verdict_on_base(const std::string& base, const FailureFile& failure,
                                              const scenarios::Scenario& original,
                                              campaign::SimulationOptions options);

}  // namespace whitewater::tools
