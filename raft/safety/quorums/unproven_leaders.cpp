// Tracks leaders whose own vote isn't on disk. That is harmless until another server hears from
// them.
//
// A candidate may lead in memory while its own vote is being written, if its messages wait for
// that. And the only voter may lead without any vote, even in the same term again after a restart.
// Either may forget in a crash what it did as leader. That matters only if somebody else saw it.
#include <algorithm>

#include "raft/safety/checkers.hpp"

namespace whitewater::raft {

// Returns true if the server's disk has its vote for itself in this term. The only voter of a
// cluster has no rival, so for it, a term that it has saved since its start is enough.
bool Checkers::has_own_vote(const ObservedServer& s, Term term) const {
    if (s.disk.term() != term) return false;
    if (s.disk.vote() != nobody) return s.disk.vote() == s.self;
    const Election* election = election_in(term);
    return term > s.started_in && is_majority_for(s, NodeSet::of(s.self)) &&
           (election == nullptr || election->leader == s.self);
}

// Stops tracking the server's elections once its disk has its own vote, or a later term. There is
// one exception: n1 wins term 3, crashes, restarts, and leads term 3 again. Its old vote is still
// on its disk, but can't count for this second election.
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

// Forgets the tracked elections of a server that restarts. No other server has heard of them, so a
// later election in the same term is no violation.
void Checkers::forget_unproven_elections(const ObservedServer& s) {
    std::erase_if(unproven_, [&](const UnprovenLeader& each) {
        if (each.leader != s.self) return false;
        if (!each.is_repeated)
            std::erase_if(elections_, [&each](const Election& e) { return e.term == each.term; });
        return true;
    });
}

}  // namespace whitewater::raft
