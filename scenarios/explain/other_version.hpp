// Explains the failure of a server that has just opened another version's disk.
#pragma once

#include <optional>

#include "scenarios/explain/explanation.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::kv {

// Returns a sentence about the last start of the server that has stopped, or whose store has
// failed, if that start changed its version. After a power loss, it returns nullopt, because a lost
// write is as likely a cause.
std::optional<Sentence> start_in_other_version(const sim::Trace& trace);

}  // namespace whitewater::kv
