// Finds the messages that a fault of the network met.
#pragma once

#include <optional>

#include "kv/explanation/builder/trace_index.hpp"

namespace whitewater::kv {

// Returns what became of the messages on the links of the fault that the event begins, up to the
// fault's end or `horizon`. Returns nullopt if it met none, or if it doesn't act on messages.
std::optional<TrafficClaim> traffic_of(const TraceIndex& trace, sim::Seq fault, sim::Seq horizon);

}  // namespace whitewater::kv
