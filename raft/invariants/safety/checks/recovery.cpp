// Checks restarts: a server recovers everything that was durable before it crashed.
#include <algorithm>

#include "raft/invariants/safety/checks/subjects.hpp"

namespace whitewater::raft {

void RecoveryChecker::recovered(const ObservedServer& s, CastVote found) {
    const Index last = s.disk.last_safe_from_crash();
    required_[s.self] = {.durable = entry_at(s.disk.log(), last),
                         .promised = entry_at(s.disk.log(), std::min(last, s.promised))};
    durable_state_recovered(s, found);
}

void RecoveryChecker::finish_if_complete(ObservedServer& s) {
    if (std::max(s.log.last().index, s.beyond_gap) < s.recovering_to) return;
    s.is_recovering = false;
    s.promised = std::min(s.promised, s.log.last().index);
    durable_state_recovered(s);
}

// durable_state_recovered, for the vote (§3.8): it is persisted "to prevent the server from voting
// twice in the same term". Cost: one comparison.
void RecoveryChecker::durable_state_recovered(const ObservedServer& s, CastVote vote) {
    if (s.disk.vote() == nobody || vote.term != s.disk.term()) return;
    count_comparison(Check::durable_state_recovered);
    if (vote.candidate == s.disk.vote()) return;
    const Facts facts{{FindingFact::vote_was_unused, !s.has_given_vote_in(vote.term)}};
    report_with(Check::durable_state_recovered, facts, [&] {
        return details(
                   {"vote", {s.self}},
                   "{} restarted in term {} with {}, although its vote for {} had been durable.",
                   s.self, vote.term, vote_for(vote.candidate), s.disk.vote())
            .with_danger("It may now vote twice in that term.");
    });
}

// durable_state_recovered, for the log (§3.8): the server recovers every entry that was durable and
// wasn't being truncated. By Log Matching, it is enough to look for the last such entry.
// Cost: one lookup.
void RecoveryChecker::durable_state_recovered(const ObservedServer& s) {
    const Required& required = required_[s.self];
    if (required.durable.index == Index{}) return;
    count_comparison(Check::durable_state_recovered);
    if (s.log.holds(required.durable)) return;
    const Facts facts{{FindingFact::never_promised, s.log.holds(required.promised)}};
    report_with(Check::durable_state_recovered, facts, [&] {
        return details({"entries", {s.self}, {required.durable}},
                       "{} restarted without entry {}, which had been durable. Its log {}.", s.self,
                       required.durable, end_of(s.log));
    });
}

}  // namespace whitewater::raft
