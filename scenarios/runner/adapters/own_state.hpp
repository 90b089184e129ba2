// Fits scenarios to guests that have their own state machine instead of our key-value store.
#pragma once

#include <string>

#include "scenarios/language/scenario.hpp"
#include "scenarios/runner/guest_raft.hpp"

namespace whitewater::scenarios {

// Returns why the steps can't run: they use a request that the Raft lacks, or look into
// a store or a log that it doesn't show. Empty if they can.
std::string why_steps_cannot_run(const Scenario& scenario, const GuestRaft& guest);

// Replaces the kinds of requests that the guest lacks with `put` in each load. Returns true if a
// load changed.
bool fit_loads(Scenario& scenario, const GuestRaft& guest);

}  // namespace whitewater::scenarios
