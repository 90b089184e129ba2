// Our own Raft behind whitewater.h, as if it were somebody else's.
#pragma once

#include "raft/guest/whitewater.h"
#include "tests/dialects/dialect.hpp"

namespace whitewater::dialects {

// Returns an adapter for the core of raft/core/raft.hpp, which is valid until the next call. From
// now on, all servers speak this dialect.
const ww_raft& adapter_for(Dialect dialect);

}  // namespace whitewater::dialects
