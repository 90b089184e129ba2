// Sums up the requests that each server kept sending at the end of a run, and the answers to them.
#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "scenarios/explain/builder/builder.hpp"
#include "scenarios/explain/claims/messages.hpp"

namespace whitewater::kv {

namespace {

using Answer = WaitClaim::Answer;

constexpr std::size_t max_waiting = 7;

// Returns the event in the middle of the scenario's last step. Before it, the cluster may still be
// catching up.
Seq middle_of_last_step(const TraceIndex& trace) {
    Seq seq = std::max<Seq>(step_before(trace, trace.last()), 1);
    const Time begin = trace.event(seq).time;
    const Time middle = begin + (trace.event(trace.last()).time - begin) / 2;
    while (seq < trace.last() && trace.event(seq + 1).time < middle) ++seq;
    return seq;
}

// Follows the requests of one sender.
class Requests {
  public:
    Requests(const TraceIndex& trace, NodeId sender) : trace_(trace), sender_(sender) {}

    // Counts the event if it sends one of the sender's requests, or notes what it shows about one:
    // that it arrived, or was lost, ignored, or answered. REQUIRES: it gets the events in order.
    void follow(const Record& event) {
        const auto kind = static_cast<MessageKind>(event.label);
        if (event.kind == Kind::send && event.node == sender_ && is_request(kind)) {
            Answer& answer = answers_[{kind, event.peer}];
            answer.peer = event.peer;
            ++answer.sent;
        }
        // Once one request has reached a peer, we no longer blame the network for its silence. A
        // network that loses 4% doesn't explain why none of 200 requests was answered.
        if (event.kind == Kind::deliver && event.peer == sender_ &&
            answers_.contains({kind, event.node}) && reached_.insert({kind, event.node}).second)
            note(kind, event.node, Answer::Fate::silent, 0);
        if (event.kind == Kind::drop && event.node == sender_ &&
            !reached_.contains({kind, event.peer}))
            note(kind, event.peer, Answer::Fate::lost, /*reason=*/event.b);
        if (event.kind == Kind::deliver && event.node == sender_) follow_reply(event);
        // The label of an `ignored` event is the reason. Its cause is the arrival, which has the
        // message's kind.
        if (trace_.is(event.seq, TraceKind::ignored) && event.peer == sender_ && event.cause != 0)
            note(static_cast<MessageKind>(trace_.event(event.cause).label), event.node,
                 Answer::Fate::ignored, event.label);
    }

    std::vector<WaitClaim::Requests> all() const {
        std::vector<WaitClaim::Requests> by_kind;
        for (const auto& [kind_and_peer, answer] : answers_) {
            const MessageKind kind = kind_and_peer.first;
            if (by_kind.empty() || by_kind.back().kind != kind) by_kind.push_back({kind, {}});
            by_kind.back().answers.push_back(answer);
        }
        return by_kind;
    }

  private:
    void follow_reply(const Record& arrival) {
        const auto request = request_of(static_cast<MessageKind>(arrival.label));
        if (!request) return;
        const sim::Details details = trace_.details(arrival.msg);
        const std::uint64_t reason = details.find(TraceDetail::reason).value_or(0);
        note(*request, arrival.peer, outcome_of_reply(details), reason);
        if (answers_snapshot(arrival, [&](Seq seq) { return trace_.event(seq); }))
            note(MessageKind::install_snapshot, arrival.peer, outcome_of_reply(details), reason);
    }

    // Records the latest outcome of the requests to `peer`. After a reply, only another reply
    // replaces it, because a refusal explains more than a later loss.
    void note(MessageKind kind, NodeId peer, Answer::Fate fate, std::uint64_t reason) {
        const auto known = answers_.find({kind, peer});
        if (known == answers_.end()) return;
        if (known->second.fate >= Answer::Fate::refused && fate < Answer::Fate::refused) return;
        known->second.fate = fate;
        known->second.reason = static_cast<std::uint8_t>(reason);
    }

    const TraceIndex& trace_;
    NodeId sender_;
    std::map<std::pair<MessageKind, NodeId>, Answer> answers_;
    std::set<std::pair<MessageKind, NodeId>> reached_;
};

WaitClaim wait_of(TraceIndex& trace, NodeId node, Seq since) {
    Requests requests(trace, node);
    for (Seq seq = since + 1; seq <= trace.last(); ++seq) requests.follow(trace.event(seq));
    const raft::Term first_term = trace.server(node, since).term;
    return {trace.previous(node, trace.last(), [](const Record&) { return true; }),
            since,
            trace.event(trace.last()).time - trace.event(since).time,
            node,
            first_term,
            trace.server(node, trace.last()).term,
            requests.all()};
}

// Returns the last message of this kind between the two; 0 if there is none.
Seq last_message(const TraceIndex& trace, NodeId from, NodeId to, MessageKind kind) {
    return trace.previous(from, trace.last(), [&](const Record& event) {
        return event.kind == Kind::send && event.peer == to &&
               event.label == static_cast<std::uint8_t>(kind);
    });
}

// Adds the leader's last round trip with the first follower that answers but doesn't catch up. If
// the leader's match index is beyond that follower's log, also adds the event that set it.
void add_stuck_follower(TraceIndex& trace, const WaitClaim& wait, Steps& steps) {
    const raft::Index leader_last = trace.server(wait.node, trace.last()).last;
    for (const WaitClaim::Requests& requests : wait.requests) {
        for (const Answer& answer : requests.answers) {
            const raft::Index follower_last = trace.server(answer.peer, trace.last()).last;
            // The outcomes after `refused` are `granted` and `answered`. So a stuck follower has
            // replied, and both messages below exist.
            const bool is_stuck =
                answer.fate == Answer::Fate::refused ||
                (answer.fate > Answer::Fate::refused && follower_last < leader_last);
            if (!is_replication(requests.kind) || !is_stuck) continue;
            std::vector<Claim> claims{wait};
            for (const Seq sent :
                 {last_message(trace, wait.node, answer.peer, requests.kind),
                  last_message(trace, answer.peer, wait.node, reply_to(requests.kind))})
                claims.emplace_back(message_of(trace, sent, wait.seq, MessageClaim::Use::sent));
            steps.add(Step::Importance::essential, std::move(claims));
            const Seq match = trace.previous(wait.node, trace.last(), [&](const Record& event) {
                return trace.is(event.seq, TraceKind::match_advanced) && event.peer == answer.peer;
            });
            if (match == 0 || trace.event(match).a <= follower_last.value) return;
            claims = trigger_of(trace, match);
            claims.insert(claims.begin(), trace.claim_about(match));
            return steps.add(Step::Importance::essential, std::move(claims));
        }
    }
}

}  // namespace

// Explains a stall by what each running server kept sending at the end of the run, and what became
// of those requests. For a leader, it adds the follower that doesn't catch up, and the
// acknowledgments that it has. If there is a leader, it also adds the first client that still
// waits.
void add_waits(TraceIndex& trace, Steps& steps) {
    const Seq since = middle_of_last_step(trace);
    const bool has_leader =
        std::any_of(trace.elections().begin(), trace.elections().end(), [&](Seq won) {
            return trace.server(trace.event(won).node, trace.last()).role == raft::Role::leader;
        });
    std::size_t added = 0;
    for (const NodeId server : trace.servers()) {
        if (!trace.server(server, trace.last()).is_up) continue;
        const WaitClaim wait = wait_of(trace, server, since);
        // If there is a leader, a server that sends no requests isn't waiting for anything.
        if ((has_leader && wait.requests.empty()) || ++added > max_waiting) continue;
        steps.add(Step::Importance::essential, {wait});
        if (trace.server(server, wait.seq).role != raft::Role::leader) continue;
        add_stuck_follower(trace, wait, steps);
        const auto replies = replies_to(trace, wait.seq, RepliesClaim::Topic::entries);
        const ServerView& view = trace.server(server, wait.seq);
        if (replies && view.committed < view.last)
            steps.add(Step::Importance::essential, {wait, *replies});
    }
    // Only a call that was already open at `since` has waited long enough to show the stall.
    const auto open_call =
        std::find_if(trace.calls().begin(), trace.calls().end(),
                     [&](const Call& call) { return call.result == 0 && call.invoke <= since; });
    if (!has_leader || open_call == trace.calls().end()) return;
    if (const WaitClaim wait = wait_of(trace, open_call->client, since); !wait.requests.empty())
        steps.add(Step::Importance::essential, {wait});
}

}  // namespace whitewater::kv
