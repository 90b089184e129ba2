// Follows leaders whose elections count only as long as no other server hears from them.
//
// A candidate may lead in memory while its own vote is being written, if its messages wait for
// that. And the only voter may lead without any vote, even in the same term again after a restart.
// Either may forget in a crash what it did as leader. That matters only if somebody else saw it.
#include <algorithm>

#include "raft/safety/checkers.hpp"

namespace whitewater::raft {

// The only voter has no rival, so a new term on its disk is as good as a vote.
bool Checkers::has_own_vote(const ObservedServer& s, Term term) const {
    if (s.disk.term() != term) return false;
    if (s.disk.vote() != nobody) return s.disk.vote() == s.self;
    const Election* election = election_in(term);
    return term > s.started_in && is_majority_for(s, NodeSet::of(s.self)) &&
           (election == nullptr || election->leader == s.self);
}

// A vote that an earlier election has used proves nothing about this one.
void Checkers::prove_election(ObservedServer& s) {
    std::erase_if(unproven_, [&](const UnprovenLeader& each) {
        if (each.leader != s.self) return false;
        if (s.disk.term() > each.term) return true;
        if (each.is_repeated || !has_own_vote(s, each.term)) return false;
        s.vote_sent = {each.term, s.self};
        return true;
    });
}

void Checkers::heard_from_leader(Term term, NodeId listener) {
    std::erase_if(unproven_, [&](const UnprovenLeader& each) {
        if (each.term != term || each.leader == listener) return false;
        quorum_recount_of_own_vote(each, listener);
        if (each.is_repeated) election_safety_of_restart(server(each.leader), term, each.facts);
        return true;
    });
}

// Nobody will ever know of these elections, so their terms are free again.
void Checkers::forget_unproven_elections(const ObservedServer& s) {
    std::erase_if(unproven_, [&](const UnprovenLeader& each) {
        if (each.leader != s.self) return false;
        if (!each.is_repeated)
            std::erase_if(elections_, [&each](const Election& e) { return e.term == each.term; });
        return true;
    });
}

}  // namespace whitewater::raft
