// Finds the circumstances of a server's action: its state, its input, and the replies that it had.
#include <algorithm>
#include <map>

#include "kv/cluster/observers/trace_words.hpp"
#include "scenarios/explain/builder/builder.hpp"

namespace whitewater::kv {

namespace {

bool is_arrival(const Record& event, MessageKind kind) {
    return event.kind == Kind::deliver && event.label == static_cast<std::uint8_t>(kind);
}

bool is_from_leader(const Record& event) {
    return is_arrival(event, MessageKind::append_entries) ||
           is_arrival(event, MessageKind::install_snapshot);
}

// Returns the server's last event of one of these kinds since it started; 0 if there is none.
template <class... Kinds>
Seq last_since_start(const TraceIndex& trace, NodeId server, Seq seq, Kinds... kinds) {
    const Seq last = trace.previous(server, seq, of_kind(TraceKind::recovered, kinds...));
    return last == 0 || trace.is(last, TraceKind::recovered) ? 0 : last;
}

Index snapshot_index_at(const TraceIndex& trace, NodeId server, Seq seq) {
    const Seq snapshot =
        last_since_start(trace, server, seq, TraceKind::snapshot_taken, TraceKind::snapshot_loaded);
    return Index{snapshot == 0 ? 0 : trace.event(snapshot).a};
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

// Returns the sending of the message that the reply answers; 0 if it is unknown.
Seq request_of_reply(const TraceIndex& trace, const Record& arrival) {
    const Seq cause = trace.event(arrival.msg).cause;
    return cause != 0 && is_from_leader(trace.event(cause)) ? trace.event(cause).msg : 0;
}

std::optional<RepliesClaim::Topic> topic_of(const TraceIndex& trace, Seq action) {
    using enum TraceKind;
    for (const TraceKind kind : {committed, match_advanced, applied, configured})
        if (trace.is(action, kind)) return RepliesClaim::Topic::entries;
    if (trace.is(action, leased)) return RepliesClaim::Topic::time;
    return std::nullopt;
}

}  // namespace

Seq step_before(const TraceIndex& trace, Seq seq) {
    while (seq > 0 && !trace.is(seq, TraceKind::step)) --seq;
    return seq;
}

EntryId last_entry(TraceIndex& trace, NodeId server, Seq seq) {
    const ServerView& view = trace.server(server, seq);
    return {view.term_at(view.last), view.last};
}

// Returns claims (checkable facts) that show why a server took the action: the message that it was
// handling and, for a leader, the replies that it had. Returns none if the server was starting or
// down, because it then decided nothing on an input.
std::vector<Claim> circumstances_of(TraceIndex& trace, Seq action) {
    const Record& event = trace.event(action);
    if (!trace.servers().contains(event.node) || action == 0) return {};
    // A timer's `cause` is the call that set the timer, so a timer counts as its own input.
    const bool has_input = event.cause != 0 && event.kind != Kind::timer_fired &&
                           trace.event(event.cause).node == event.node;
    const Seq input = has_input ? event.cause : action;
    if (trace.event(input).kind == Kind::boot || !trace.server(event.node, input).is_up) return {};
    std::vector<Claim> claims = trigger_of(trace, action);
    // An acknowledgment or a vote that waited for the disk has no message as its trigger. Cite the
    // request that it answers instead.
    const Seq request = claims.empty() ? request_before(trace, event) : 0;
    if (request != 0)
        claims.emplace_back(
            message_of(trace, trace.event(request).msg, action, MessageClaim::Use::received));
    if (const auto topic = topic_of(trace, action))
        if (auto replies = replies_to(trace, action, *topic)) claims.emplace_back(*replies);
    return claims;
}

// Returns claims (checkable facts) about the message from another server that caused the action, or
// none if there was no such message. They also say whether it was a duplicate, or was overtaken by
// a later one, because many bugs need such a message.
std::vector<Claim> trigger_of(TraceIndex& trace, Seq action) {
    const Record& event = trace.event(action);
    // A timer's `cause` is the call that set it, perhaps long ago, so we don't name that as the
    // trigger.
    if (event.kind == Kind::timer_fired) return {};
    const Record& message = trace.event(event.cause == 0 ? action : event.cause);
    const bool is_from_server = message.kind == Kind::deliver && message.node == event.node &&
                                trace.servers().contains(message.peer);
    if (event.cause == 0 || !is_from_server || message.msg == 0) return {};
    TriggerClaim claim{action,
                       message.seq,
                       event.node,
                       message.peer,
                       static_cast<MessageKind>(message.label),
                       Term{message.term},
                       message.time - trace.event(message.msg).time};
    // Look at what else arrived while the message was in flight. `msg` is a message's `send` event,
    // which its copies share. Going backward finds the earliest copy and the latest overtaker.
    for (Seq seq = message.seq - 1; seq > message.msg; --seq) {
        const Record& earlier = trace.event(seq);
        if (earlier.kind != Kind::deliver || earlier.node != message.node) continue;
        if (earlier.msg == message.msg) claim.first_arrival = seq;
        const bool was_sent_later = earlier.peer == message.peer &&
                                    earlier.label == message.label && earlier.msg > message.msg;
        if (was_sent_later && claim.overtaken_by == 0) claim.overtaken_by = seq;
    }
    return {claim, message_of(trace, message.msg, action, MessageClaim::Use::trigger)};
}

// Returns a claim (a checkable fact) about the state that the server of `action` had after the
// event `moment`. Its log is summed up as one range of entries for each of its last few terms.
KnowledgeClaim knowledge_of(TraceIndex& trace, Seq action, Seq moment) {
    const NodeId server = trace.event(action).node;
    const ServerView& view = trace.server(server, moment);
    KnowledgeClaim state{action, moment, server, view.role, view.term, view.vote,
                         {},     {},     {},     {},        {}};
    // Each entry has an event, so the log can't be longer than the event number `moment`. That
    // bounds the loop for a damaged trace.
    for (Index index = std::min(view.last, Index{moment}); index > Index{};
         index = previous(index)) {
        const Term term = view.term_at(index);
        if (state.log.empty() || state.log.back().last.term != term) {
            if (state.log.size() == KnowledgeClaim::max_runs) break;
            state.log.push_back({index, {term, index}});
        }
        state.log.back().first = index;
    }
    std::reverse(state.log.begin(), state.log.end());
    state.snapshot = snapshot_index_at(trace, server, moment);
    state.durable = view.durable;
    state.committed = view.committed;
    const Seq configured = last_since_start(trace, server, moment, TraceKind::configured);
    if (configured != 0) state.members = describe(trace.members(configured));
    return state;
}

MessageClaim message_of(const TraceIndex& trace, Seq sent, Seq seq, MessageClaim::Use use) {
    const Record& record = trace.event(sent);
    const sim::Details details = trace.details(sent);
    const Seq crash = trace.next(record.node, sent, of_kind(Kind::crash));
    return {seq,
            use,
            record,
            {details.begin(), details.end()},
            std::string(trace.text(sent)),
            crash <= seq ? crash : 0};
}

// Sums up the successful AppendEntries replies that a leader had received in its term before its
// event `seq`: how far each follower had acknowledged the log, and how long ago. That shows whether
// the leader had the support for a commit or a read. Returns nullopt if the server is no leader,
// has no peers, or if its Raft doesn't say which replies succeed.
std::optional<RepliesClaim> replies_to(TraceIndex& trace, Seq seq, RepliesClaim::Topic topic) {
    const Record& action = trace.event(seq);
    const ServerView& view = trace.server(action.node, seq);
    if (view.role != raft::Role::leader || trace.servers().size() < 2) return std::nullopt;
    RepliesClaim claim{seq, topic, action.node, view.term, {}, trace.servers(), std::nullopt};
    std::map<NodeId, RepliesClaim::Reply> replies;
    for (Seq earlier = 1; earlier < seq; ++earlier) {
        const Record& arrival = trace.event(earlier);
        if (arrival.node != action.node) continue;
        // If the action serves a client's read, note how long that read had waited.
        if (is_arrival(arrival, MessageKind::request) && arrival.op == action.op)
            claim.read_age = action.time - arrival.time;
        if (!is_arrival(arrival, MessageKind::append_entries_reply)) continue;
        const auto outcome = trace.details(arrival.msg).find(TraceDetail::outcome);
        const auto fetch_term = last_term_of_fetch(arrival, trace.details(arrival.msg));
        if (!outcome && !fetch_term) return std::nullopt;
        // A fetch says neither yes nor no. It names the follower's last entry, at index `a`, and
        // acknowledges that entry only if the leader has it, too.
        const bool is_accepted =
            fetch_term ? view.term_at(Index{arrival.a}) == Term{*fetch_term}
                       : outcome == static_cast<std::uint64_t>(MessageOutcome::accepted);
        if (!is_accepted || Term{arrival.term} != claim.term) continue;
        RepliesClaim::Reply& reply = replies[arrival.peer];
        reply = {arrival.peer,
                 std::max(reply.acknowledged, Index{arrival.a}),
                 action.time - arrival.time,
                 {}};
        if (const Seq request = request_of_reply(trace, arrival); request != 0)
            reply.asked = action.time - trace.event(request).time;
    }
    claim.silent.erase(action.node);
    for (const auto& [follower, reply] : replies) {
        claim.replies.push_back(reply);
        claim.silent.erase(follower);
    }
    return claim;
}

// Returns a claim (a checkable fact) for each vote that another server gave the winner before the
// event `election`. Each has the ends of both logs, which show whether the vote was allowed.
std::vector<VoteClaim> votes_for(TraceIndex& trace, Seq election) {
    const Record& won = trace.event(election);
    std::vector<VoteClaim> votes;
    for (const NodeId voter : trace.servers() - NodeSet::of(won.node)) {
        const auto is_of_election = [&](const Record& event) {
            return event.peer == won.node && event.term == won.term;
        };
        const Seq vote = trace.next(voter, 0, [&](const Record& event) {
            return is_of_election(event) && (trace.is(event.seq, TraceKind::voted) ||
                                             trace.is(event.seq, TraceKind::vote_sent));
        });
        const Seq request = trace.previous(voter, vote, [&](const Record& event) {
            return is_of_election(event) && is_arrival(event, MessageKind::request_vote);
        });
        // For a server that never voted for the winner, `vote` is 0, and so is `request`.
        if (request == 0 || vote > election) continue;
        // Take the candidate's log from the moment at which it sent the request.
        const EntryId offered = last_entry(trace, won.node, trace.event(request).msg);
        // n2's log ends in term 2, but its request says term 17. The voter has to believe that.
        const auto stated_term =
            trace.details(trace.event(request).msg).find(TraceDetail::last_term);
        if (stated_term > offered.term.value) continue;
        // The last three fields are left for add_last_contact() to fill in.
        votes.push_back({vote, request, voter, won.node, Term{won.term},
                         last_entry(trace, voter, request), offered,
                         snapshot_index_at(trace, voter, request), 0, nobody, Duration{}});
    }
    return votes;
}

void add_last_contact(const TraceIndex& trace, VoteClaim& vote) {
    vote.heard = trace.previous(vote.voter, vote.request, [&](const Record& event) {
        return is_from_leader(event) && event.peer != vote.candidate;
    });
    if (vote.heard == 0) return;
    vote.heard_from = trace.event(vote.heard).peer;
    vote.since_heard = trace.event(vote.request).time - trace.event(vote.heard).time;
}

// Claims about the state of servers and disks at an event.

BeliefClaim ExplanationBuilder::belief(NodeId server, Seq seq) {
    const ServerView& view = trace_.server(server, seq);
    Term led;
    const auto& elections = trace_.elections();
    if (view.role == raft::Role::leader) {
        const auto own = std::find_if(elections.rbegin(), elections.rend(), [&](Seq election) {
            return election <= seq && trace_.event(election).node == server;
        });
        const bool is_later = own != elections.rend() && trace_.event(*own).term != view.term.value;
        if (is_later) led = Term{trace_.event(*own).term};
    }
    return {seq, server, view.role, view.term, led, view.last, view.committed};
}

// Returns true if the server started to write the entry to its disk after it last appended it.
bool ExplanationBuilder::is_written(NodeId server, EntryId entry, Seq seq) const {
    for (Seq earlier = seq; earlier >= 1; --earlier) {
        const Record& record = trace_.event(earlier);
        if (record.node != server || record.a < entry.index.value) continue;
        if (trace_.is(earlier, TraceKind::persisting)) return true;
        if (trace_.is(earlier, TraceKind::appended) && record.a == entry.index.value) return false;
    }
    return false;
}

CopiesClaim ExplanationBuilder::copies(EntryId entry, Seq seq) {
    CopiesClaim made{seq, entry, {}, {}, {}, trace_.members(seq)};
    for (const NodeId server : trace_.servers()) {
        if (!trace_.has_entry(server, entry, seq)) continue;
        const ServerView& view = trace_.server(server, seq);
        if (entry.index <= view.durable)
            made.on_disk.insert(server);
        else if (view.is_up)
            (is_written(server, entry, seq) ? made.unsynced : made.in_memory).insert(server);
    }
    return made;
}

// Returns why it was dangerous that the leader committed the entry, or nullopt if it was safe
// because the leader also committed an entry of its own term, or if no running server could
// overwrite it.
std::optional<OldTermCommitClaim> ExplanationBuilder::old_term_commit(EntryId entry,
                                                                      Seq committed) {
    const Record& record = trace_.event(committed);
    if (!trace_.is(committed, TraceKind::committed)) return std::nullopt;
    const ServerView& leader = trace_.server(record.node, committed);
    const Term term = leader.term;
    if (leader.role != raft::Role::leader || leader.term_at(Index{record.a}) >= term)
        return std::nullopt;
    for (const NodeId rival : trace_.servers()) {
        const EntryId last = last_entry(trace_, rival, committed);
        const bool is_ahead = trace_.server(rival, committed).is_up && last.term > entry.term;
        if (!is_ahead || trace_.has_entry(rival, entry, committed)) continue;
        NodeSet voters;
        for (const NodeId voter : trace_.servers())
            if (trace_.server(voter, committed).is_up &&
                last_entry(trace_, voter, committed) <= last)
                voters.insert(voter);
        if (trace_.members(committed).is_met_by(voters))
            return OldTermCommitClaim{committed, record.node, term, entry, rival, last};
    }
    return std::nullopt;
}

// Follows the server's writes of its term and vote. Only synced ones count.
DiskClaim ExplanationBuilder::disk_state(NodeId server, Seq seq) const {
    DiskClaim held{seq, server, {}, nobody};
    std::vector<Record> writes;
    for (Seq earlier = 1; earlier <= seq; ++earlier) {
        const Record& record = trace_.event(earlier);
        if (record.node != server) continue;
        if (record.kind == Kind::crash) writes.clear();
        if (trace_.is(earlier, TraceKind::persisting)) writes.push_back(record);
        if (trace_.is(earlier, TraceKind::recovered))
            held = {seq, server, Term{record.term}, record.peer};
        if (!trace_.is(earlier, TraceKind::persisted)) continue;
        while (!writes.empty() && writes.front().b <= record.b) {
            held.term = Term{writes.front().term};
            held.vote = writes.front().peer;
            writes.erase(writes.begin());
        }
    }
    return held;
}

}  // namespace whitewater::kv
