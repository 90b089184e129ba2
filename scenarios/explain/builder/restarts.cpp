// Tells what a server's disk held, and what the server read back when it restarted.
#include <fmt/format.h>

#include <map>

#include "scenarios/explain/builder/builder.hpp"

namespace whitewater::explain {

namespace {

// Returns the event with the term and vote that the server's disk held after `seq`: its last synced
// write, or the restart that read them. Cites that event, and its sync, in the statement.
const Record& durable_state(const TraceIndex& trace, NodeId server, Seq seq, Statement& statement) {
    Seq held = 0;
    std::vector<Seq> writes;  // that are not synced yet
    for (const Record& event : trace.events_of(server, 0, seq + 1)) {
        if (event.kind == Kind::crash) writes.clear();
        if (has_kind(event, TraceKind::persisting)) writes.push_back(event.seq);
        if (has_kind(event, TraceKind::recovered)) held = event.seq;
        // In both events, `b` is the write's token.
        while (has_kind(event, TraceKind::persisted) && !writes.empty() &&
               trace.event(writes.front()).b <= event.b) {
            held = writes.front();
            writes.erase(writes.begin());
        }
    }
    statement.cite(none(does(server, TraceKind::recovered), held, seq));
    if (trace.is(held, TraceKind::persisting))
        statement.cite(some(does(server, TraceKind::persisted), held, seq));
    return trace.event(held);
}

// Blames a server that restarts with an earlier term than its disk had held, or without its vote.
std::optional<Statement> forgotten_state(const TraceIndex& trace, const Record& restart) {
    Statement forgotten =
        trace.about(restart.seq, Topic::detail, does(restart.node, TraceKind::recovered));
    const Record& held = durable_state(trace, restart.node, restart.seq - 1, forgotten);
    const bool forgot_term = restart.term < held.term;
    const bool forgot_vote =
        restart.term == held.term && held.peer != nobody && held.peer != restart.peer;
    if (!forgot_term && !forgot_vote) return std::nullopt;
    const std::string server = name_of(restart.node);
    forgotten.as_mistake(
        fmt::format("{} restarted without {}term {}, although it had reported that as durable.",
                    server, forgot_term ? "" : "its vote of ", Term{held.term}));
    return forgotten.say(fmt::format("But it had reported term {}{} as durable, so {} forgot {}.",
                                     Term{held.term},
                                     forgot_term ? "" : " and a vote for " + name_of(held.peer),
                                     server, forgot_term ? "that term" : "its vote"));
}

// Blames a server that reads an entry back differently from how it had appended it, if the crash
// had left a part of its unsynced log writes.
std::optional<Statement> torn_record(const TraceIndex& trace, const Record& restart) {
    const NodeId server = restart.node;
    const Seq crash = trace.crash_before(restart.seq);
    // This event's `a` counts the unsynced bytes, and `b` those that survived.
    const Record& loss = trace.event(trace.next(server, crash, [&](const Record& event) {
        return event.kind == Kind::disk_lost && event.cause == crash &&
               raft::FileId{event.label} == raft::FileId::log;
    }));
    if (crash == 0 || loss.b == 0 || loss.b >= loss.a) return std::nullopt;
    std::map<std::uint64_t, Seq> written;  // by index
    for (const Record& event : trace.events_of(server, 0, crash)) {
        if (has_kind(event, TraceKind::appended)) written[event.a] = event.seq;
        if (has_kind(event, TraceKind::truncated))
            written.erase(written.lower_bound(event.a), written.end());
    }
    // An `appended` event's `b` is the hash of the log up to its entry.
    const Record& read = trace.event(trace.next(server, restart.seq, [&](const Record& event) {
        const auto known = written.find(event.a);
        return event.cause == restart.cause && has_kind(event, TraceKind::appended) &&
               known != written.end() && trace.event(known->second).b != event.b;
    }));
    if (read.seq == 0) return std::nullopt;
    const EventPattern appends = does(server, TraceKind::appended);
    Statement torn = trace.about(restart.seq, Topic::detail, does(server, TraceKind::recovered));
    torn.entries = {entry_of(read)};
    return torn.cite(trace.cite(loss.seq, EventPattern{Kind::disk_lost, server}))
        .say(fmt::format("The crash had left {} of the {} bytes ", loss.b, loss.a))
        .add(
            "that {0.node} had not synced to its log, and {0.node} accepted a torn record as "
            "complete. So it read {1.entry}, which is not the one that it had appended at index "
            "{0.index}.",
            {trace.cite(written.at(read.a), appends), trace.cite(read.seq, appends)})
        .as_mistake_from(
            "{0.node} took a torn record for a whole one, and so read a wrong {3.entry}.");
}

}  // namespace

Statement disk_at(const TraceIndex& trace, Seq seq) {
    const NodeId server = trace.event(seq).node;
    Statement disk = trace.about(seq, Topic::disk);
    const Record& held = durable_state(trace, server, seq, disk);
    return disk.say(fmt::format(
        "At that point, {}'s disk held term {} and {}.", name_of(server), Term{held.term},
        held.peer == nobody ? "no vote" : "a vote for " + name_of(held.peer)));
}

std::vector<Statement> restart_at(const TraceIndex& trace, Seq recovered) {
    std::vector<Statement> told{trace.happened(recovered)};
    if (const auto forgotten = forgotten_state(trace, trace.event(recovered)))
        told.push_back(*forgotten);
    if (const auto torn = torn_record(trace, trace.event(recovered))) told.push_back(*torn);
    return told;
}

}  // namespace whitewater::explain
