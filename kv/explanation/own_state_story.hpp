// Explains a failure of servers whose state machine, and perhaps whose log, we can't see.
#pragma once

#include "kv/explanation/explanation.hpp"

namespace whitewater::kv {

// Returns true if the run's failure lies in what we can't see, so that Raft's rules say nothing.
bool needs_own_state_story(const sim::Trace& trace, const DetectedViolations& detected);

// Tells the observations or answers that conflict, and the faults and operations around them. It
// blames no decision: of two servers that differ, either one may be right. Each sentence only
// repeats its events, so there are no claims to check.
Explanation own_state_story(const TraceIndex& trace, const DetectedViolations& detected);

// Returns `"put x" at position 3 of 'revision'` for the parts of an event `observed`.
std::string observation_phrase(std::uint64_t position, std::string_view text, sim::Details details);

}  // namespace whitewater::kv
