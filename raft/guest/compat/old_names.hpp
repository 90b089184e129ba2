// Keeps the names that types of raft/guest/call.hpp had in earlier releases.
#pragma once

namespace whitewater::raft::guest {

struct RecordedCall;
struct WorkSize;

using Call = RecordedCall;
using Demand = WorkSize;

}  // namespace whitewater::raft::guest
