// Draws calm scenarios, in which no heartbeat and no retry can repair a mistake.
//
// Their timers are far slower than the network, and nothing is lost. They make a few overlapping
// requests, once each, and `liveness calm` then looks at what has finished. Correct libraries often
// leave something to the next heartbeat, so a finding counts only if an earlier version lacks it.
#pragma once

#include <cstdint>

#include "scenarios/swarm/random_scenario.hpp"

namespace whitewater::scenarios {

// Returns false if the Raft hides its log, or if the user has chosen its timers.
bool allows_calm_scenarios(const Swarm& swarm);

// Returns the scenario for this seed, which also runs with it. REQUIRES: allows_calm_scenarios().
Scenario calm_scenario(std::uint64_t seed, const Swarm& swarm);
// Returns one with the default options that only elects a leader. REQUIRES: the same.
Scenario plain_calm_scenario(const Swarm& swarm);

}  // namespace whitewater::scenarios
