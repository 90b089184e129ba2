// Tracks leaders whose own vote isn't on disk. That is harmless until another server hears from
// them.
//
// A candidate may lead in memory while its own vote is being written, if its messages wait for
// that. And the only voter may lead without any vote, even in the same term again after a restart.
// Either may forget in a crash what it did as leader. That matters only if somebody else saw it.
#include <algorithm>

#include "raft/invariants/safety/checkers.hpp"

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
    std::erase_if(unproven_, [&](const UnprovenLeader& unproven) {
        if (unproven.leader != s.self) return false;
        if (s.disk.term() > unproven.term) return true;
        if (unproven.is_repeated || !has_own_vote(s, unproven.term)) return false;
        s.vote_sent = {unproven.term, s.self};
        return true;
    });
}

void Checkers::heard_from_leader(Term term, NodeId listener) {
    std::erase_if(unproven_, [&](const UnprovenLeader& unproven) {
        if (unproven.term != term || unproven.leader == listener) return false;
        quorum_recount_of_own_vote(unproven, listener);
        if (unproven.is_repeated)
            election_safety_of_restart(server(unproven.leader), term, unproven.facts);
        return true;
    });
}

// Forgets the tracked elections of a server that restarts. No other server has heard of them, so a
// later election in the same term is no violation.
void Checkers::forget_unproven_elections(const ObservedServer& s) {
    std::erase_if(unproven_, [&](const UnprovenLeader& unproven) {
        if (unproven.leader != s.self) return false;
        if (!unproven.is_repeated)
            std::erase_if(elections_, [&unproven](const Election& election) {
                return election.term == unproven.term;
            });
        return true;
    });
}

}  // namespace whitewater::raft
