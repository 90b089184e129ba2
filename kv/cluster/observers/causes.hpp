// Works out from a trace which of its violations depend on which.
#pragma once

#include "raft/invariants/safety/causes.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::kv {

// Checks the trace as judge_offline() does, but describes and links far more than the first few
// violations of each check. REQUIRES: judge_offline(trace) succeeds.
raft::Causes causes_in(const sim::Trace& trace);

}  // namespace whitewater::kv
