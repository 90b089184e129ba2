// Fits a scenario of a changed Raft to the version before it, which may lack options and features.
//
// A change adds learners, and a run with a learner loses a write. The base runs that scenario
// without learners. If it loses writes, too, the bug is old. If not, it came with the feature.
#pragma once

#include <string>

#include "scenarios/run/setup/guest_raft.hpp"

namespace whitewater::tools {

// Returns why this Raft can't run the scenario as it is, such as a missing feature or option.
// Returns an empty string if it can.
std::string why_cannot_run(const scenarios::GuestRaft& raft, const scenarios::Scenario& scenario);

void drop_unknown_options(const scenarios::GuestRaft& raft, scenarios::Scenario& scenario);

// Turns each step that the Raft can't take into an empty wait. Servers that it can't have as
// learners or spares become voters, because other steps may name them. Any other obstacle in the
// setup stays, so the scenario then still can't run.
void drop_lacking_features(const scenarios::GuestRaft& raft, scenarios::Scenario& scenario);

}  // namespace whitewater::tools
