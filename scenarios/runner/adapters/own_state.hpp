// The parts of a scenario that depend on whose state machine runs.
#pragma once

#include <string>

#include "scenarios/language/scenario.hpp"
#include "scenarios/runner/guest_raft.hpp"

namespace whitewater::scenarios {

// Returns why the steps can't run: they use a request that the Raft lacks, or look into
// a store or a log that it doesn't show. Empty if they can.
std::string state_obstacle(const Scenario& scenario, const GuestRaft& guest);

// Gives the share of each request that the Raft lacks to `put`. Returns true if there was one.
bool fit_loads(Scenario& scenario, const GuestRaft& guest);

}  // namespace whitewater::scenarios
