// Checks elections: each term has one leader, and a quorum has voted for it.

#include "raft/invariants/safety/checks/subjects.hpp"

namespace whitewater::raft {

namespace {

// Returns true if a former leader restarted with its term, its vote, and all that it had sent.
bool has_kept_its_term(const ObservedServer& s) {
    return s.started_in == s.term && s.disk.vote() == s.self && s.recovering_to >= s.sent_up_to;
}

}  // namespace

// Election Safety (Figure 3.2): "at most one leader can be elected in a given term". Electing the
// same server twice breaks it, too: after a restart, a leader doesn't know what it already sent.
// Cost: a search from the newest election. (raft.tla keeps the history variable `elections`.)
void ElectionChecker::election_safety(const ObservedServer& s) {
    count_comparison(Check::election_safety);
    const ObservedElection* other = cluster_.election_in(s.term);
    if (other == nullptr) return;
    if (other->leader == s.self) {
        if (s.led_in == s.term)
            return election_safety_of_restart(s, s.term, FindingFact::never_restarted);
        if (ledger_.traits.hides_log)
            return election_safety_of_restart(s, s.term, FindingFact::unverifiable);
        const bool is_alone = cluster_.is_majority_for(s, NodeSet::of(s.self));
        const Facts facts{{FindingFact::kept_its_term, has_kept_its_term(s)}};
        if (is_alone) unproven_.push_back({s.self, s.term, true, facts});
        return election_safety_of_restart(
            s, s.term, facts | Facts{{FindingFact::leader_was_unheard, is_alone}});
    }
    report(Check::election_safety, [&] {
        const char* rival = server(other->leader).leads_in(s.term)
                                ? "is still leader of that term"
                                : "had already been elected in that term";
        return details({"two_leaders", {s.self, other->leader}, {}, other->event},
                       "{} became leader of term {}, but {} {}. A term can have only one leader.",
                       s.self, s.term, other->leader, rival);
    });
}

void ElectionChecker::election_safety_of_restart(const ObservedServer& s, Term term, Facts facts) {
    report_with(Check::election_safety, facts, [&] {
        const ObservedElection* first = cluster_.election_in(term);
        return details({"elected_twice", {s.self}, {}, first == nullptr ? 0 : first->event},
                       "{} was elected leader of term {} twice.", s.self, term)
            .with_danger("It may now send different entries with the same index and term.");
    });
}

// quorum_recount, for elections (§3.4): "a candidate wins an election if it receives votes from a
// majority of the servers in the full cluster for the same term". Counts the votes that were
// durable when they were sent to the candidate, and its own vote if that is durable. If only its
// own vote is missing, the leader is judged when somebody hears from it. A candidacy ends when the
// server follows the winner, so its votes count for no later leadership.
// Cost: O(1), with sets of bits.
void ElectionChecker::quorum_recount_of_votes(ObservedServer& s) {
    count_comparison(Check::quorum_recount);
    const ObservedElection* earlier = cluster_.election_in(s.term);
    if (s.followed_in == s.term && earlier != nullptr && earlier->leader != s.self)
        return report(Check::quorum_recount, [&] {
            return details({"votes", {s.self}},
                           "{} became leader of term {} without a new election, although it had "
                           "followed {} in that term.",
                           s.self, s.term, earlier->leader);
        });

    const NodeSet self = NodeSet::of(s.self);
    const bool has_voted = has_own_vote(s, s.term);
    if (has_voted) s.vote_sent = {s.term, s.self};
    const NodeSet votes = s.votes_in(s.term).durable | (has_voted ? self : NodeSet{});
    if (cluster_.is_majority_for(s, votes)) return quorum_recount_of_sizes(s);

    const bool has_voted_for_other =
        s.vote.term == s.term && s.vote.candidate != nobody && s.vote.candidate != s.self;
    const bool may_be_unproven =
        !has_voted && !has_voted_for_other && (earlier == nullptr || earlier->leader == s.self) &&
        (cluster_.is_majority_for(s, votes | self) || is_skipped(Check::quorum_recount));
    if (may_be_unproven && earlier == nullptr)
        unproven_.push_back({.leader = s.self, .term = s.term});
    const Facts facts{{FindingFact::leader_was_unheard, may_be_unproven},
                      {FindingFact::kept_its_term,
                       earlier != nullptr && earlier->leader == s.self && has_kept_its_term(s)}};
    report_with(Check::quorum_recount, facts, [&] {
        const Configuration& members = cluster_.counted_by(s);
        if (has_voted_for_other && cluster_.is_majority_for(s, votes | self))
            return details({"votes", {s.self}},
                           "{} became leader of term {} with a majority that needs its own vote, "
                           "although it had given that vote to {}.",
                           s.self, s.term, s.vote.candidate);
        // n2 sends its vote, and saves it afterwards. n1 can't know that, so n2 is involved.
        const NodeSet early = s.votes_in(s.term).sent - votes;
        if (has_voted && cluster_.is_majority_for(s, votes | early))
            return details({"votes", {s.self, early.lowest()}},
                           "{} became leader of term {} with a majority that needs votes which "
                           "weren't durable when {} sent them.",
                           s.self, s.term, list_of(early));
        return details({"votes", {s.self}},
                       "{} became leader of term {} without a majority: of the voters {}, {} had "
                       "given it a durable vote in that term.",
                       s.self, s.term, voters_in(members), only(votes & members.voters()));
    });
}

// A Raft that declares small commits must keep to its large elections.
void ElectionChecker::quorum_recount_of_sizes(const ObservedServer& s) {
    const Configuration& members = cluster_.counted_by(s);
    const NodeSet votes = (s.counted | NodeSet::of(s.self)) & members.voters();
    if (!is_majority(votes, members)) return;  // not all were reported
    if (cluster_.quorums.can_elect(votes, members)) return;
    report(Check::quorum_recount, [&] {
        return details(
            {"disjoint_quorums", {s.self}},
            "{} became leader of term {} with {} of {} votes, but this Raft declares that it needs "
            "more. Such an election can miss all copies of a committed entry.",
            s.self, s.term, votes.size(), members.voters().size());
    });
}

void ElectionChecker::quorum_recount_of_own_vote(const UnprovenLeader& unproven, NodeId listener) {
    report_with(Check::quorum_recount, unproven.facts, [&] {
        return details(
            {"votes", {unproven.leader, listener}},
            "{} acted as leader of term {} towards {} without {}. That term may then have a second "
            "leader, or two different entries at one index.",
            unproven.leader, unproven.term, listener,
            unproven.is_repeated ? "a new election since its restart"
                                 : "having its own vote on disk");
    });
}

// §3.4: a candidate may count only votes that were cast for it in its current term. Votes of an
// earlier term and answers to a pre-vote (§9.6) don't count. Cost: one lookup in a set of bits.
void ElectionChecker::counts_votes_sent(ObservedServer& s, NodeId voter, Term term) {
    count_comparison(Check::counts_votes_sent);
    if (term == s.term && s.votes_in(term).sent.contains(voter)) return;
    report(Check::counts_votes_sent, [&] {
        const std::string why =
            term == s.term ? fmt::format("but {} had not sent it one in that term", name_of(voter))
                           : fmt::format("but that vote was for term {}", term);
        return details({"not_sent", {s.self, voter}},
                       "{}, a candidate in term {}, counted a vote from {}, {}.", s.self, s.term,
                       voter, why);
    });
}

// Tracks leaders whose own vote isn't on disk. That is harmless until another server hears from
// them.
//
// A candidate may lead in memory while its own vote is being written, if its messages wait for
// that. And the only voter may lead without any vote, even in the same term again after a restart.
// Either may forget in a crash what it did as leader. That matters only if somebody else saw it.

// Returns true if the server's disk has its vote for itself in this term. The only voter of a
// cluster has no rival, so for it, a term that it has saved since its start is enough.
bool ElectionChecker::has_own_vote(const ObservedServer& s, Term term) const {
    if (s.disk.term() != term) return false;
    if (s.disk.vote() != nobody) return s.disk.vote() == s.self;
    const ObservedElection* election = cluster_.election_in(term);
    return term > s.started_in && cluster_.is_majority_for(s, NodeSet::of(s.self)) &&
           (election == nullptr || election->leader == s.self);
}

// Stops tracking the server's elections once its disk has its own vote, or a later term. There is
// one exception: n1 wins term 3, crashes, restarts, and leads term 3 again. Its old vote is still
// on its disk, but can't count for this second election.
[[gnu::noinline]] void ElectionChecker::prove_election(ObservedServer& s) {
    std::erase_if(unproven_, [&](const UnprovenLeader& unproven) {
        if (unproven.leader != s.self) return false;
        if (s.disk.term() > unproven.term) return true;
        if (unproven.is_repeated || !has_own_vote(s, unproven.term)) return false;
        s.vote_sent = {unproven.term, s.self};
        return true;
    });
}

[[gnu::noinline]] void ElectionChecker::heard_from_leader(Term term, NodeId listener) {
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
void ElectionChecker::forget_unproven_elections(const ObservedServer& s) {
    std::erase_if(unproven_, [&](const UnprovenLeader& unproven) {
        if (unproven.leader != s.self) return false;
        if (!unproven.is_repeated)
            std::erase_if(cluster_.elections, [&unproven](const ObservedElection& election) {
                return election.term == unproven.term;
            });
        return true;
    });
}

// Reports a server that sends entries or a heartbeat in a term that it hasn't won.
//
// §3.5: a follower lets any append of its term replace its entries, because "a leader creates at
// most one entry with a given log index in a given term". So nobody else may use that term for one.
//
// The rule asks who has won the term, and not who leads now. n1 wins term 2, and steps down for
// term 3. A thread of hashicorp/raft may then still send a heartbeat of term 2, which is no worse
// than one that the network has delayed. But if that thread reads the term again, it sends the log
// of term 2 as that of term 3, and followers obey it.
//
// The rule leaves out snapshots, because their state is committed. MicroRaft's followers send them.
// Cost: one comparison, unless the sender has led a later term.
void ElectionChecker::entries_from_winner(ObservedServer& s, const SentMessage& message) {
    if (message.term == Term{}) return;  // unknown
    count_comparison(Check::entries_from_winner);
    if (s.elected_in == message.term) return;
    const ObservedElection* election = cluster_.election_in(message.term);
    if (election != nullptr && election->leader == s.self) return;

    // A server may have won although no status has shown it as leader. The judge needs to know
    // whether the sender had the votes.
    const NodeSet votes = s.votes_in(message.term).sent | NodeSet::of(s.self);
    const Facts facts{
        {FindingFact::had_the_votes, election == nullptr && cluster_.is_majority_for(s, votes)}};
    report_with(Check::entries_from_winner, facts, [&] {
        const std::string outcome =
            election == nullptr ? "had not won it" : name_of(election->leader) + " had won it";
        const std::uint64_t won_at = election == nullptr ? 0 : election->event;
        return details({"not_elected", {s.self, message.to}, {}, won_at},
                       "{} sent {} entries or a heartbeat as leader of term {}, but {}.", s.self,
                       message.to, message.term, outcome)
            .with_danger("Followers may replace the real leader's entries by its own.");
    });
}

}  // namespace whitewater::raft
