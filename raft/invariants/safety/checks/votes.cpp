// Checks terms and votes: a server never goes back to an earlier term, and votes once in each.
#include <algorithm>
#include <utility>

#include "raft/invariants/safety/checks/subjects.hpp"

namespace whitewater::raft {

// If the candidate is `nobody`, a new term cleared the vote and none was cast.
void VoteChecker::voted(ObservedServer& s, CastVote vote) {
    monotonic_term(s, vote.term);
    if (vote.candidate == nobody) return;
    vote_once_per_term(s, vote);
    if (vote.term > s.vote.term && vote.candidate == s.vote.candidate)
        voters_[s.self].repeated_in = vote.term;
    s.vote = vote;
}

void VoteChecker::recovered(ObservedServer& s, CastVote found) {
    Voter& voter = voters_[s.self];
    const bool is_restart = std::exchange(voter.has_started, true);
    if (is_restart && found.term > s.disk.term() && !voter.certain_term)
        voter.certain_term = s.disk.term();
    if (found.candidate == nobody) return;
    vote_once_per_term(s, found);
    if (found.term >= s.vote.term) s.vote = found;
}

// If the adapter doesn't describe its messages, any vote may have been sent, except for one that
// only stayed on the disk while the term was saved first.
bool VoteChecker::may_have_sent_vote(const ObservedServer& s, Term term) {
    return !has({Evidence::votes_sent}) && voters_[s.self].repeated_in != term;
}

// §3.4: "each server will vote for at most one candidate in a given term". Compares with the latest
// vote. After a restart, that is the latest vote that was durable or sent (see lose_memory()).
// Cost: two comparisons.
void VoteChecker::vote_once_per_term(const ObservedServer& s, CastVote vote) {
    if (s.vote.candidate == nobody) return;
    count_comparison(Check::vote_once_per_term);
    const auto conflicts = [vote](CastVote other) {
        return other.term == vote.term && other.candidate != nobody &&
               other.candidate != vote.candidate;
    };
    const bool has_sent_other = conflicts(s.vote_sent);
    if (!has_sent_other && !conflicts(s.vote)) return;
    const NodeId first = has_sent_other ? s.vote_sent.candidate : s.vote.candidate;
    const Facts facts{
        {FindingFact::vote_was_unused, !has_sent_other && !may_have_sent_vote(s, vote.term)},
        {FindingFact::vote_is_for_winner, cluster_.is_for_winner(vote)}};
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
void VoteChecker::keeps_saved_vote(const ObservedServer& s, CastVote written) {
    if (written.term != s.written_term || s.written_vote == nobody) return;
    count_comparison(Check::keeps_saved_vote);
    if (written.candidate == s.written_vote) return;
    const Facts facts{{FindingFact::vote_was_unused, !s.has_given_vote_in(written.term)},
                      {FindingFact::vote_is_for_winner, cluster_.is_for_winner(written)}};
    report_with(Check::keeps_saved_vote, facts, [&] {
        return details({written.candidate == nobody ? "erased" : "changed", {s.self}},
                       "{} began to save term {} with {}, although it had saved {} in that term.",
                       s.self, written.term, vote_for(written.candidate), vote_for(s.written_vote))
            .with_danger("It may now help to elect a second leader.");
    });
}

// §3.3: a server's current term "increases monotonically over time", even across restarts. After a
// crash, the comparison is with the durable term (see lose_memory()). Cost: one comparison.
void VoteChecker::monotonic_term(const ObservedServer& s, Term term) {
    count_comparison(Check::monotonic_term);
    if (term >= s.term) return;
    // n1 is killed before it syncs term 5, and restarts with that term from the page cache. Then
    // the power fails. Term 5 counts as saved only if n1 has used it in between.
    const std::optional<Term> certain_term = voters_[s.self].certain_term;
    const Term saved =
        certain_term ? std::max({*certain_term, s.followed_in, s.vote_sent.term, s.requested_in})
                     : s.disk.term();
    const Facts facts{{FindingFact::term_was_unsaved, term >= std::min(saved, s.disk.term())}};
    report_with(Check::monotonic_term, facts, [&] {
        return details({"decreased", {s.self}}, "{} went back from term {} to term {}.", s.self,
                       s.term, term)
            .with_danger("It may now vote again in a term in which it has already voted.");
    });
}

void VoteChecker::monotonic_term_on_disk(const ObservedServer& s, Term term) {
    if (term >= s.written_term) return;
    report(Check::monotonic_term, [&] {
        return details({"decreased", {s.self}},
                       "{} saved term {} after term {}. After a crash, it may vote again in a term "
                       "in which it has already voted.",
                       s.self, term, s.written_term);
    });
}

}  // namespace whitewater::raft
