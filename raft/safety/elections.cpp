// Checks terms, votes, and elections.
#include <algorithm>

#include "raft/safety/checkers.hpp"

namespace whitewater::raft {

void Checkers::term_changed(ObservedServer& s, Term term) {
    monotonic_term(s, term);
    s.term = term;
}

void Checkers::role_changed(ObservedServer& s, const Observation& o) {
    const bool led_already = s.leads_in(o.term);
    term_changed(s, o.term);
    s.role = o.role;
    if (o.role == Role::leader && !led_already) elected(s);
}

// If one election breaks several properties, the first one found names the verdict. So the checks
// start with what users notice and end with how Raft prevents it.
void Checkers::elected(ObservedServer& s) {
    s.followers = {};
    election_safety(s);
    durability_at_election(s);
    leader_completeness_at_election(s);
    quorum_recount_of_votes(s);
    if (election_in(s.term) != nullptr) return;
    const auto after = std::upper_bound(elections_.begin(), elections_.end(), s.term,
                                        [](Term t, const Election& e) { return t < e.term; });
    elections_.insert(after, {s.term, s.self, s.log.tail(committed_.last().index), event_});
}

// Election Safety (Figure 3.2): "at most one leader can be elected in a given term". Electing the
// same server twice breaks it, too: after a restart, a leader doesn't know what it already sent.
// Cost: a search from the newest election. (raft.tla keeps the history variable `elections`.)
void Checkers::election_safety(const ObservedServer& s) {
    count_comparison(Check::election_safety);
    const Election* other = election_in(s.term);
    if (other == nullptr) return;
    report(Check::election_safety, [&]() -> ViolationDetails {
        if (other->leader == s.self) {
            return {fmt::format("{} was elected leader of term {} twice. It may now send different "
                                "entries with the same index and term.",
                                name_of(s.self), s.term.value),
                    "elected_twice",
                    {s.self},
                    {},
                    other->event};
        }
        const char* rival = server(other->leader).leads_in(s.term)
                                ? "is still leader of that term"
                                : "had already been elected in that term";
        return {fmt::format("{} became leader of term {}, but {} {}. A term can have only one "
                            "leader.",
                            name_of(s.self), s.term.value, name_of(other->leader), rival),
                "two_leaders",
                {s.self, other->leader},
                {},
                other->event};
    });
}

// quorum_recount, for elections (§3.4): "a candidate wins an election if it receives votes from a
// majority of the servers in the full cluster for the same term". Counts the votes that were
// durable when they were sent to the candidate, and its own vote if that is durable. A candidate
// may ask for votes while it still saves its own, but it must not count its own before that is
// durable. Cost: O(1), with sets of bits.
void Checkers::quorum_recount_of_votes(const ObservedServer& s) {
    count_comparison(Check::quorum_recount);
    NodeSet votes = s.votes.term == s.term ? s.votes.durable : NodeSet{};
    if (s.disk.term() == s.term && s.disk.vote() == s.self) votes.insert(s.self);
    const Configuration& members = configuration_of(s);
    if (is_majority(votes, members)) return;
    report(Check::quorum_recount, [&]() -> ViolationDetails {
        return {fmt::format("{} became leader of term {} without a majority: of the voters {}, {} "
                            "had given it a durable vote in that term.",
                            name_of(s.self), s.term.value, voters_in(members),
                            only(votes & members.voters())),
                "votes",
                {s.self}};
    });
}

// If the candidate is `nobody`, a new term cleared the vote and none was cast.
void Checkers::voted(ObservedServer& s, CastVote vote) {
    monotonic_term(s, vote.term);
    if (vote.candidate == nobody) return;
    vote_once_per_term(s, vote);
    s.vote = vote;
}

// §3.4: "each server will vote for at most one candidate in a given term". Compares with the latest
// vote. After a restart, that is the latest vote that was durable or sent (see crashed()).
// Cost: one comparison.
void Checkers::vote_once_per_term(const ObservedServer& s, CastVote vote) {
    if (s.vote.candidate == nobody) return;
    count_comparison(Check::vote_once_per_term);
    if (vote.term != s.vote.term || vote.candidate == s.vote.candidate) return;
    report(Check::vote_once_per_term, [&]() -> ViolationDetails {
        return {fmt::format("{} voted for {} in term {}, although it had already voted for {} in "
                            "that term. Both candidates may count its vote.",
                            name_of(s.self), name_of(vote.candidate), vote.term.value,
                            name_of(s.vote.candidate)),
                "two_votes",
                {s.self, s.vote.candidate, vote.candidate}};
    });
}

// §3.4: a candidate may count only votes that were cast for it in its current term. Votes of an
// earlier term and answers to a pre-vote (§9.6) don't count. Cost: one lookup in a set of bits.
void Checkers::counts_votes_sent(const ObservedServer& s, NodeId voter, Term term) {
    if (s.role != Role::candidate || voter == s.self) return;
    count_comparison(Check::counts_votes_sent);
    if (s.votes.term == term && term == s.term && s.votes.sent.contains(voter)) return;
    report(Check::counts_votes_sent, [&]() -> ViolationDetails {
        const std::string why =
            term == s.term ? fmt::format("but {} had not sent it one in that term", name_of(voter))
                           : fmt::format("but that vote was for term {}", term.value);
        return {fmt::format("{}, a candidate in term {}, counted a vote from {}, {}.",
                            name_of(s.self), s.term.value, name_of(voter), why),
                "not_sent",
                {s.self, voter}};
    });
}

// §3.3: a server's current term "increases monotonically over time", even across restarts. After a
// crash, the comparison is with the durable term (see crashed()). Cost: one comparison.
void Checkers::monotonic_term(const ObservedServer& s, Term term) {
    count_comparison(Check::monotonic_term);
    if (term >= s.term) return;
    report(Check::monotonic_term, [&]() -> ViolationDetails {
        return {fmt::format("{} went back from term {} to term {}. It may now vote again in a term "
                            "in which it has already voted.",
                            name_of(s.self), s.term.value, term.value),
                "decreased",
                {s.self}};
    });
}

}  // namespace whitewater::raft
