// Tells in a result which servers returned with an empty or an older disk.
#pragma once

#include "scenarios/runner/run.hpp"
#include "sim/world.hpp"

namespace whitewater::scenarios {

// Names these servers in each later finding about the Raft, and in an exemption.
void note_forgetful_starts(const sim::World& world, RunResult& result);

// Returns true if the run had such a server.
bool has_forgetful_start(const RunResult& result);

}  // namespace whitewater::scenarios
