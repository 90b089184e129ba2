// Checks a history in which an operator has forced a new cluster, once or several times.
//
// Each cluster has a history of its own. That of a forced one begins with the values that its
// reader has found, before any other client reached it.
#pragma once

#include <cstdint>
#include <span>

#include "kv/cluster/observers/operation_tracker.hpp"
#include "kv/linearizability/checker.hpp"

namespace whitewater::kv {

struct ForcedHistory {
    const linearizability::History& whole;
    std::span<const NewBeginning> beginnings;
    // True if the servers have their own state, so that the checks of the logs can't vouch for it.
    bool checks_first_states = false;
};

// Returns the first violation in any cluster. The verdict has an `order` only without beginnings.
linearizability::Verdict check_clusters(const ForcedHistory& history,
                                        const linearizability::SearchBudget& budget = {});

// Returns how many acknowledged writes the forced clusters have lost at least.
std::uint64_t count_lost_writes(const ForcedHistory& history);

}  // namespace whitewater::kv
