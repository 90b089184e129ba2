// Explains why operations can't be ordered: which must come before which.
#pragma once

#include "kv/linearizability/history/verdict.hpp"

namespace whitewater::linearizability {

// Returns the constraints between the operations of the core and the writes that these must have
// read. Leaves out real-time constraints that follow from others. A read is linked to a write only
// if no other write can have left the value.
std::vector<Edge> edges_between(const History& history, const std::vector<OperationId>& core);

}  // namespace whitewater::linearizability
