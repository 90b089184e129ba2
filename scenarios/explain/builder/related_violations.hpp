// Chooses the violations that an explanation is about.
#pragma once

#include "raft/invariants/safety/findings.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::explain {

// Returns the violation that the trace's failure consists of, those that it depends on, and the
// later ones. An earlier violation about another term, vote, entry, or read is left out, because it
// may be a harmless bug of the library.
raft::Findings related_violations(const raft::Findings& violations, const sim::Trace& trace);

}  // namespace whitewater::explain
