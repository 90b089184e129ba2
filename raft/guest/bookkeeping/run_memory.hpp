// Holds what the harness must remember when a crash destroys a Guest.
#pragma once

#include <any>
#include <array>
#include <map>
#include <set>

#include "raft/guest/bookkeeping/context.hpp"

namespace whitewater::raft::guest {

// The memory of one run, which all starts of all its servers share.
struct RunMemory {
    // Describes a log up to one entry.
    struct Prefix {
        std::uint64_t log_hash = 0;
        EntryId configured;
    };

    // Returns null outside a simulated cluster.
    static RunMemory* find(const StateMachine* machine) {
        std::any* memo = machine == nullptr ? nullptr : machine->run_memo();
        if (memo != nullptr && !memo->has_value()) memo->emplace<RunMemory>();
        return std::any_cast<RunMemory>(memo);
    }

    std::map<EntryId, Prefix> applied_prefixes;        // see OwnSnapshots
    std::set<EntryId> successors_of_snapshots;         // see Disk
    std::array<MonotonicClock, max_nodes + 1> clocks;  // by server
};

}  // namespace whitewater::raft::guest
