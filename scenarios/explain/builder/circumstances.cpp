// Tells the circumstances of a server's action: its input, its replies, and who held an entry.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <functional>
#include <map>
#include <utility>

#include "scenarios/explain/builder/builder.hpp"

namespace whitewater::explain {

namespace {

bool is_arrival(const Record& event, MessageKind kind) {
    return event.kind == Kind::deliver && event.label == std::to_underlying(kind);
}

// Returns the arrival of the request that an acknowledgment or a vote answers; 0 if there is none.
// The answer may have waited for the disk, so its `cause` can be a sync. If `answer` is itself an
// arrival, this returns it, because a server that fails on a message may have no later event.
Seq request_before(const TraceIndex& trace, const Record& answer) {
    if (answer.kind == Kind::deliver && trace.servers().contains(answer.peer)) return answer.seq;
    const bool is_ack = trace.is(answer.seq, TraceKind::ack_sent);
    if (!is_ack && !trace.is(answer.seq, TraceKind::vote_sent)) return 0;
    return trace.previous(answer.node, answer.seq, [&](const Record& event) {
        return event.peer == answer.peer &&
               (is_ack ? is_from_leader(event) : is_arrival(event, MessageKind::request_vote));
    });
}

// The successful AppendEntries replies that a leader had received in its term.
struct Replies {
    struct FromPeer {
        std::uint64_t highest = 0;  // index that the peer acknowledged
        Seq last = 0;               // arrival
    };

    std::map<NodeId, FromPeer> peers;
    NodeSet silent;
    Term term;
    Statement statement;  // without words, but with the facts
};

std::optional<Replies> replies_before(TraceIndex& trace, Seq seq) {
    const NodeId leader = trace.event(seq).node;
    const ServerView& view = trace.server(leader, seq);
    if (view.role != raft::Role::leader || trace.servers().size() < 2) return std::nullopt;
    Replies replies{{}, trace.servers() - NodeSet::of(leader), view.term, {}};
    for (const Record& arrival : trace.events_of(leader, 0, seq)) {
        if (!is_arrival(arrival, MessageKind::append_entries_reply)) continue;
        const auto outcome = trace.details(arrival.msg).find(TraceDetail::outcome);
        const auto fetch_term = kv::last_term_of_fetch(arrival, trace.details(arrival.msg));
        if (!outcome && !fetch_term) return std::nullopt;
        // A fetch says neither yes nor no. It names the follower's last entry, at index `a`, and
        // acknowledges that entry only if the leader has it, too.
        const bool is_accepted =
            fetch_term ? view.term_at(Index{arrival.a}) == Term{*fetch_term}
                       : outcome == static_cast<std::uint64_t>(kv::MessageOutcome::accepted);
        if (!is_accepted || Term{arrival.term} != view.term) continue;
        Replies::FromPeer& reply = replies.peers[arrival.peer];
        reply = {std::max(reply.highest, arrival.a), arrival.seq};
        replies.silent.erase(arrival.peer);
    }
    replies.statement = trace.about(seq, Topic::circumstance).cite(trace.state(leader, seq));
    const EventPattern any =
        gets(leader, MessageKind::append_entries_reply).in_term(view.term.value);
    const EventPattern accepted = any.with_answer(EventPattern::Answer::yes);
    for (const auto& [peer, reply] : replies.peers)
        replies.statement.cite(some(any.with(peer).index_at_least(reply.highest), 0, seq - 1))
            .cite(none(accepted.with(peer).index_at_least(reply.highest + 1), 0, seq - 1));
    for (const NodeId peer : replies.silent)
        replies.statement.cite(none(accepted.with(peer), 0, seq - 1));
    return replies;
}

// Returns true if the server started to write the entry to its disk after it last appended it.
bool is_written(const TraceIndex& trace, NodeId server, EntryId entry, Seq seq) {
    const Seq last = trace.previous(server, seq, [&](const Record& event) {
        return has_kind(event, TraceKind::persisting)
                   ? event.a >= entry.index.value
                   : has_kind(event, TraceKind::appended) && event.a == entry.index.value;
    });
    return trace.is(last, TraceKind::persisting);
}

// Returns true if the running servers whose logs end no later than `last` are a majority.
bool could_win(TraceIndex& trace, EntryId last, Seq seq) {
    const auto would_vote = [&](NodeId voter) {
        return trace.server(voter, seq).is_up && trace.server(voter, seq).last_entry() <= last;
    };
    return trace.members(seq).is_met_by(trace.servers().where(would_vote));
}

}  // namespace

Index snapshot_index_at(const TraceIndex& trace, NodeId server, Seq seq) {
    using enum TraceKind;
    const Seq last =
        trace.previous(server, seq, of_kind(recovered, snapshot_taken, snapshot_loaded));
    return Index{trace.is(last, recovered) ? 0 : trace.event(last).a};
}

bool is_from_leader(const Record& event) {
    return is_arrival(event, MessageKind::append_entries) ||
           is_arrival(event, MessageKind::install_snapshot);
}

// A server that was starting or down decided nothing on an input.
std::vector<Statement> circumstances_of(TraceIndex& trace, Seq action) {
    const Record& event = trace.event(action);
    if (!trace.servers().contains(event.node) || action == 0) return {};
    // A timer's `cause` is the call that set the timer, so a timer counts as its own input.
    const bool has_input = event.cause != 0 && event.kind != Kind::timer_fired &&
                           trace.event(event.cause).node == event.node;
    const Seq input = has_input ? event.cause : action;
    if (trace.event(input).kind == Kind::boot || !trace.server(event.node, input).is_up) return {};
    std::vector<Statement> told = trigger_of(trace, action);
    // An acknowledgment or a vote that waited for the disk has no message as its trigger. Cite the
    // request that it answers instead.
    if (const Seq request = told.empty() ? request_before(trace, event) : 0; request != 0)
        told.push_back(last_message(trace, request, action));
    using enum TraceKind;
    std::optional<Statement> replies;
    if (of_kind(committed, match_advanced, applied, configured)(event))
        replies = acknowledgments_at(trace, action);
    if (has_kind(event, leased)) replies = confirmations_at(trace, action);
    if (replies) told.push_back(*replies);
    return told;
}

// Followers with the same index are named together, the highest index first.
std::optional<Statement> acknowledgments_at(TraceIndex& trace, Seq seq) {
    std::optional<Replies> replies = replies_before(trace, seq);
    if (!replies) return std::nullopt;
    const std::string leader = name_of(trace.event(seq).node);
    if (replies->peers.empty())
        return replies->statement.say(fmt::format(
            "{} had received no acknowledgment of an append in term {}.", leader, replies->term));
    std::map<std::uint64_t, NodeSet, std::greater<>> peers_by_index;
    for (const auto& [peer, reply] : replies->peers) peers_by_index[reply.highest].insert(peer);
    std::vector<std::string> parts;
    parts.reserve(peers_by_index.size() + 1);
    for (const auto& [index, peers] : peers_by_index)
        parts.push_back(index == 0 ? "of no entry from " + list_of(peers)
                                   : fmt::format("up to entry {} from {}", index, list_of(peers)));
    if (!replies->silent.is_empty()) parts.push_back("none from " + list_of(replies->silent));
    return replies->statement.say(
        fmt::format("For its appends in term {}, {} had received acknowledgments {}.",
                    replies->term, leader, fmt::join(parts, "; ")));
}

// From these times, a reader can judge the leader's lease.
std::optional<Statement> confirmations_at(TraceIndex& trace, Seq seq) {
    std::optional<Replies> replies = replies_before(trace, seq);
    if (!replies) return std::nullopt;
    const Record& action = trace.event(seq);
    std::vector<std::string> sentences;
    for (const auto& [peer, reply] : replies->peers) {
        const Record& arrival = trace.event(reply.last);
        std::string& text =
            sentences.emplace_back(fmt::format("{}'s last acknowledgment had arrived {}",
                                               name_of(peer), earlier(action.time - arrival.time)));
        const Record& request = trace.event(trace.event(arrival.msg).cause);
        if (is_from_leader(request) && request.msg != 0)
            text +=
                fmt::format(", and answered what {} had sent {} before that", name_of(action.node),
                            span_text(arrival.time - trace.event(request.msg).time));
    }
    if (!replies->silent.is_empty())
        sentences.push_back(
            fmt::format("{} had received no acknowledgment of an append from {} in term {}",
                        name_of(action.node), list_of(replies->silent), replies->term));
    return replies->statement.say(fmt::format("{}.", fmt::join(sentences, ". ")));
}

Term term_it_led(TraceIndex& trace, Seq seq) {
    const NodeId server = trace.event(seq).node;
    const ServerView& view = trace.server(server, seq);
    const Seq won = trace.previous(server, seq, wins_election);
    const Term led{trace.event(won).term};
    return view.role == raft::Role::leader && led != view.term ? led : Term{};
}

Statement belief_at(TraceIndex& trace, Seq seq) {
    const CitedState state = trace.state(trace.event(seq).node, seq);
    Statement belief = trace.about(seq, Topic::circumstance).cite(state);
    const std::string server = name_of(state.node);
    if (const Term led = term_it_led(trace, seq); led != Term{})
        return belief.cite(some(wins(state.node, led), 0, seq))
            .say(fmt::format(
                "{} was stepping down as leader of term {}, because it had learned of term {}.",
                server, led, state.term));
    if (state.role == raft::Role::leader)
        return belief.say(
            fmt::format("{} believed it was the leader of term {}.", server, state.term));
    return belief.say(fmt::format("{} was a {} in term {}.", server,
                                  kv::spaced(raft::name_of(state.role)), state.term));
}

Statement copies_of(TraceIndex& trace, EntryId entry, Seq seq) {
    Statement copies = trace.about(seq, Topic::action);
    copies.entries = {entry};
    NodeSet on_disk;
    NodeSet unsynced;
    NodeSet in_memory;
    for (const NodeId server : trace.servers()) {
        Presence presence = Presence::not_durable;
        if (!trace.has_entry(server, entry, seq)) {
            presence = Presence::absent;
        } else if (entry.index <= trace.server(server, seq).durable) {
            presence = Presence::durable;
            on_disk.insert(server);
        } else if (trace.server(server, seq).is_up) {
            (is_written(trace, server, entry, seq) ? unsynced : in_memory).insert(server);
        }
        copies.cite(EntryCopy{server, entry, seq, presence});
    }
    const raft::Configuration members = trace.members(seq);
    const char* on = members.is_met_by(on_disk) || on_disk.is_empty() ? "on" : "only on";
    copies.say(fmt::format("Entry {} (term {}) was durable {} {} {}.", entry.index.value,
                           entry.term, on, on_disk.is_empty() ? "no server" : list_of(on_disk),
                           kv::share_of(on_disk, members)));
    if (!unsynced.is_empty())
        copies.say(fmt::format(" {} had written it but not synced it.", list_of(unsynced)));
    if (!in_memory.is_empty())
        copies.say(fmt::format(" {} had it only in memory.", list_of(in_memory)));
    return copies;
}

// Such a leader can't know which other entries of earlier terms are committed.
std::optional<Statement> no_commit_in_term(TraceIndex& trace, Seq seq) {
    const CitedState state = trace.state(trace.event(seq).node, seq);
    const EntryId known = trace.server(state.node, seq).entry_at(state.committed);
    if (state.role != raft::Role::leader || known.term == Term{} || known.term >= state.term)
        return std::nullopt;
    Statement early = trace.about(seq, Topic::detail);
    early.entries = {known};
    early.add(
        "{0.node} had not committed an entry of its own term {0.term} yet. The last committed "
        "entry that it knew of was {1.entry}, so it could not know what else earlier leaders had "
        "committed.",
        {state, EntryCopy{state.node, known, seq, Presence::in_log}});
    early.as_mistake(fmt::format(
        "{} {} before it had committed an entry of its own term {}, so it could not know what "
        "earlier leaders had committed.",
        name_of(state.node),
        trace.is(seq, TraceKind::configured) ? "changed the members" : "answered a read",
        state.term));
    return early;
}

// The commit is safe if the leader also committed an entry of its own term.
std::optional<Statement> old_term_commit(TraceIndex& trace, EntryId entry, Seq committed) {
    if (!trace.is(committed, TraceKind::committed)) return std::nullopt;
    const Record& event = trace.event(committed);
    const CitedState leader = trace.state(event.node, committed);
    if (leader.role != raft::Role::leader ||
        trace.server(event.node, committed).term_at(Index{event.a}) >= leader.term)
        return std::nullopt;
    for (const NodeId rival : trace.servers()) {
        const EntryId last = trace.server(rival, committed).last_entry();
        const bool is_ahead = trace.server(rival, committed).is_up && last.term > entry.term;
        if (!is_ahead || trace.has_entry(rival, entry, committed) ||
            !could_win(trace, last, committed))
            continue;
        const EventPattern commits = does(event.node, TraceKind::committed);
        Statement unsafe =
            trace.about(committed, Topic::detail, commits.index_at_least(entry.index.value));
        unsafe.entries = {entry, last};
        return unsafe.add("{0.node} was leader of term {0.term}, ", {leader})
            .say(fmt::format("but this entry is from term {}. ", entry.term))
            .add(
                "Voters prefer the log whose last entry has the later term, and {0.node}'s log "
                "ended with {0.entry}. So {1.node} could still win an election and overwrite "
                "{1.entry}.",
                {EntryCopy{rival, last, committed, Presence::in_log},
                 EntryCopy{rival, entry, committed, Presence::absent}})
            .cite(EntryCopy{event.node, entry, committed, Presence::in_log})
            .as_mistake_from(
                "{1.node}, the leader of term {1.term}, committed {3.entry}, although {3.node} "
                "could still win an election and overwrite it.");
    }
    return std::nullopt;
}

}  // namespace whitewater::explain
