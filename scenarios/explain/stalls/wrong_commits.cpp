// Finds out who is to blame if a follower commits an entry that it lacks, or the wrong one.
#include "scenarios/explain/stalls/decisions.hpp"

namespace whitewater::kv::decisions {

namespace {

// Blames a leader for the commit index in a heartbeat that names no previous entry. The follower
// can't check such a heartbeat, so the leader must not exceed what the follower has acknowledged.
WrongDecision unacknowledged_commit(const TraceQueries& run, const Record& arrival) {
    const std::uint64_t commit = run.detail(arrival.seq, TraceDetail::commit);
    // `arrival.peer` is the leader. Only acknowledgments that reached it before it sent the
    // heartbeat, at the event `arrival.msg`, can justify the commit index.
    const auto acks = gets(arrival.peer, append_entries_reply).with(arrival.node).with_answer(yes);
    const EventCount earlier_acks =
        run.count(acks.in_term(arrival.term).index_at_least(commit), 0, arrival.msg);
    if (earlier_acks.count != 0 || !run.sees({raft::Evidence::acks_sent})) return {};
    return Statement{arrival.msg}
        .add(
            "{0.node}, {1.role}, sent {0.peer} {0.message}, although {0.peer} had not acknowledged "
            "entry {2.index} in that term. {0.peer}'s log {3.log}.",
            {run.cite(arrival.msg), run.state(arrival.peer, arrival.msg), earlier_acks,
             run.state(arrival.node, arrival.seq)})
        .with_rule(
            "If a heartbeat names no previous entry, a correct leader limits its commit index to "
            "what that follower has acknowledged.")
        .with_summary(
            "The leader {0.node} sent {0.peer} {0.message}, although {0.peer} had not acknowledged "
            "that entry.");
}

// Returns true if the append shows that the follower's log equals the leader's up to `index`.
bool confirms_log(const TraceQueries& run, const Record& arrival, Index index) {
    const Index previous{run.detail(arrival.seq, TraceDetail::prev_index)};
    const Term own_term = run.index().server(arrival.node, arrival.seq).term_at(previous);
    const Term named_term{run.detail(arrival.seq, TraceDetail::prev_term)};
    return own_term == named_term && index.value <= arrival.a;
}

}  // namespace

WrongDecision commit_beyond_log(const TraceQueries& run, const Record& arrival) {
    const Index commit{run.detail(arrival.seq, TraceDetail::commit)};
    const Index last = run.index().server(arrival.node, arrival.seq).last;
    if (arrival.a != 0 || commit <= last) return {};
    return unacknowledged_commit(run, arrival);
}

// Finds out who erred if a follower, on an append, commits or applies an entry that differs from
// its leader's. After a heartbeat without a previous entry, only the leader can be to blame.
// Otherwise, the follower is, unless the append showed that the two logs agree up to that entry.
WrongDecision commit_of_other_entry(const TraceQueries& run, const Record& event) {
    if (!of_kind(TraceKind::committed, TraceKind::applied)(event)) return {};
    const Record& arrival = run[run.triggering_input(event.seq)];
    if (!gets(event.node, append_entries).matches(run.trace(), arrival)) return {};
    const Index index{event.a};
    // An append with a lower commit index can't be what made the follower commit this entry.
    if (run.detail(arrival.seq, TraceDetail::commit) < index.value) return {};

    const Term leaders_term = run.index().server(arrival.peer, arrival.msg).term_at(index);
    const Term own_term = run.index().server(event.node, event.seq).term_at(index);
    // The term 0 means that a log has no entry at that index, so there is nothing to compare.
    if (leaders_term == Term{} || own_term == Term{} || own_term == leaders_term) return {};

    const bool names_no_entry = arrival.a == 0;
    if (names_no_entry) return unacknowledged_commit(run, arrival);
    if (confirms_log(run, arrival, index)) return {};
    // A check may object only when the follower applies the entry.
    const Seq committed = run.last(does(event.node, TraceKind::committed), event.seq);
    return run.on_arrival(arrival.seq)
        .about(committed > arrival.seq ? committed : event.seq)
        .add(" It committed entry {0.index}. Its log {1.log}, but the leader's {2.log}.",
             {run.cite(event.seq), run.state(event.node, event.seq),
              run.state(arrival.peer, arrival.msg)})
        .with_rule(
            "A correct follower commits only up to the last entry of an append that fits its log "
            "(Figure 3.1).")
        .with_summary(
            "{0.node} committed entry {2.index} on an append from {0.peer} that did not show that "
            "their logs agree up to there.");
}

}  // namespace whitewater::kv::decisions
