// Explains a failure of servers whose state machine, and perhaps whose log, we can't see.
#pragma once

#include "scenarios/explain/explanation.hpp"

namespace whitewater::explain {

// Returns true if the failure lies in a state machine or a log that we can't see. Then Raft's rules
// can't explain it, and own_state_story() must.
bool needs_own_state_story(const sim::Trace& trace, const DetectedViolations& detected);

// Tells the observations or answers that conflict, and the faults and operations around them. It
// blames no decision: of two servers that differ, either one may be right. Each sentence only
// repeats its events, so none needs to be checked against the trace.
Explanation own_state_story(const TraceIndex& trace, const DetectedViolations& detected);

}  // namespace whitewater::explain
