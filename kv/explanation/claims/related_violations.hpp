// Chooses the violations that an explanation is about. Its builder and its checker must agree on
// those, because a claim may call one of them the first.
#pragma once

#include "raft/safety/findings.hpp"
#include "sim/trace.hpp"

namespace whitewater::kv {

// Returns the violations that may have led to the trace's failure. An unsafe read changes no
// server, so it can explain a wrong answer, but no crash or lost entry.
raft::Findings related_violations(const raft::Findings& violations, const sim::Trace& trace);

}  // namespace whitewater::kv
