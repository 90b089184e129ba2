// Finds the circumstances of a server's action: its state, its input, and the replies that it had.
#include <algorithm>
#include <map>

#include "kv/explanation/builder/parts.hpp"
#include "kv/observe/fetch.hpp"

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
    const Seq found = trace.previous(server, seq, of_kind(TraceKind::recovered, kinds...));
    return found == 0 || trace.is(found, TraceKind::recovered) ? 0 : found;
}

Index snapshot_index_at(const TraceIndex& trace, NodeId server, Seq seq) {
    const Seq found =
        last_since_start(trace, server, seq, TraceKind::snapshot_taken, TraceKind::snapshot_loaded);
    return Index{found == 0 ? 0 : trace.event(found).a};
}

// Returns the arrival of the request that an acknowledgment or a vote answers; 0 if there is none.
// The answer may have waited for the disk, so its `cause` can be a sync. If `answer` is itself an
// arrival, this returns it, because a server that fails on a message may have no later event.
Seq request_before(const TraceIndex& trace, const Record& answer) {
    if (answer.kind == Kind::deliver && trace.servers().contains(answer.peer)) return answer.seq;
    const bool is_ack = trace.is(answer.seq, TraceKind::ack_sent);
    if (!is_ack && !trace.is(answer.seq, TraceKind::vote_sent)) return 0;
    return trace.previous(answer.node, answer.seq, [&](const Record& each) {
        return each.peer == answer.peer &&
               (is_ack ? is_from_leader(each) : is_arrival(each, MessageKind::request_vote));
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

std::vector<Claim> circumstances_of(TraceIndex& trace, Seq action) {
    const Record& done = trace.event(action);
    if (!trace.servers().contains(done.node) || action == 0) return {};
    const bool has_input = done.cause != 0 && done.kind != Kind::timer_fired &&
                           trace.event(done.cause).node == done.node;
    const Seq before = has_input ? done.cause : action;
    if (trace.event(before).kind == Kind::boot || !trace.server(done.node, before).is_up) return {};
    std::vector<Claim> claims = trigger_of(trace, action);
    if (const Seq request = claims.empty() ? request_before(trace, done) : 0; request != 0)
        claims.emplace_back(
            message_of(trace, trace.event(request).msg, action, MessageClaim::Use::received));
    if (const auto topic = topic_of(trace, action))
        if (auto replies = replies_to(trace, action, *topic)) claims.emplace_back(*replies);
    return claims;
}

std::vector<Claim> trigger_of(TraceIndex& trace, Seq action) {
    const Record& done = trace.event(action);
    // A timer's `cause` is the call that set it, perhaps long ago, so we don't name that as the
    // trigger.
    if (done.kind == Kind::timer_fired) return {};
    const Record& message = trace.event(done.cause == 0 ? action : done.cause);
    const bool is_from_server = message.kind == Kind::deliver && message.node == done.node &&
                                trace.servers().contains(message.peer);
    if (done.cause == 0 || !is_from_server || message.msg == 0) return {};
    TriggerClaim claim{action,
                       message.seq,
                       done.node,
                       message.peer,
                       static_cast<MessageKind>(message.label),
                       Term{message.term},
                       message.time - trace.event(message.msg).time,
                       0,
                       0};
    for (Seq seq = message.seq - 1; seq > message.msg; --seq) {
        const Record& each = trace.event(seq);
        if (each.kind != Kind::deliver || each.node != message.node) continue;
        if (each.msg == message.msg) claim.first_arrival = seq;
        const bool is_later =
            each.peer == message.peer && each.label == message.label && each.msg > message.msg;
        if (is_later && claim.overtaken_by == 0) claim.overtaken_by = seq;
    }
    return {claim, message_of(trace, message.msg, action, MessageClaim::Use::trigger)};
}

KnowledgeClaim knowledge_of(TraceIndex& trace, Seq action, Seq at) {
    const NodeId server = trace.event(action).node;
    const ServerView& view = trace.server(server, at);
    KnowledgeClaim known{action, at, server, view.role, view.term, view.vote, {}, {}, {}, {}, {}};
    // Each entry has an event, so the log can't be longer than the event number `at`. That bounds
    // the loop for a damaged trace.
    for (Index index = std::min(view.last, Index{at}); index > Index{}; index = previous(index)) {
        const Term term = view.term_at(index);
        if (known.log.empty() || known.log.back().last.term != term) {
            if (known.log.size() == KnowledgeClaim::max_runs) break;
            known.log.push_back({index, {term, index}});
        }
        known.log.back().first = index;
    }
    std::reverse(known.log.begin(), known.log.end());
    known.snapshot = snapshot_index_at(trace, server, at);
    known.durable = view.durable;
    known.committed = view.committed;
    const Seq configured = last_since_start(trace, server, at, TraceKind::configured);
    if (configured != 0) known.members = describe(trace.members(configured));
    return known;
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

std::optional<RepliesClaim> replies_to(TraceIndex& trace, Seq seq, RepliesClaim::Topic topic) {
    const Record& event = trace.event(seq);
    const ServerView& view = trace.server(event.node, seq);
    if (view.role != raft::Role::leader || trace.servers().size() < 2) return std::nullopt;
    RepliesClaim made{seq, topic, event.node, view.term, {}, trace.servers(), std::nullopt};
    std::map<NodeId, RepliesClaim::Reply> replies;
    for (Seq at = 1; at < seq; ++at) {
        const Record& each = trace.event(at);
        if (each.node != event.node) continue;
        if (is_arrival(each, MessageKind::request) && each.op == event.op)
            made.read_age = event.time - each.time;
        if (!is_arrival(each, MessageKind::append_entries_reply)) continue;
        const auto outcome = trace.details(each.msg).find(TraceDetail::outcome);
        const auto fetched = last_term_of_fetch(each, trace.details(each.msg));
        if (!outcome && !fetched) return std::nullopt;
        const bool is_accepted =
            fetched ? view.term_at(Index{each.a}) == Term{*fetched}
                    : outcome == static_cast<std::uint64_t>(MessageOutcome::accepted);
        if (!is_accepted || Term{each.term} != made.term) continue;
        RepliesClaim::Reply& reply = replies[each.peer];
        reply = {
            each.peer, std::max(reply.acknowledged, Index{each.a}), event.time - each.time, {}};
        if (const Seq request = request_of_reply(trace, each); request != 0)
            reply.asked = event.time - trace.event(request).time;
    }
    made.silent.erase(event.node);
    for (const auto& each : replies) {
        made.replies.push_back(each.second);
        made.silent.erase(each.first);
    }
    return made;
}

std::vector<VoteClaim> votes_for(TraceIndex& trace, Seq election) {
    const Record& won = trace.event(election);
    std::vector<VoteClaim> votes;
    for (const NodeId voter : trace.servers() - NodeSet::of(won.node)) {
        const auto is_of_election = [&](const Record& each) {
            return each.peer == won.node && each.term == won.term;
        };
        const Seq vote = trace.next(voter, 0, [&](const Record& each) {
            return is_of_election(each) && (trace.is(each.seq, TraceKind::voted) ||
                                            trace.is(each.seq, TraceKind::vote_sent));
        });
        const Seq request = trace.previous(voter, vote, [&](const Record& each) {
            return is_of_election(each) && is_arrival(each, MessageKind::request_vote);
        });
        if (request == 0 || vote > election) continue;
        const EntryId offered = last_entry(trace, won.node, trace.event(request).msg);
        votes.push_back({vote, request, voter, won.node, Term{won.term},
                         last_entry(trace, voter, request), offered,
                         snapshot_index_at(trace, voter, request), 0, nobody, Duration{}});
    }
    return votes;
}

void add_last_contact(const TraceIndex& trace, VoteClaim& vote) {
    vote.heard = trace.previous(vote.voter, vote.request, [&](const Record& each) {
        return is_from_leader(each) && each.peer != vote.candidate;
    });
    if (vote.heard == 0) return;
    vote.heard_from = trace.event(vote.heard).peer;
    vote.since_heard = trace.event(vote.request).time - trace.event(vote.heard).time;
}

}  // namespace whitewater::kv
