// Which servers held an entry, and how they lost it.
#include <fmt/format.h>

#include <algorithm>
#include <optional>

#include "scenarios/explain/builder/builder.hpp"
#include "sim/trace/fault_events.hpp"

namespace whitewater::explain {

namespace {

// Returns true if the event tells a client that its operation succeeded as a log entry.
bool is_acknowledgement(const Record& record) {
    return has_kind(record, TraceKind::result) && is_success(record) && record.term != 0;
}

// Returns true if the event is a crash that unsynced bytes survived, and no restart has read them.
bool leaves_unread_bytes(const TraceIndex& trace, Seq seq) {
    if (seq == 0) return false;
    const NodeId server = trace.event(seq).node;
    const Seq survivor = trace.next(server, seq, [seq](const Record& each) {
        return each.kind == Kind::disk_lost && each.cause == seq && each.b != 0;
    });
    return survivor != 0 && trace.next(server, seq, of_kind(TraceKind::recovered)) == 0;
}

// Tells that the event removed the entry from its server's log. A crash removes what the server
// doesn't read back when it restarts. If it never restarts, the entry may still be on its disk.
std::vector<Statement> loss_at(const TraceIndex& trace, Seq seq, EntryId entry) {
    const NodeId server = trace.event(seq).node;
    const bool is_certain = !leaves_unread_bytes(trace, seq);
    Statement loss = trace.about(seq, is_certain ? Topic::loss : Topic::detail);
    loss.entries = {entry};
    if (is_certain) loss.remarks = {{server, fmt::format("lost entry {}", entry.index.value)}};
    loss.add(is_certain ? "As a result, {0.node} lost {0.entry}."
                        : "{0.node} had not synced {0.entry}, and never restarted.",
             {EntryCopy{server, entry, seq - 1, Presence::in_log},
              EntryCopy{server, entry, seq, Presence::absent}});
    return {trace.happened(seq), loss};
}

}  // namespace

// Finds the last write that was acknowledged before the wrong answer was requested, and that the
// answering server lacked.
void ExplanationBuilder::find_missing_write() {
    const linearizability::Violation* violation = detected_.contradiction();
    const Call* wrong = violation == nullptr ? nullptr : trace_.call(violation->core.front());
    if (wrong == nullptr || wrong->result == 0) return;
    const NodeId server = trace_.event(wrong->result).peer;
    if (!is_node(server)) return;
    const Seq answered = wrong->reads.empty() ? wrong->result : wrong->reads.back();
    for (const linearizability::Edge& edge : violation->edges) {
        const Call* before = trace_.call(edge.from);
        const bool is_order = edge.reason == linearizability::Edge::Reason::returned_before;
        if (before == nullptr || !is_order || before->result <= missing_write_acked_) continue;
        const bool is_before = before->result < wrong->invoke && before->result != 0;
        if (!is_before || !is_acknowledgement(trace_.event(before->result))) continue;
        const EntryId entry = entry_of(trace_.event(before->result));
        if (trace_.has_entry(server, entry, answered)) continue;
        missing_write_ = entry;
        missing_write_acked_ = before->result;
    }
}

// Adds the history of the missing write, and the first leader that was elected without it.
void ExplanationBuilder::add_missing_write() {
    if (missing_write_acked_ == 0) return;
    add_entry_history(missing_write_, missing_write_acked_);
    for (const Seq election : trace_.elections()) {
        if (election < missing_write_acked_ ||
            trace_.has_entry(trace_.event(election).node, missing_write_, election))
            continue;
        add_votes(election);
        return add_election(election, essential);
    }
}

// Adds the history of an entry that is lost after the event: the last acknowledged one or, if there
// is none, the last one that a leader had committed.
void ExplanationBuilder::add_lost_entry(Seq seen) {
    const Record& record = trace_.event(seen);
    if (is_acknowledgement(record)) return add_entry_history(entry_of(record), seen);
    const bool is_election = trace_.is_election(seen);
    const bool is_end = trace_.is(seen, TraceKind::converged);
    const bool is_commitment = trace_.is(seen, TraceKind::committed);
    if (!is_election && !is_end && !is_commitment) return;
    const NodeSet relevant = is_end ? trace_.servers() : NodeSet::of(record.node);
    const auto is_lost = [&](EntryId entry) {
        if (is_commitment && entry.index.value > record.a) return false;
        return !relevant.all_of([&](NodeId id) { return trace_.has_entry(id, entry, seen); });
    };
    Seq relied_on = 0;
    EntryId lost;
    const auto note = [&](Seq seq, EntryId entry) {
        if (!is_lost(entry)) return;
        relied_on = seq;
        lost = entry;
    };
    for (const Call& call : trace_.calls())
        if (call.result != 0 && call.result < seen && is_acknowledgement(trace_.event(call.result)))
            note(call.result, entry_of(trace_.event(call.result)));
    if (relied_on == 0)
        for (const auto& [seq, entry] : commits_before(seen)) note(seq, entry);
    if (relied_on == 0) return;
    if (missing_write_acked_ == 0 || missing_write_ == lost)
        return add_entry_history(lost, relied_on);
    // The explanation follows the write that a wrong answer missed. Another lost entry is explained
    // only if a violation names it, and then only briefly.
    const std::vector<raft::Violation>& all = detected_.findings.all();
    const bool is_named = std::ranges::any_of(all, [&](const raft::Violation& each) {
        return each.event == seen && std::ranges::contains(each.entries, lost);
    });
    if (!is_named) return;
    add_event(context, proposed_at(lost));
    steps_.add(essential, {trace_.happened(relied_on), copies_of(trace_, lost, relied_on)});
}

// Returns the entries up to which leaders advanced their commit index before the event.
std::vector<std::pair<Seq, EntryId>> ExplanationBuilder::commits_before(Seq seen) {
    std::vector<std::pair<Seq, EntryId>> found;
    for (Seq seq = 1; seq < seen; ++seq) {
        if (!trace_.is(seq, TraceKind::committed)) continue;
        const Record& record = trace_.event(seq);
        const ServerView& view = trace_.server(record.node, seq);
        // A commit index that falls back to 0 commits nothing.
        if (view.role == raft::Role::leader && record.a != 0)
            found.emplace_back(seq, view.entry_at({record.a}));
    }
    return found;
}

// Adds who appended the entry, who held it when a client or leader relied on it, and how its copies
// were lost.
void ExplanationBuilder::add_entry_history(EntryId entry, Seq relied_on) {
    const Seq proposed = proposed_at(entry);
    add_event(detail, proposed);
    std::vector<Statement> statements{trace_.happened(relied_on),
                                      copies_of(trace_, entry, relied_on)};
    if (const auto unsafe = old_term_commit(trace_, entry, relied_on))
        statements.push_back(*unsafe);
    steps_.add(essential, std::move(statements));
    add_lost_copies(entry, proposed == 0 ? relied_on : proposed);
    const Seq last = trace_.last();
    Statement remains = trace_.about(last, Topic::consequence);
    remains.entries = {entry};
    NodeSet holders;
    for (const NodeId server : trace_.servers()) {
        if (leaves_unread_bytes(trace_, lost_at(server, entry, proposed))) return;
        const bool has_it = trace_.has_entry(server, entry, last);
        if (has_it) holders.insert(server);
        remains.cite(EntryCopy{server, entry, last, has_it ? Presence::in_log : Presence::absent});
    }
    remains.say(fmt::format("When the run ended, {} had {}.",
                            holders.is_empty() ? "no server" : "only " + list_of(holders),
                            kv::name(entry)));
    if (holders != trace_.servers()) steps_.add(detail, {remains});
}

// Returns the event with which a leader appended an operation as this entry; 0 if there is none.
Seq ExplanationBuilder::proposed_at(EntryId entry) const {
    const Call* call = trace_.call(trace_.operation_in(entry));
    if (call == nullptr) return 0;
    for (const Seq proposed : call->proposals)
        if (entry_of(trace_.event(proposed)) == entry) return proposed;
    return 0;
}

// Adds the first entry that the truncation removed. It doesn't say on which disks that entry is,
// because the server's own disk keeps it until the truncation is synced.
void ExplanationBuilder::add_truncation(Seq truncation) {
    const Record& record = trace_.event(truncation);
    const EntryId entry = trace_.server(record.node, truncation - 1).entry_at({record.a});
    if (entry.term == Term{}) return;
    add_event(detail, proposed_at(entry));
    steps_.add(detail, loss_at(trace_, truncation, entry));
}

namespace {

// Returns the last fault up to `end` that can destroy entries which the server believes durable;
// 0 if there is none.
Seq last_destructive_fault(const TraceIndex& trace, NodeId server, Seq end) {
    for (Seq seq = end; seq >= 1; --seq) {
        if (trace.event(seq).kind != Kind::fault_on) continue;
        const std::string_view fault = sim::row_of(trace.event(seq)).label;
        const bool destroys = fault == "log_rots" || fault == "sync_fails" ||
                              fault == "sync_fails_once" || fault == "wipe" || fault == "restore" ||
                              fault == "end_lost" || fault == "file_missing";
        if (destroys && trace.nodes(seq).contains(server)) return seq;
    }
    return 0;
}

}  // namespace

bool ExplanationBuilder::ends_with_unread_bytes() const {
    return trace_.servers().any_of([&](NodeId server) {
        return leaves_unread_bytes(trace_, trace_.previous({Kind::crash, server}, trace_.last()));
    });
}

// Adds how each server lost the entry. If a crash removed it, adds the restart, and whether the
// server had acknowledged the entry before it was on its disk.
void ExplanationBuilder::add_lost_copies(EntryId entry, Seq after) {
    for (const NodeId server : trace_.servers()) {
        const Seq lost = lost_at(server, entry, after);
        if (lost == 0) continue;
        steps_.add(detail, loss_at(trace_, lost, entry));
        if (trace_.event(lost).kind != Kind::crash) continue;
        add_unsynced_ack(server, entry, lost);
        const Seq restart = trace_.next(server, lost, of_kind(TraceKind::recovered));
        if (restart != 0) steps_.add(context, restart_at(trace_, restart));
        const bool was_durable = entry.index <= trace_.server(server, lost - 1).durable;
        if (was_durable) add_event(detail, last_destructive_fault(trace_, server, restart));
    }
}

// Adds the last acknowledgment of the entry before the crash, if the server had not synced the
// entry.
void ExplanationBuilder::add_unsynced_ack(NodeId server, EntryId entry, Seq crash) {
    for (const Record& event : trace_.events_of(server, 0, crash) | std::views::reverse) {
        if (has_kind(event, TraceKind::recovered)) return;
        if (!has_kind(event, TraceKind::ack_sent) || event.a < entry.index.value) continue;
        if (!trace_.has_entry(server, entry, event.seq)) return;
        const CitedState state = trace_.state(server, event.seq);
        if (state.durable >= entry.index) return;
        Statement early(event.seq, Topic::action);
        early.add(
            "{0.node} acknowledged the log up to entry {0.index} to {0.peer}, but its disk held "
            "the log only up to entry {1.durable}.",
            {trace_.cite(event.seq, does(server, TraceKind::ack_sent)), state});
        early.as_mistake(early.text);
        return steps_.add(detail, {early});
    }
}

// Returns the last event that removed the entry from the server's log; 0 if there is none.
Seq ExplanationBuilder::lost_at(NodeId server, EntryId entry, Seq after) {
    Seq lost = 0;
    for (const Record& event : trace_.events_of(server, after)) {
        const bool removed = has_kind(event, TraceKind::truncated) && event.a <= entry.index.value;
        const bool may_lose = removed || event.kind == Kind::crash;
        if (may_lose && trace_.has_entry(server, entry, event.seq - 1) &&
            !trace_.has_entry(server, entry, event.seq))
            lost = event.seq;
    }
    return lost;
}

// If two servers have different entries at the event's index, adds where each of them comes from.
void ExplanationBuilder::add_conflicting_entries(const raft::Violation& found) {
    const Record& seen = trace_.event(found.event);
    if (!of_kind(TraceKind::applied, TraceKind::committed, TraceKind::appended)(seen)) return;
    const Index index{seen.a};
    const EntryId mine = trace_.server(seen.node, found.event).entry_at(index);
    std::optional<EntryId> other;
    for (const NodeId server : trace_.servers()) {
        const Term term = trace_.server(server, found.event).term_at(index);
        const bool differs = term != Term{} && term != mine.term;
        const bool is_involved = std::ranges::contains(found.involved, server);
        if (differs && (is_involved || !other)) other = EntryId{term, index};
    }
    if (!other) return;
    for (const EntryId entry : {*other, mine}) {
        for (const Seq election : trace_.elections())
            if (trace_.event(election).term == entry.term.value) add_election(election, detail);
        add_event(detail, proposed_at(entry));
        if (const Seq executed = trace_.executed(entry); executed != 0)
            steps_.add(essential, {trace_.happened(executed), copies_of(trace_, entry, executed)});
    }
}

}  // namespace whitewater::explain
