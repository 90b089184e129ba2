// Tells in a result which servers returned with an empty or an older disk.
#pragma once

#include "scenarios/run/setup/run_options.hpp"
#include "sim/world/world.hpp"

namespace whitewater::scenarios {

// Returns the exemption of the promises that such servers made before, if there are any.
std::optional<Exemption> forgetful_exemption(const sim::World& world);

// Names in a finding about the Raft the servers that returned like that before it.
void name_forgetful_starts(const sim::World& world, Finding& finding);

// Returns true if a server of the run restarted with an empty or older disk.
bool has_forgetful_start(const RunResult& result);

}  // namespace whitewater::scenarios
