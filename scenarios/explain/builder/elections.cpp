// Elections, the votes for them, and restarts that forgot votes.
#include <algorithm>
#include <map>

#include "scenarios/explain/builder/builder.hpp"

namespace whitewater::kv {

void ExplanationBuilder::add_election(Seq election, Step::Importance importance) {
    const ElectedClaim elected = election_claim(trace_, election, first_violation());
    steps_.add(importance, {elected});
    if (importance == context) return;
    add_last(TraceKind::configured, elected.leader, election);
    // Find the step `elect` that brought about the election. No other step runs before it is over.
    if (const Seq step = step_before(trace_, election); trace_.is(step, StepKind::elect))
        add_event(detail, step);
    for (const Miscount& miscount : elected.ballots.miscounts) add_miscounted_vote(miscount);
}

// Returns an event after the last one if no check found a violation.
Seq ExplanationBuilder::first_violation() const {
    Seq first = trace_.last() + 1;
    for (const raft::Violation& each : detected_.findings.all())
        first = std::min<Seq>(first, each.event);
    return first;
}

// Adds the votes for a leader that lacks an entry, with both logs. If any vote was wrong, the right
// ones don't matter. Neither does one that was still on its way when the leader won.
void ExplanationBuilder::add_votes(Seq election) {
    std::vector<VoteClaim> votes = votes_for(trace_, election);
    const Ballots ballots = trace_.ballots(election);
    // A Raft may not report which votes it has counted.
    const NodeSet unused = ballots.votes.is_empty() ? NodeSet{} : ballots.uncounted;
    std::erase_if(votes, [&](const VoteClaim& vote) { return unused.contains(vote.voter); });
    const bool has_wrong_one = std::any_of(votes.begin(), votes.end(),
                                           [](const VoteClaim& vote) { return vote.is_wrong(); });
    for (const VoteClaim& vote : votes)
        if (vote.is_wrong() == has_wrong_one)
            steps_.add(has_wrong_one ? essential : context, {vote});
}

// Adds the vote that the miscounted message carried, which belongs to another term.
void ExplanationBuilder::add_miscounted_vote(const Miscount& miscount) {
    if (miscount.message == 0) return;
    const Seq sent = trace_.event(miscount.message).msg;
    for (Seq seq = sent; seq >= 1; --seq) {
        const Record& each = trace_.event(seq);
        const bool is_it = trace_.is(seq, TraceKind::vote_sent) && each.node == miscount.voter &&
                           each.cause == trace_.event(sent).cause &&
                           each.peer == trace_.event(miscount.counted).node;
        if (is_it) return add_event(detail, seq);
        if (each.time != trace_.event(sent).time) return;
    }
}

// If the term already had a leader, adds that election and the votes of everybody who voted in
// both.
void ExplanationBuilder::add_rival_election(Seq election) {
    const std::uint64_t term = trace_.event(election).term;
    const auto earlier =
        std::find_if(trace_.elections().begin(), trace_.elections().end(),
                     [&](Seq seq) { return seq < election && trace_.event(seq).term == term; });
    if (earlier == trace_.elections().end()) return;
    add_election(*earlier, essential);
    const Ballots ballots = trace_.ballots(election);
    if (ballots.votes.is_empty()) return;  // there may have been no second election
    const Ballots before = trace_.ballots(*earlier);
    steps_.add(essential, {RivalElectionsClaim{election, *earlier, trace_.event(election).node,
                                               trace_.event(*earlier).node, ballots, before}});
    for (const NodeId voter : ballots.votes& before.votes) add_votes_in_term(voter, Term{term});
}

// The bug of 2015 (§4.1): a leader must commit an entry of its own term before it changes the
// members. Adds the last earlier leader that didn't, if the new one lacks its change.
void ExplanationBuilder::add_premature_change(Seq election) {
    std::vector<Claim> claims;
    for (Seq seq = 1; seq < election; ++seq) {
        if (!trace_.is(seq, TraceKind::configured)) continue;
        const Record& change = trace_.event(seq);
        const ServerView& view = trace_.server(change.node, seq);
        const EntryId committed{view.term_at(view.committed), view.committed};
        const bool is_its_own = view.role == raft::Role::leader && view.term == Term{change.term};
        if (!is_its_own || committed.term == Term{} || committed.term >= view.term) continue;
        const NoCommitInTermClaim early{seq, change.node, view.term, committed};
        if (!trace_.has_entry(trace_.event(election).node, entry_of(change), election))
            claims = {event_claim(seq), early};
    }
    if (!claims.empty()) steps_.add(essential, std::move(claims));
}

// Adds each vote of the server in the term, what its disk held at that time, and restarts in
// between.
void ExplanationBuilder::add_votes_in_term(NodeId voter, Term term) {
    std::vector<Seq> votes;
    for (Seq seq = 1; seq <= trace_.last() && votes.size() < 3; ++seq) {
        const Record& record = trace_.event(seq);
        const bool is_vote = trace_.is(seq, TraceKind::voted) && record.peer != nobody;
        if (is_vote && record.node == voter && record.term == term.value) votes.push_back(seq);
    }
    for (std::size_t i = 0; i < votes.size(); ++i) {
        const Seq end = i + 1 < votes.size() ? votes[i + 1] : trace_.last();
        const NodeId candidate = trace_.event(votes[i]).peer;
        const Seq sent = trace_.next(voter, votes[i], [&](const Record& each) {
            return has_kind(each, TraceKind::vote_sent) && each.term == term.value &&
                   each.peer == candidate;
        });
        const Seq vote = sent != 0 && sent < end ? sent : votes[i];
        steps_.add(detail, {event_claim(vote), disk_state(voter, vote)});
        if (i + 1 == votes.size()) return;
        add_restarts(voter, votes[i], end);
        add_forgotten_vote(votes[i], end);
    }
}

// Adds the event with which a running server cleared its vote before the event `before`, if any.
void ExplanationBuilder::add_forgotten_vote(Seq vote, Seq before) {
    const Record& cast = trace_.event(vote);
    const Seq cleared = trace_.next(cast.node, vote, of_kind(cast.kind, Kind::crash));
    if (cleared >= before || cleared == 0 || !trace_.is(cleared, TraceKind::voted)) return;
    if (trace_.event(cleared).peer != nobody || trace_.event(cleared).term != cast.term) return;
    std::vector<Claim> claims = circumstances_of(trace_, cleared);
    claims.insert(claims.begin(), event_claim(cleared));
    steps_.add(essential, std::move(claims));
}

// Adds each crash of the server between the two events, and the restart after it.
void ExplanationBuilder::add_restarts(NodeId server, Seq after, Seq before) {
    Seq crash = 0;
    for (Seq seq = after + 1; seq < before; ++seq) {
        const Record& record = trace_.event(seq);
        if (record.node != server) continue;
        if (record.kind == Kind::crash) crash = seq;
        if (crash != 0 && trace_.is(seq, TraceKind::recovered)) {
            add_event(detail, crash);
            steps_.add(detail, restart_claims(seq));
            crash = 0;
        }
    }
}

// Returns the state with which the server restarted, and how it differs from what its disk had
// held.
std::vector<Claim> ExplanationBuilder::restart_claims(Seq recovered) const {
    const Record& back = trace_.event(recovered);
    std::vector<Claim> claims{event_claim(recovered)};
    const DiskClaim held = disk_state(back.node, recovered - 1);
    const bool forgot_term = back.term < held.term.value;
    const bool forgot_vote =
        back.term == held.term.value && held.vote != nobody && held.vote != back.peer;
    if (forgot_term || forgot_vote)
        claims.emplace_back(
            ForgottenStateClaim{recovered, back.node, held.term, held.vote, Term{back.term}});
    if (std::optional<TornRecordClaim> read = torn_record(recovered)) claims.emplace_back(*read);
    return claims;
}

// Returns the first entry that the server read back differently from how it had appended it, if the
// crash had left a part of its unsynced log writes.
std::optional<TornRecordClaim> ExplanationBuilder::torn_record(Seq recovered) const {
    const Record& back = trace_.event(recovered);
    const Seq crash = trace_.crash_before(recovered);
    if (crash == 0) return std::nullopt;
    const Seq lost = trace_.next(back.node, crash, [&](const Record& each) {
        const bool is_of_log = each.label == static_cast<std::uint8_t>(raft::FileId::log);
        return each.kind == Kind::disk_lost && each.cause == crash && is_of_log;
    });
    if (lost == 0) return std::nullopt;
    std::map<std::uint64_t, Seq> written;  // by index
    for (Seq seq = 1; seq < crash; ++seq) {
        const Record& each = trace_.event(seq);
        if (each.node != back.node) continue;
        if (trace_.is(seq, TraceKind::appended)) written[each.a] = seq;
        if (trace_.is(seq, TraceKind::truncated))
            written.erase(written.lower_bound(each.a), written.end());
    }
    const Seq read = trace_.next(back.node, recovered, [&](const Record& each) {
        const bool is_read_back = each.cause == back.cause && has_kind(each, TraceKind::appended);
        const auto known = written.find(each.a);
        return is_read_back && known != written.end() && trace_.event(known->second).b != each.b;
    });
    const Record& what = trace_.event(lost);
    if (read == 0 || what.b == 0 || what.b >= what.a) return std::nullopt;
    const Record& entry = trace_.event(read);
    return TornRecordClaim{recovered, lost,  written.at(entry.a), read, back.node, entry_of(entry),
                           what.a,    what.b};
}

}  // namespace whitewater::kv
