// The audit that all servers of a run share. It is over after the first wrong step of any of them.
#pragma once

#include <functional>

#include "raft/interface/consensus.hpp"

namespace whitewater::raft::audit {

struct Audit {
    // Gets that step before its effects are executed. Returns true if the run goes on.
    std::function<bool(const ConsensusFailure&)> report;
    bool is_over = false;
};

}  // namespace whitewater::raft::audit
