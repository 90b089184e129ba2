// Follows a panic back to its input, and from a message to its sender.
#include <algorithm>

#include "scenarios/explain/stalls/decisions.hpp"
#include "sim/base/text.hpp"

namespace whitewater::explain::decisions {

namespace {

// Returns the first line of the server's panic or exit message. A process that exits without one
// has only the finding's sentence.
ExitMessage exit_message_of(const sim::TraceFinding& finding) {
    constexpr std::size_t longest = 160;
    std::string_view text = finding.message.empty() ? finding.sentence : finding.message;
    text = text.substr(0, text.find('\n'));
    if (text.ends_with(':')) text.remove_suffix(1);
    return {std::string(utf8_prefix(text, longest))};
}

// Returns the last event of the server that stopped, or the request that it was about to get.
// Returns 0 if the trace ends earlier. After a failed start, clients may still boot.
Seq last_event(const TraceQueries& run, const sim::TraceFinding& finding) {
    const bool is_named = !finding.servers.empty();
    for (Seq seq = finding.event; seq > 0 && run[seq].time == finding.at; --seq) {
        const Record& event = run[seq];
        if (is_named ? event.node == finding.servers.front() : is_node(event.node)) return seq;
        if (has_kind(event, TraceKind::requested)) return seq;
    }
    return 0;
}

// Returns the administrator's last request for a transfer or for other members; 0 if there is none.
Seq last_request(const TraceQueries& run, Seq until) {
    return run.index().previous(nobody, until, [](const Record& event) {
        return has_kind(event, TraceKind::requested) &&
               static_cast<kv::RequestKind>(event.label) < kv::RequestKind::snapshot;
    });
}

// Returns the event in which a leader appended the last change of members in the server's log.
// Returns 0 if the log has none, or if the server already uses that one.
Seq unused_change_in_log(const TraceQueries& run, const Record& event) {
    const auto changes = [](NodeId server) {
        return does(server, TraceKind::appended).labeled(raft::EntryKind::configuration);
    };
    const Record& change = run[run.last(changes(event.node), event.seq)];
    const Record& in_use = run[run.last(does(event.node, TraceKind::configured), event.seq)];
    const ServerView& server = run.view(event.node, event.seq);
    if (change.a <= in_use.a || server.term_at({change.a}) != raft::Term{change.term}) return 0;
    const Seq append = run.first(changes(nobody).index_at_least(change.a).in_term(change.term), 0);
    // libraft's log begins with the first members, which are no change.
    return last_request(run, append) == 0 ? 0 : append;
}

// Adds rare events in the server's past, such as a restart, to the statement, because a panic often
// goes back to one.
void add_background(const TraceQueries& run, const Record& event, Statement& statement) {
    const Seq start = run.last(does(event.node, TraceKind::recovered));
    // The first start has a `recovered` event, too. Only a crash before it makes it a restart.
    if (const Seq crash = run.last({Kind::crash, event.node}, start); crash != 0)
        statement.add(" At {0.time}, it had restarted with term {0.term} on its disk.",
                      {run.cite(start), run.cite(crash)});
    const Seq loaded = run.last(does(event.node, TraceKind::snapshot_loaded));
    if (loaded > start)
        statement.add(" At {0.time}, it had loaded a snapshot up to entry {0.index}.",
                      {run.cite(loaded)});
    // Mention a snapshot that arrived but wasn't loaded, unless the statement is already about that
    // arrival.
    const Seq offered = run.last(gets(event.node, install_snapshot), event.seq);
    if (offered > std::max(start, loaded) && offered != statement.seq)
        statement.add(" At {0.time}, it had received {0.message}.", {run.cite(offered)});
    const Seq asked = last_request(run, event.seq);
    if (asked == 0) return;
    // The Raft may have ignored the last request, so an entry says more. Only a leader gets one.
    if (const Seq change = unused_change_in_log(run, event); change != 0)
        statement.add(
            " The last change of members in its log was entry {0.index}, which {0.node} had "
            "appended at {0.time}.",
            {run.cite(change)});
    else if (run.view(event.node, event.seq).role == Role::leader)
        statement.add(" The administrator had asked for {0.text}.", {run.cite(asked)});
}

// Describes a server that panicked or exited while it started. After a crash, the statement adds
// the log and the snapshot that the server had before, because it probably failed to read those
// back.
Statement failed_start(const TraceQueries& run, const Record& boot,
                       const ExitMessage& exit_message) {
    Statement statement{boot.seq};
    const Seq crash = run.last({Kind::crash, boot.node}, boot.seq);
    // For a first start, the statement also cites the count of 0 crashes. The text doesn't use that
    // count, but is_confirmed() checks it.
    if (crash == 0) {
        statement.add(
            "{0.node} stopped during its first start, with {1.words}.",
            {run.cite(boot.seq), exit_message, run.count({Kind::crash, boot.node}, 0, boot.seq)});
        if (const Seq members = run.last(does(nobody, TraceKind::members), boot.seq); members != 0)
            statement.add(" The members were {0.text}.", {run.cite(members)});
        return statement.with_summary("{0.node} failed during its first start.");
    }
    statement.add(
        "{0.node} stopped while it restarted from its disk, with {1.words}. Before its crash, its "
        "log {2.log}.",
        {run.cite(boot.seq), exit_message, run.state(boot.node, crash - 1)});
    if (const Seq taken = run.last(does(boot.node, TraceKind::snapshot_taken), crash); taken != 0)
        statement.add(" It had saved a snapshot up to entry {0.index}.", {run.cite(taken)});
    return statement.with_summary("{0.node} failed while it restarted from its disk.");
}

// Describes the input on which a running server panicked or exited. `event` is its last event. The
// statement cites no rule, so it is only a place to start. Returns nullopt if nothing links the
// failure to an input. A timer is no such link: n3 gets a snapshot, its thread sleeps while it
// reads that, and panics when the timer wakes it.
WrongDecision failed_call(const TraceQueries& run, const Record& event,
                          const ExitMessage& exit_message) {
    // The administrator's calls into a Raft have no events. If the trace ends with an action of the
    // follower n2, the leader n1 may have failed in such a call, so n2 isn't blamed.
    const bool has_surely_failed = !run.index().finding()->servers.empty() ||
                                   run.view(event.node, event.seq).role == Role::leader ||
                                   run.last(does(nobody, TraceKind::requested)) == 0;
    Statement statement;
    if (event.kind == Kind::deliver) {
        statement =
            run.on_arrival(event.seq)
                .add(" It failed on that message")
                .with_summary("{0.node} failed when it received {0.message} from {0.peer}.");
    } else if (event.kind == Kind::sync_done) {
        // A message that has waited for this write may be what the server failed on.
        if (run.last({Kind::deliver, event.node}, event.seq) > event.cause) return {};
        // A finished sync says little, so it is preceded by the input that led to the write.
        statement = run.trigger_sentence(event.seq);
        statement.seq = event.seq;
        statement.add("{0.node} failed when a write reached its disk,", {run.cite(event.seq)})
            .with_summary("{0.node} failed when a write reached its disk.");
    } else if (event.kind != Kind::timer_fired && run[event.cause].kind == Kind::deliver &&
               has_surely_failed) {
        statement =
            run.on_arrival(event.cause)
                .add(" Right after that, it failed")
                .with_summary(
                    "{0.node} failed right after it had received {0.message} from {0.peer}.");
    } else {
        return {};
    }
    statement.add(" with {0.words}.", {exit_message});
    add_background(run, event, statement);
    return statement;
}

// Returns true if a fault made the server lose data, or made its disk fail. Then it is right to
// stop.
bool had_bad_disk(const TraceQueries& run, NodeId server) {
    const TraceIndex& index = run.index();
    return std::ranges::any_of(run.trace().records, [&](const Record& event) {
        return index.begins<Wipe, DiskRestore, DiskRots, DiskLoses, DiskFails, DiskFull>(
                   event.seq) &&
               index.nodes(event.seq).contains(server);
    });
}

}  // namespace

// Returns a statement about the request, start, or input on which a server panicked or exited. If
// that input was a heartbeat with an impossible commit index, it blames the leader. Returns nullopt
// if the run failed otherwise, or if a disk fault gave the server a reason to stop.
WrongDecision cause_of_server_exit(const TraceQueries& run) {
    const sim::TraceFinding& finding = *run.index().finding();
    const FindingKind kind = finding_kind(finding);
    if (!kind.is(Family::exit) && !kind.is(Family::failure) && !kind.is(Family::exception) &&
        !kind.is(Variant::wrong_receiver))
        return {};
    // A finding may cite an event that the trace doesn't have. Then `event` is the empty event 0.
    const Record& event = run[finding.event > run.end() ? 0 : last_event(run, finding)];
    if (event.seq == 0) return {};
    if (event.kind == Kind::deliver && run.sees({raft::Evidence::log}))
        if (WrongDecision leaders_mistake = commit_beyond_log(run, event)) return leaders_mistake;
    const ExitMessage exit_message = exit_message_of(finding);
    if (has_kind(event, TraceKind::requested))
        return Statement{event.seq}
            .add(
                "The administrator asked for {0.text}, and the Raft failed at once with {1.words}.",
                {run.cite(event.seq), exit_message})
            .with_summary("The Raft failed as soon as the administrator asked for {0.text}.");
    if (had_bad_disk(run, event.node)) return {};
    const Record& input = run[run.triggering_input(event.seq)];
    // A server that has read its state back may still fail later in the same call.
    const bool has_recovered = run.first(does(event.node, TraceKind::recovered), input.seq) != 0;
    if (input.kind == Kind::boot && !has_recovered) return failed_start(run, input, exit_message);
    if (!run.view(event.node, event.seq).is_up || !run.sees({raft::Evidence::log})) return {};
    return failed_call(run, event, exit_message);
}

}  // namespace whitewater::explain::decisions
