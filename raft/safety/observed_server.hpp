// One server as the checkers know it from its observations.
#pragma once

#include <vector>

#include "raft/observation.hpp"
#include "raft/safety/durable_state.hpp"
#include "raft/safety/term_runs.hpp"
#include "raft/types.hpp"

namespace whitewater::raft {

struct CastVote {
    Term term;
    NodeId candidate;
};

// The votes that were sent to one candidate in the latest term in which it got any.
struct VotesForCandidate {
    Term term;
    NodeSet sent;
    NodeSet durable;  // those that were durable when they were sent
};

// The acknowledgements from one server to the leader in the leader's current term.
struct FollowerAcks {
    Index sent;     // the highest index that it acknowledged
    Index durable;  // the highest that was durable when it was acknowledged
    Index match;    // the leader's match index
};

// Grows on demand, because a table for all pairs of servers would slow down short runs.
class AcksByFollower {
  public:
    FollowerAcks operator[](NodeId id) const {
        return id.value < acks_.size() ? acks_[id.value] : FollowerAcks{};
    }
    FollowerAcks& operator[](NodeId id) {
        if (id.value >= acks_.size()) acks_.resize(id.value + 1);
        return acks_[id.value];
    }

  private:
    std::vector<FollowerAcks> acks_;
};

struct ObservedServer {
    Role role{};
    NodeId self;
    Term term;
    Index commit;    // 0 after a restart, because neither index is persisted (§3.8)
    Index applied;   // likewise
    Index snapshot;  // the last index in its newest one
    TermRuns log;    // includes what the snapshot covers
    DurableState disk;
    Configuration configuration;  // that it says it uses
    Time lease_end;

    CastVote vote;       // the latest, durable or not
    CastVote vote_sent;  // the latest that was sent
    VotesForCandidate votes;
    Term requested_in;  // the latest term in which it sent requests as a candidate or leader

    Index recovering_to;           // the last entry that it said it has recovered
    bool is_recovering = false;    // until that entry is observed
    EntryId must_recover;          // the last entry that its disk must still have after a crash
    bool is_disk_damaged = false;  // then it needn't recover anything

    AcksByFollower followers;  // while this server leads

    bool leads_in(Term t) const { return role == Role::leader && term == t; }
};

}  // namespace whitewater::raft
