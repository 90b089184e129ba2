// Our own Raft behind whitewater.h, as if it were somebody else's.
#pragma once

#include <cstdint>

#include "raft/guest/whitewater.h"
#include "raft/types.hpp"

namespace whitewater::guest_tests {

// Returns an adapter for the core of raft/raft.hpp. The harness keeps its disk, so the code in
// raft/storage/ takes no part.
const ww_raft* our_adapter();

// Sets `raft batch` and `raft inflight` for all servers that start from now on.
void set_limits(const raft::Settings& settings);

}  // namespace whitewater::guest_tests
