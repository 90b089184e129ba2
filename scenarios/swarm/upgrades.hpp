// Mixes a rolling upgrade into a random scenario.
//
// Two versions can disagree in two places. The new one may misread the old one's disk, so servers
// are upgraded late, with snapshots, changes of members, and torn writes behind them. Or they may
// misread each other's messages, so the cluster also stays mixed for long, often to the end.
//
// No server is downgraded, because many Rafts don't promise that an old version can read a new
// disk.
#pragma once

#include "scenarios/swarm/random_scenario.hpp"

namespace whitewater::scenarios {

// Returns the scenario with `upgrade` steps between its own, unless it has some already.
Result<Scenario> with_upgrades(Scenario scenario, const Swarm& swarm, std::uint64_t seed);

}  // namespace whitewater::scenarios
