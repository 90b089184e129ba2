// Says how two states differ that should be equal, and where that may have begun.
#pragma once

#include <string>

#include "sim/trace/trace.hpp"

namespace whitewater::explain {

// Returns the finding that a state differs at this event, or null.
const sim::TraceFinding* divergence_at(sim::Seq event, const sim::Trace& trace);

// Returns a sentence about the part that differs, or "" if the trace doesn't show it.
std::string differing_part(const sim::TraceFinding& divergence, const sim::Trace& trace);

// Returns the server's last restart or restore up to `seq`, or else its last snapshot, or 0. It may
// be the cause: etcd may lose a key while it restores a snapshot, and differ only much later.
sim::Seq last_restore(NodeId server, sim::Seq seq, const sim::Trace& trace);

}  // namespace whitewater::explain
