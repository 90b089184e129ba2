// Checks terms, votes, and elections.
#include <algorithm>
#include <utility>

#include "raft/invariants/safety/checkers.hpp"
#include "raft/invariants/safety/checks/sentences.hpp"

namespace whitewater::raft {

namespace {

// Returns true if a former leader restarted with its term, its vote, and all that it had sent.
bool has_kept_its_term(const ObservedServer& s) {
    return s.started_in == s.term && s.disk.vote() == s.self && s.recovering_to >= s.sent_up_to;
}

}  // namespace

void Checkers::term_changed(ObservedServer& s, Term term) {
    monotonic_term(s, term);
    if (term > s.term) enters_term(s, term);
    if (term != s.term) s.counted = {};
    if (term != s.term) s.began_term_as_voter = s.configuration.voters().contains(s.self);
    s.term = term;
}

void Checkers::role_changed(ObservedServer& s, const Observation& o) {
    const bool led_already = s.leads_in(o.term);
    term_changed(s, o.term);
    const Role before = std::exchange(s.role, o.role);
    if (before == Role::leader) s.led_until = event_;
    // Usually, its first request shows that a server stands. But that request may leave before the
    // status says so, and the only voter sends none.
    const bool has_asked = o.role == Role::candidate && s.asked_in == o.term;
    const bool wins_at_once =
        o.role == Role::leader && before != Role::candidate && s.elected_in != o.term;
    if (before != o.role && (has_asked || wins_at_once)) committed_configuration_at_election(s);
    if (o.role == Role::follower && is_node(o.peer) && o.peer != s.self) s.followed_in = o.term;
    // Grants that came after the quorum are no reason to begin the term after this one.
    if (before == Role::candidate && o.role != Role::pre_candidate && o.role != before)
        s.permits.pre_votes = {};
    if (o.role == Role::leader && !led_already) elected(s);
}

// If one election breaks several properties, the first one found names the verdict. So the checks
// start with what users notice and end with how Raft prevents it.
void Checkers::elected(ObservedServer& s) {
    election_safety(s);
    if (std::exchange(s.led_in, s.term) == s.term) return;  // it only goes on
    // Acknowledgements may reach a leader after a restart, if it then resumes its term.
    if (std::exchange(s.elected_in, s.term) == s.term) {
        for (const NodeId id : NodeSet::first(max_nodes)) s.followers[id].match = {};
    } else {
        s.followers = {};
        s.sent_up_to = {};
        // n2 votes for n1, and looks for a leader with a fetch, which arrives after n1 has won.
        for (const NodeId id : NodeSet::first(max_nodes))
            if (const auto& [term, entry] = server(id).early_fetch;
                term == s.term && s.log.holds(entry))
                s.followers[id].sent = entry.index;
    }
    durability_at_election(s);
    leader_completeness_at_election(s);
    quorum_recount_of_votes(s);
    if (election_in(s.term) != nullptr) return;
    const auto after = std::ranges::upper_bound(elections_, s.term, {}, &Election::term);
    elections_.insert(after, {s.term, s.self, s.log.tail(committed_.last().index), event_});
}

// Election Safety (Figure 3.2): "at most one leader can be elected in a given term". Electing the
// same server twice breaks it, too: after a restart, a leader doesn't know what it already sent.
// Cost: a search from the newest election. (raft.tla keeps the history variable `elections`.)
void Checkers::election_safety(const ObservedServer& s) {
    count_comparison(Check::election_safety);
    const Election* other = election_in(s.term);
    if (other == nullptr) return;
    if (other->leader == s.self) {
        if (s.led_in == s.term)
            return election_safety_of_restart(s, s.term, FindingFact::never_restarted);
        if (traits().hides_log)
            return election_safety_of_restart(s, s.term, FindingFact::unverifiable);
        const bool is_alone = is_majority_for(s, NodeSet::of(s.self));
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

void Checkers::election_safety_of_restart(const ObservedServer& s, Term term, Facts facts) {
    report_with(Check::election_safety, facts, [&] {
        const Election* first = election_in(term);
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
void Checkers::quorum_recount_of_votes(ObservedServer& s) {
    count_comparison(Check::quorum_recount);
    const Election* earlier = election_in(s.term);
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
    if (is_majority_for(s, votes)) return quorum_recount_of_sizes(s);

    const bool has_voted_for_other =
        s.vote.term == s.term && s.vote.candidate != nobody && s.vote.candidate != s.self;
    const bool may_be_unproven =
        !has_voted && !has_voted_for_other && (earlier == nullptr || earlier->leader == s.self) &&
        (is_majority_for(s, votes | self) || is_skipped(Check::quorum_recount));
    if (may_be_unproven && earlier == nullptr)
        unproven_.push_back({.leader = s.self, .term = s.term});
    const Facts facts{{FindingFact::leader_was_unheard, may_be_unproven},
                      {FindingFact::kept_its_term,
                       earlier != nullptr && earlier->leader == s.self && has_kept_its_term(s)}};
    report_with(Check::quorum_recount, facts, [&] {
        const Configuration& members = counted_by(s);
        if (has_voted_for_other && is_majority_for(s, votes | self))
            return details({"votes", {s.self}},
                           "{} became leader of term {} with a majority that needs its own vote, "
                           "although it had given that vote to {}.",
                           s.self, s.term, s.vote.candidate);
        // n2 sends its vote, and saves it afterwards. n1 can't know that, so n2 is involved.
        const NodeSet early = s.votes_in(s.term).sent - votes;
        if (has_voted && is_majority_for(s, votes | early))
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
void Checkers::quorum_recount_of_sizes(const ObservedServer& s) {
    const Configuration& members = counted_by(s);
    const NodeSet votes = (s.counted | NodeSet::of(s.self)) & members.voters();
    if (!is_majority(votes, members)) return;  // not all were reported
    if (quorums_.can_elect(votes, members)) return;
    report(Check::quorum_recount, [&] {
        return details(
            {"disjoint_quorums", {s.self}},
            "{} became leader of term {} with {} of {} votes, but this Raft declares that it needs "
            "more. Such an election can miss all copies of a committed entry.",
            s.self, s.term, votes.size(), members.voters().size());
    });
}

void Checkers::quorum_recount_of_own_vote(const UnprovenLeader& unproven, NodeId listener) {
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

// If the candidate is `nobody`, a new term cleared the vote and none was cast.
void Checkers::voted(ObservedServer& s, CastVote vote) {
    monotonic_term(s, vote.term);
    if (vote.candidate == nobody) return;
    vote_once_per_term(s, vote);
    if (vote.term > s.vote.term && vote.candidate == s.vote.candidate) s.repeated_in = vote.term;
    s.vote = vote;
}

// If the adapter doesn't describe its messages, any vote may have been sent, except for one that
// only stayed on the disk while the term was saved first.
bool Checkers::may_have_sent_vote(const ObservedServer& s, Term term) {
    return !findings().has({Evidence::votes_sent}) && s.repeated_in != term;
}

[[gnu::noinline]] bool Checkers::is_for_winner(CastVote vote) const {
    const Election* election = election_in(vote.term);
    return election != nullptr && election->leader == vote.candidate;
}

// §3.4: "each server will vote for at most one candidate in a given term". Compares with the latest
// vote. After a restart, that is the latest vote that was durable or sent (see crashed()).
// Cost: two comparisons.
void Checkers::vote_once_per_term(const ObservedServer& s, CastVote vote) {
    if (s.vote.candidate == nobody) return;
    count_comparison(Check::vote_once_per_term);
    const auto conflicts = [vote](CastVote other) {
        return other.term == vote.term && other.candidate != nobody &&
               other.candidate != vote.candidate;
    };
    const bool is_given = conflicts(s.vote_sent);
    if (!is_given && !conflicts(s.vote)) return;
    const NodeId first = is_given ? s.vote_sent.candidate : s.vote.candidate;
    const Facts facts{
        {FindingFact::vote_was_unused, !is_given && !may_have_sent_vote(s, vote.term)},
        {FindingFact::vote_is_for_winner, is_for_winner(vote)}};
    report_with(Check::vote_once_per_term, facts, [&] {
        return details(
                   {"two_votes", {s.self, first, vote.candidate}},
                   "{} voted for {} in term {}, although it had already voted for {} in that term.",
                   s.self, vote.candidate, vote.term, first)
            .with_danger("Both candidates may count its vote.");
    });
}

// §3.8: the vote is saved "to prevent the server from voting twice in the same term". A second
// candidate of that term is rare, so this doesn't wait for one. Cost: three comparisons.
void Checkers::keeps_saved_vote(const ObservedServer& s, CastVote written) {
    if (written.term != s.written_term || s.written_vote == nobody) return;
    count_comparison(Check::keeps_saved_vote);
    if (written.candidate == s.written_vote) return;
    const Facts facts{{FindingFact::vote_was_unused, !s.has_given_vote_in(written.term)},
                      {FindingFact::vote_is_for_winner, is_for_winner(written)}};
    report_with(Check::keeps_saved_vote, facts, [&] {
        return details({written.candidate == nobody ? "erased" : "changed", {s.self}},
                       "{} began to save term {} with {}, although it had saved {} in that term.",
                       s.self, written.term, vote_for(written.candidate), vote_for(s.written_vote))
            .with_danger("It may now help to elect a second leader.");
    });
}

void Checkers::vote_received(ObservedServer& s, NodeId voter, Term term) {
    if (voter == s.self || s.role == Role::pre_candidate) return;
    if (is_node(voter) && term == s.term) s.counted.insert(voter);
    if (s.role != Role::candidate) return;
    counts_votes_sent(s, voter, term);
    latest_configuration(s, {});
}

// §3.4: a candidate may count only votes that were cast for it in its current term. Votes of an
// earlier term and answers to a pre-vote (§9.6) don't count. Cost: one lookup in a set of bits.
void Checkers::counts_votes_sent(ObservedServer& s, NodeId voter, Term term) {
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

// §3.3: a server's current term "increases monotonically over time", even across restarts. After a
// crash, the comparison is with the durable term (see crashed()). Cost: one comparison.
void Checkers::monotonic_term(const ObservedServer& s, Term term) {
    count_comparison(Check::monotonic_term);
    if (term >= s.term) return;
    // n1 is killed before it syncs term 5, and restarts with that term from the page cache. Then
    // the power fails. Term 5 counts as saved only if n1 has used it in between.
    const Term saved =
        s.certain_term
            ? std::max({*s.certain_term, s.followed_in, s.vote_sent.term, s.requested_in})
            : s.disk.term();
    const Facts facts{{FindingFact::term_was_unsaved, term >= std::min(saved, s.disk.term())}};
    report_with(Check::monotonic_term, facts, [&] {
        return details({"decreased", {s.self}}, "{} went back from term {} to term {}.", s.self,
                       s.term, term)
            .with_danger("It may now vote again in a term in which it has already voted.");
    });
}

void Checkers::monotonic_term_on_disk(const ObservedServer& s, Term term) {
    if (term >= s.written_term) return;
    report(Check::monotonic_term, [&] {
        return details({"decreased", {s.self}},
                       "{} saved term {} after term {}. After a crash, it may vote again in a term "
                       "in which it has already voted.",
                       s.self, term, s.written_term);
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
[[gnu::noinline]] void Checkers::prove_election(ObservedServer& s) {
    std::erase_if(unproven_, [&](const UnprovenLeader& unproven) {
        if (unproven.leader != s.self) return false;
        if (s.disk.term() > unproven.term) return true;
        if (unproven.is_repeated || !has_own_vote(s, unproven.term)) return false;
        s.vote_sent = {unproven.term, s.self};
        return true;
    });
}

[[gnu::noinline]] void Checkers::heard_from_leader(Term term, NodeId listener) {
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

// Checks that only the winner of a term sends its entries and heartbeats.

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
void Checkers::entries_from_winner(ObservedServer& s, const SentMessage& message) {
    if (message.term == Term{}) return;  // unknown
    count_comparison(Check::entries_from_winner);
    if (s.elected_in == message.term) return;
    const Election* election = election_in(message.term);
    if (election != nullptr && election->leader == s.self) return;

    // A server may have won although no status has shown it as leader. The judge needs to know
    // whether the sender had the votes.
    const NodeSet votes = s.votes_in(message.term).sent | NodeSet::of(s.self);
    const Facts facts{
        {FindingFact::had_the_votes, election == nullptr && is_majority_for(s, votes)}};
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
