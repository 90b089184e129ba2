// Converts the content of a message to the named values (details) of its `send` event in a trace.
#pragma once

#include "kv/store/command.hpp"
#include "raft/interface/consensus.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::kv {

// These replace the contents of `details` with the fields of the message, such as its commit index.
void fill_details(const raft::Outgoing& message, sim::DetailList& details);
void fill_details(const Reply& reply, sim::DetailList& details);

}  // namespace whitewater::kv
