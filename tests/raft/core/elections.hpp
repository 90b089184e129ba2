// Settings and messages that several election tests use.
#pragma once

#include "tests/raft/core/raft_harness.hpp"

namespace whitewater::raft {

// Elections as in the paper, without PreVote and CheckQuorum.
inline Settings plain(std::uint32_t voters) {
    Settings settings = settings_for(voters);
    settings.pre_vote = Switch::off;
    settings.check_quorum = Switch::off;
    return settings;
}

inline RequestVote vote_request(std::uint64_t term, EntryId last = {}) {
    return {VoteKind::vote, {term}, last};
}

inline AppendEntries heartbeat_of(std::uint64_t term) {
    return {{term}, {}, {}, 0, {}};
}

// Returns the candidate that got the vote of `server` in its current term.
inline NodeId vote_of(const RaftHarness& cluster, NodeId server) {
    return cluster.core(server).hard_state().vote;
}

}  // namespace whitewater::raft
