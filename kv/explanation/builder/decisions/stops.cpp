// Follows a panic back to its input, and from a message to its sender.
#include <algorithm>

#include "kv/explanation/builder/decisions/decisions.hpp"
#include "kv/explanation/claims/requests.hpp"
#include "sim/base/utf8.hpp"

namespace whitewater::kv::decisions {

namespace {

// Returns the server's own words, without the time and the exit code that a finding begins with.
LastWords last_words(const sim::TraceFinding& finding) {
    constexpr std::size_t longest = 160;
    std::string_view text = finding.sentence;
    text = text.substr(0, text.find('\n'));
    for (const char* start : {"at ", finding.name == "exit" ? "'" : "n"})
        if (const std::size_t colon = text.find(": ");
            text.starts_with(start) && colon != std::string_view::npos)
            text.remove_prefix(colon + 2);
    if (text.ends_with(':')) text.remove_suffix(1);
    return {std::string(utf8_prefix(text, longest))};
}

// Returns the last event of the server that stopped, or the request that it was about to get.
// Returns 0 if the trace ends earlier. After a failed start, clients may still boot.
Seq last_event(const Inquiry& run, const sim::TraceFinding& finding) {
    const bool is_named = !finding.servers.empty();
    for (Seq seq = finding.event; seq > 0 && run[seq].time == finding.at; --seq) {
        const Record& event = run[seq];
        if (is_named ? event.node == finding.servers.front() : is_node(event.node)) return seq;
        if (has_kind(event, TraceKind::requested)) return seq;
    }
    return 0;
}

// A heartbeat that names no previous entry can't be checked against the follower's log. n1 sends
// one with commit index 5 to n2, whose log ends at 3. If n2 has acknowledged 5, it is n2's problem.
Decision unfounded_commit(const Inquiry& run, const Record& arrival) {
    const std::uint64_t commit = run.detail(arrival.seq, TraceDetail::commit);
    if (arrival.a != 0 || commit <= run.index().server(arrival.node, arrival.seq).last.value)
        return {};
    const auto acks = gets(arrival.peer, append_entries_reply).with(arrival.node).saying(yes);
    const EventCount had = run.count(acks.in_term(arrival.term).reaching(commit), 0, arrival.msg);
    if (had.count != 0 || !run.sees({raft::Evidence::acks_sent})) return {};
    return Statement{arrival.msg}.add(
        "{0.node}, {1.role}, sent {0.peer} {0.message}, although {0.peer} had not acknowledged "
        "entry "
        "{2.index} in that term. {0.peer}'s log {3.log}, and it stopped on that message. If a "
        "heartbeat names no previous entry, a correct leader limits its commit index to what that "
        "follower has acknowledged.",
        {run.cite(arrival.msg), run.state(arrival.peer, arrival.msg), had,
         run.state(arrival.node, arrival.seq)});
}

const char* duty_on_append(const Inquiry& run, const Record& arrival) {
    const ServerView& view = run.index().server(arrival.node, arrival.seq);
    if (run.index().details(arrival.msg).is_empty()) return "answers it";
    const Index previous{run.detail(arrival.seq, TraceDetail::prev_index)};
    if (view.term_at(previous).value != run.detail(arrival.seq, TraceDetail::prev_term))
        return "rejects it, because it lacks the preceding entry";
    if (arrival.a <= previous.value)
        return run.detail(arrival.seq, TraceDetail::commit) > view.applied.value
                   ? "commits and applies the entries that it has, up to that commit index"
                   : "only acknowledges it, because it has nothing new to store or apply";
    const Index shared = std::min(view.last, Index{arrival.a});
    const Term own = view.term_at(shared);
    if (shared > previous && run.index().server(arrival.peer, arrival.msg).term_at(shared) != own)
        return "replaces its conflicting entries with these, and acknowledges them";
    return "stores the entries that it lacks, acknowledges them, and applies what is committed";
}

// Returns what a correct server does with the message.
const char* duty_on(const Inquiry& run, const Record& arrival) {
    const auto kind = static_cast<MessageKind>(arrival.label);
    const ServerView& view = run.index().server(arrival.node, arrival.seq);
    const bool leads = view.role == Role::leader;
    if (kind == request) {
        const Call* call = run.index().call(arrival.op);
        if (!leads || call == nullptr) return "serves it, forwards it, or refuses it";
        return static_cast<OperationKind>(run[call->invoke].label) == OperationKind::get
                   ? "makes sure that it still leads, and answers the read"
                   : "appends the write to its log, and replicates it";
    }
    if (kind > timeout_now || arrival.term == 0) return "handles it or ignores it";
    if (arrival.term < view.term.value) return "refuses or ignores a message of an earlier term";
    if (kind == append_entries) return duty_on_append(run, arrival);
    if (kind == install_snapshot)
        return arrival.a <= view.committed.value
                   ? "only acknowledges a snapshot of entries that it has committed"
                   : "installs the snapshot, continues its log from there, and acknowledges it";
    if (kind == timeout_now) return "starts an election";
    if (is_request(kind)) return "grants or refuses the vote";
    if (kind == pre_vote_reply)
        return "counts the answer, and asks for votes once it has a majority";
    if (kind == request_vote_reply)
        return "counts the answer and, with a majority, leads and sends appends to the others";
    if (!leads || arrival.term > view.term.value) return "takes only the term from such a reply";
    return is_refusal(run.index().details(arrival.msg))
               ? "sends earlier entries or its snapshot"
               : "notes the follower's progress, sends what it lacks, and applies what a majority "
                 "has";
}

// Returns the administrator's last request for a transfer or for other members; 0 if there is none.
Seq last_request(const Inquiry& run, Seq until) {
    return run.index().previous(nobody, until, [](const Record& each) {
        return has_kind(each, TraceKind::requested) &&
               static_cast<RequestKind>(each.label) < RequestKind::snapshot;
    });
}

// Returns the first change of members that the server has appended, but not applied; 0 if none.
Seq pending_change(const Inquiry& run, const Record& event) {
    if (last_request(run, event.seq) == 0) return 0;
    const ServerView& view = run.index().server(event.node, event.seq);
    const auto changes =
        does(event.node, TraceKind::appended).labeled(raft::EntryKind::configuration);
    const Seq change = run.first(changes.reaching(view.applied.value + 1),
                                 run.last(does(event.node, TraceKind::recovered)));
    return view.term_at(Index{run[change].a}).value == run[change].term ? change : 0;
}

// Adds the rare events that have shaped the server's state, because a panic often goes back to one.
void add_background(const Inquiry& run, const Record& event, Statement& said) {
    const Seq start = run.last(does(event.node, TraceKind::recovered));
    if (const Seq crash = run.last({Kind::crash, event.node}, start); crash != 0)
        said.add(" At {0.time}, it had restarted with term {0.term} on its disk.",
                 {run.cite(start), run.cite(crash)});
    if (const Seq loaded = run.last(does(event.node, TraceKind::snapshot_loaded)); loaded > start)
        said.add(" At {0.time}, it had loaded a snapshot up to entry {0.index}.",
                 {run.cite(loaded)});
    const Seq asked = last_request(run, event.seq);
    if (asked == 0) return;
    if (const Seq used = run.last(does(event.node, TraceKind::configured)); used > start)
        said.add(" Its members were {0.text}.", {run.cite(used)});
    said.add(" The administrator had asked for {0.text}.", {run.cite(asked)});
}

Statement failed_start(const Inquiry& run, const Record& boot, const LastWords& words) {
    Statement said{boot.seq};
    const Seq crash = run.last({Kind::crash, boot.node}, boot.seq);
    if (crash == 0) {
        said.add("{0.node} stopped during its first start, with {1.words}.",
                 {run.cite(boot.seq), words, run.count({Kind::crash, boot.node}, 0, boot.seq)});
        if (const Seq members = run.last(does(nobody, TraceKind::members), boot.seq); members != 0)
            said.add(" The members were {0.text}.", {run.cite(members)});
        return said.add(
            " A correct server starts with a new disk and the members that it is given.");
    }
    said.add(
        "{0.node} stopped while it restarted from its disk, with {1.words}. Before its crash, "
        "its log {2.log}.",
        {run.cite(boot.seq), words, run.state(boot.node, crash - 1)});
    if (const Seq taken = run.last(does(boot.node, TraceKind::snapshot_taken), crash); taken != 0)
        said.add(" It had taken a snapshot up to entry {0.index}.", {run.cite(taken)});
    return said.add(
        " A correct server saves only what it can read back, and resumes from it (§3.8).");
}

Decision failed_call(const Inquiry& run, const Record& event, const LastWords& words) {
    const Seq change = pending_change(run, event);
    const bool is_input = of_kind(Kind::deliver, Kind::timer_fired, Kind::sync_done)(event);
    // The administrator's calls have no events. If the trace ends with something that n2 has done,
    // the leader n1 may have failed in the next call.
    const bool leads = run.index().server(event.node, event.seq).role == Role::leader;
    const bool is_named = !run.index().finding()->servers.empty();
    if (!is_input && !leads && !is_named && run.last(does(nobody, TraceKind::requested)) != 0)
        return {};
    const Ground state = run.state(event.node, event.seq);
    Statement said = event.kind == Kind::sync_done ? run.occasion_of(event.seq) : Statement{};
    said.seq = event.seq;
    if (event.kind == Kind::deliver)
        said = run.on_arrival(event.seq).add(" It failed on that message");
    else if (run[event.cause].kind == Kind::deliver && !is_input)
        said = run.on_arrival(event.cause).add(" Right after that, it failed");
    else
        said.add("{0.node} failed", {run.cite(event.seq)});
    if (event.kind == Kind::sync_done) said.add(" when a write reached its disk,");
    said.add(" with {0.words}. Its log {1.log}.", {words, state});
    add_background(run, event, said);
    // A timer only gives the time: in that call, a Raft with threads may be doing anything.
    if (!of_kind(Kind::deliver, Kind::sync_done)(event)) return said;
    said.add(" A correct server ")
        .add(event.kind == Kind::deliver
                 ? duty_on(run, event)
                 : "goes on with what waited for the write, and applies each committed entry once")
        .add(".");
    if (change != 0)
        said.add(" It applies entry {0.index}, a change of members, once that is committed.",
                 {run.cite(change)});
    return said;
}

// A server that has lost data or can't write is right to stop.
bool had_bad_disk(const Inquiry& run, NodeId server) {
    const EventPattern faults{Kind::fault_on};
    for (Seq seq = run.first(faults, 0); seq != 0; seq = run.first(faults, seq))
        if (run.index().begins<Wipe, DiskRestore, DiskRots, DiskFails, DiskFull>(seq) &&
            run.index().details(seq).nodes(sim::DetailKey::nodes).contains(server))
            return true;
    return false;
}

}  // namespace

Decision decision_behind_stop(const Inquiry& run) {
    const sim::TraceFinding& finding = *run.index().finding();
    const std::string& name = finding.name;
    if (name != "exit" && name != "failure" && name != "exception" &&
        finding.id != "adapter.receiver")
        return {};
    const Record& event = run[finding.event > run.end() ? 0 : last_event(run, finding)];
    if (event.seq == 0) return {};
    if (event.kind == Kind::deliver && run.sees({raft::Evidence::log}))
        if (Decision senders = unfounded_commit(run, event)) return senders;
    const LastWords words = last_words(finding);
    if (has_kind(event, TraceKind::requested))
        return Statement{event.seq}.add(
            "The administrator asked for {0.text}, and the Raft failed at once with "
            "{1.words}. A correct server carries out such a request or refuses it.",
            {run.cite(event.seq), words});
    if (had_bad_disk(run, event.node)) return {};
    const Record& input = run[run.input_behind(event.seq)];
    if (input.kind == Kind::boot) return failed_start(run, input, words);
    if (!run.index().server(event.node, event.seq).is_up || !run.sees({raft::Evidence::log}))
        return {};
    return failed_call(run, event, words);
}

}  // namespace whitewater::kv::decisions
