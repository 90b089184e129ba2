// Checks restarts: a server recovers everything that was durable before it crashed.
#include <algorithm>
#include <utility>

#include "raft/invariants/safety/checkers.hpp"
#include "raft/invariants/safety/checks/sentences.hpp"

namespace whitewater::raft {

[[gnu::flatten, gnu::noinline]] void Checkers::persisting(ObservedServer& s, const Observation& o) {
    monotonic_term_on_disk(s, o.term);
    if (s.owes_entries()) keeps_promised_entries(s);
    keeps_saved_vote(s, {o.term, o.peer});
    s.written_term = o.term;
    s.written_vote = o.peer;
    s.disk.persisting({o.token, o.term, o.peer, o.entry.index});
}

[[gnu::flatten, gnu::noinline]] void Checkers::persisted(ObservedServer& s, Token token) {
    latest_configuration(s, FindingFact::config_only_lags);
    s.disk.persisted(token);
    s.certain_term.reset();
    if (!unproven_.empty()) prove_election(s);
}

// Resets the server to what survives a crash: its durable term, and its latest vote that was
// durable or sent. Any other vote is lost with the process, so the server may vote again.
void Checkers::crashed(ObservedServer& s) {
    if (s.role == Role::leader) s.led_until = event_;
    s.former_configurations.push_back({s.configuration, event_});
    s.role = Role::follower;
    s.term = s.disk.term();
    s.commit = {};
    s.applied = {};
    s.requested_in = s.asked_in = {};
    s.led_in.reset();
    s.counted = {};
    s.owed_to_leader = s.owed_as_committed = {};
    s.beyond_gap = {};
    forget_unproven_elections(s);
    sequences_.subscribers.erase(s.self);
    s.lease_end = {};
    s.configuration = configurations_.front().configuration;
    s.configured = {};
    s.log.restart({});
    const bool is_sent_later = s.vote_sent.term >= s.disk.term();
    const CastVote durable{s.disk.term(), s.disk.vote()};
    s.vote = is_sent_later && s.vote_sent.candidate != nobody ? s.vote_sent : durable;
}

// A server may find a log at its first start, too. Those entries are durable, but they don't count
// as committed until a leader commits them.
void Checkers::recovered(ObservedServer& s, const Observation& o) {
    crashed(s);
    const Index last = s.disk.last_safe_from_crash();
    s.must_recover = entry_at(s.disk.log(), last);
    s.must_keep = entry_at(s.disk.log(), std::min(last, s.promised));
    monotonic_term(s, o.term);
    durable_state_recovered(s, {o.term, o.peer});
    if (std::exchange(s.has_started, true) && o.term > s.disk.term() && !s.certain_term)
        s.certain_term = s.disk.term();
    s.term = s.written_term = s.started_in = o.term;
    highest_term_ = std::max(highest_term_, o.term);
    s.written_vote = o.peer;
    s.supported.clear();
    if (o.peer != nobody) {
        vote_once_per_term(s, {o.term, o.peer});
        if (o.term >= s.vote.term) s.vote = {o.term, o.peer};
    }
    log_matching_of_prefix(s, o.entry, o.hash);
    s.disk.recovered(o.term, o.peer);
    s.recovering_to = o.entry.index;
    s.is_recovering = true;
    finish_recovery_if_complete(s);
}

// Takes in an entry that was read from the disk and so is durable.
[[gnu::noinline]] void Checkers::recovered_entry(ObservedServer& s, const Observation& o) {
    const bool is_in_snapshot = o.entry.index <= s.commit;
    if (!is_in_snapshot && contiguous_log(s, o.entry)) {
        record_entry(s, o.entry, o.hash);
        s.log.extend(o.entry.term, o.entry.index);
        s.disk.recovered_entry(o.entry);
    }
    finish_recovery_if_complete(s);
}

void Checkers::finish_recovery_if_complete(ObservedServer& s) {
    if (std::max(s.log.last().index, s.beyond_gap) < s.recovering_to) return;
    s.is_recovering = false;
    s.promised = std::min(s.promised, s.log.last().index);
    durable_state_recovered(s);
}

// durable_state_recovered, for the vote (§3.8): it is persisted "to prevent the server from voting
// twice in the same term". Cost: one comparison.
void Checkers::durable_state_recovered(const ObservedServer& s, CastVote vote) {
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
void Checkers::durable_state_recovered(const ObservedServer& s) {
    if (s.must_recover.index == Index{}) return;
    count_comparison(Check::durable_state_recovered);
    if (s.log.holds(s.must_recover)) return;
    const Facts facts{{FindingFact::never_promised, s.log.holds(s.must_keep)}};
    report_with(Check::durable_state_recovered, facts, [&] {
        return details({"entries", {s.self}, {s.must_recover}},
                       "{} restarted without entry {}, which had been durable. Its log {}.", s.self,
                       s.must_recover, end_of(s.log));
    });
}

}  // namespace whitewater::raft
