// Fits scenarios to guests that have their own state machine instead of our key-value store.
#pragma once

#include <optional>

#include "scenarios/language/applicability.hpp"
#include "scenarios/run/setup/guest_raft.hpp"

namespace whitewater::scenarios {

// Returns the first operation of a client that the guest's state machine doesn't know, if any.
std::optional<UnmetLine> first_unknown_request(const Scenario& scenario, const GuestRaft& guest);

// Replaces the kinds of requests that the guest lacks with `put` in each load. Returns true if a
// load changed.
bool fit_loads(Scenario& scenario, const GuestRaft& guest);

}  // namespace whitewater::scenarios
