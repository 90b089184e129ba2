// Sets writes aside that had been overwritten before anything was read.
#pragma once

#include <cstdint>
#include <vector>

#include "kv/linearizability/history/key_history.hpp"

namespace whitewater::linearizability {

// Let W be a put or remove that returned before the call of any operation whose answer depends on
// the value. Let X be another put or remove that had returned when W was called. In every order, X
// comes before W, and those operations come after W. So there is an order with X if and only if
// there is one without X: X is *superseded* by W. A history with few different values can have
// thousands of superseded writes. Without them, the answers that matter remain.
struct SupersededSplit {
    std::vector<OperationRef> kept;
    std::vector<OperationRef> superseded;
    std::uint32_t by = no_item;  // the operation W; no_item if nothing is superseded
};

// Splits `refs`. If there are appends, nothing is superseded.
//
// REQUIRES: `refs` are in call order.
SupersededSplit split_superseded(const History& history, std::vector<OperationRef> refs);

}  // namespace whitewater::linearizability
