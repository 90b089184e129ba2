// The roles of a server (§3.3). Each holds only the data that it needs.
#pragma once

#include <optional>
#include <vector>

#include "raft/core/lease.hpp"
#include "raft/core/progress.hpp"

namespace whitewater::raft {

// Learners and servers outside of the cluster are followers that have no election timer, unless a
// candidate needs them.
struct Follower {
    NodeId leader;    // nobody: the leader of this term is still unknown
    LocalTime heard;  // the time of the leader's last message; meaningless without a leader
};

// Asks whether it could win an election before it starts one (§9.6).
struct PreCandidate {
    NodeSet votes;  // a set, so that a vote that arrives twice counts once
};

struct Candidate {
    NodeSet votes;
    Token own_vote;  // the candidate's own vote counts only after this write is durable
};

// A read that waits until a majority has confirmed that this server was still the leader when the
// read arrived.
struct PendingRead {
    ReadId id;
    Index index;              // must be committed and applied before the read is served
    std::uint64_t round = 0;  // the first round whose messages were all sent after the read arrived
    NodeId follower{};        // that serves it; nobody: the leader does
    std::uint64_t incarnation = 0;  // of the follower
};

// A leadership transfer in progress (§3.10).
struct Transfer {
    NodeId to;
    Duration time_left;  // counted down at each heartbeat
};

struct Leader {
    std::vector<Progress> followers;  // indexed by NodeId::value; slots of other nodes are unused
    Index first_own;                  // the no-op that the leader appended when it was elected
    LocalTime heartbeat_due;
    std::vector<PendingRead> reads;  // oldest first; rounds and indexes never decrease
    // The current read round. Messages carry it, and replies return it. A server leads a term at
    // most once and rounds only count up, so (term, round) is unique.
    std::uint64_t round = 0;
    Lease lease;
    std::optional<Transfer> transfer;
};

}  // namespace whitewater::raft
