// Tells in a result which servers returned with an empty or an older disk.
#pragma once

#include "scenarios/run/setup/run_options.hpp"
#include "sim/world/world.hpp"

namespace whitewater::scenarios {

// Names the servers that restarted with an empty or older disk in each later finding about the
// Raft. Also notes in the result that their earlier promises don't count.
void note_forgetful_starts(const sim::World& world, RunResult& result);

// Returns true if a server of the run restarted with an empty or older disk.
bool has_forgetful_start(const RunResult& result);

}  // namespace whitewater::scenarios
