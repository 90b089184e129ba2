// Sums up the requests that each server kept sending at the end of a run, and the answers to them.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "scenarios/explain/builder/builder.hpp"
#include "scenarios/explain/statements/messages.hpp"
#include "scenarios/explain/statements/stall_end.hpp"

namespace whitewater::explain {

namespace {

// The outcome of the requests of one kind to one server: its last reply or, if there was none, the
// last thing that happened to a request.
struct Reception {
    // `silent` means no reply, and `answered` a reply that says neither yes nor no.
    enum class Fate : std::uint8_t { silent, lost, ignored, refused, granted, answered };

    NodeId peer;
    std::uint64_t sent = 0;  // the number of requests
    Fate fate{};
    std::uint8_t reason = 0;  // a DropCause, DropReason, or Refusal
};

// The requests that a node kept sending, with one answer for each peer.
using RequestsByKind = std::map<MessageKind, std::vector<Reception>>;

Reception::Fate outcome_of_reply(sim::Details reply) {
    if (!reply.find(TraceDetail::outcome)) return Reception::Fate::answered;
    return is_refusal(reply) ? Reception::Fate::refused : Reception::Fate::granted;
}

constexpr std::size_t max_waiting = 7;

// Follows the requests of one sender.
class Requests {
  public:
    Requests(const TraceIndex& trace, NodeId sender) : trace_(trace), sender_(sender) {}

    // Counts the event if it sends one of the sender's requests, or notes what it shows about one:
    // that it arrived, or was lost, ignored, or answered. REQUIRES: it gets the events in order.
    void follow(const Record& event) {
        const auto kind = static_cast<MessageKind>(event.label);
        if (event.kind == Kind::send && event.node == sender_ && is_request(kind)) {
            Reception& answer = answers_[{kind, event.peer}];
            answer.peer = event.peer;
            ++answer.sent;
        }
        // Once one request has reached a peer, we no longer blame the network for its silence. A
        // network that loses 4% doesn't explain why none of 200 requests was answered.
        if (event.kind == Kind::deliver && event.peer == sender_ &&
            answers_.contains({kind, event.node}) && reached_.insert({kind, event.node}).second)
            note(kind, event.node, Reception::Fate::silent, 0);
        if (event.kind == Kind::drop && event.node == sender_ &&
            !reached_.contains({kind, event.peer}))
            note(kind, event.peer, Reception::Fate::lost, /*reason=*/event.b);
        if (event.kind == Kind::deliver && event.node == sender_) follow_reply(event);
        // The label of an `ignored` event is the reason. Its cause is the arrival, which has the
        // message's kind.
        if (trace_.is(event.seq, TraceKind::ignored) && event.peer == sender_ && event.cause != 0)
            note(static_cast<MessageKind>(trace_.event(event.cause).label), event.node,
                 Reception::Fate::ignored, event.label);
    }

    RequestsByKind all() const {
        RequestsByKind by_kind;
        for (const auto& [kind_and_peer, answer] : answers_)
            by_kind[kind_and_peer.first].push_back(answer);
        return by_kind;
    }

  private:
    void follow_reply(const Record& arrival) {
        const auto request = request_of(static_cast<MessageKind>(arrival.label));
        if (!request) return;
        const sim::Details details = trace_.details(arrival.msg);
        const std::uint64_t reason = details.number(TraceDetail::reason);
        note(*request, arrival.peer, outcome_of_reply(details), reason);
        if (answers_snapshot(arrival, [&](Seq seq) { return trace_.event(seq); }))
            note(MessageKind::install_snapshot, arrival.peer, outcome_of_reply(details), reason);
    }

    // Records the latest outcome of the requests to `peer`. After a reply, only another reply
    // replaces it, because a refusal explains more than a later loss.
    void note(MessageKind kind, NodeId peer, Reception::Fate fate, std::uint64_t reason) {
        const auto known = answers_.find({kind, peer});
        if (known == answers_.end()) return;
        if (known->second.fate >= Reception::Fate::refused && fate < Reception::Fate::refused)
            return;
        known->second.fate = fate;
        known->second.reason = static_cast<std::uint8_t>(reason);
    }

    const TraceIndex& trace_;
    NodeId sender_;
    std::map<std::pair<MessageKind, NodeId>, Reception> answers_;
    std::set<std::pair<MessageKind, NodeId>> reached_;
};

const char* reason_to_ignore(std::uint64_t reason) {
    return word_at(
        std::array{" as malformed", " as outdated", " as outdated",
                   ", because the sender was no member", ", because a leader had just been heard",
                   ", because the term had another leader",
                   ", because they would replace committed entries"},
        reason);
}

// Returns a clause on what became of a waiting server's requests to `peers`, such as "n2 and n3
// were down". All of `peers` have the outcome of `answer`.
std::string outcome_clause(MessageKind kind, const Reception& answer, NodeSet peers) {
    const std::string names = list_of(peers);
    switch (answer.fate) {
        case Reception::Fate::lost:
            if (answer.reason != std::to_underlying(sim::DropCause::down))
                return "those to " + names + " were lost";
            return fmt::format("{} {} down", names, peers.size() == 1 ? "was" : "were");
        case Reception::Fate::ignored:
            return fmt::format("{} ignored them{}", names, reason_to_ignore(answer.reason));
        case Reception::Fate::refused:
            return fmt::format("{} refused in the end{}", names, reason_of_refusal(answer.reason));
        case Reception::Fate::granted:
            // A follower also says yes to a snapshot that it ignores.
            if (kind == MessageKind::request || kind == MessageKind::install_snapshot)
                return names + " answered";
            return names + (is_replication(kind) ? " accepted at least one" : " said yes");
        case Reception::Fate::answered:
            return names + " answered";
        case Reception::Fate::silent:
            break;
    }
    return "no reply to those came from " + names;
}

// Sums up a node's requests of one kind, as in "asked for votes 12 times: n2 refused; n3 was down".
// Peers with the same outcome share a clause. A client's requests are added up, because it asks one
// server at a time. A server asks all peers at once, so its highest count is given.
std::string requests_phrase(MessageKind kind, const std::vector<Reception>& answers) {
    std::uint64_t count = 0;
    std::string outcomes;
    NodeSet described;
    for (const Reception& answer : answers) {
        count = kind == MessageKind::request ? count + answer.sent : std::max(count, answer.sent);
        NodeSet alike;
        for (const Reception& other : answers)
            if (other.fate == answer.fate && other.reason == answer.reason)
                alike.insert(other.peer);
        if (described.contains(answer.peer)) continue;
        outcomes += (outcomes.empty() ? "" : "; ") + outcome_clause(kind, answer, alike);
        described = described | alike;
    }
    // The phrases are in the order of MessageKind.
    const char* verb = word_at(std::array{"asked for votes", "", "asked for pre-votes", "",
                                          "sent entries or heartbeats", "", "sent a snapshot", "",
                                          "", "sent a request", "", "", "asked for a read index"},
                               static_cast<std::uint64_t>(kind));
    if (count == 1) return fmt::format("{} once: {}", verb, outcomes);
    const bool is_uneven =
        kind != MessageKind::request &&
        std::ranges::any_of(answers, [count](const auto& answer) { return answer.sent != count; });
    const bool is_per_server = kind != MessageKind::request && answers.size() > 1;
    return fmt::format("{} {}{} times{}: {}", verb, is_uneven ? "up to " : "", count,
                       is_per_server ? " per receiver" : "", outcomes);
}

// Returns the requests that the node sent after the event `since`.
RequestsByKind requests_of(const TraceIndex& trace, NodeId node, Seq since) {
    Requests requests(trace, node);
    for (const Record& event : trace.between(since)) requests.follow(event);
    return requests.all();
}

// Adds the leader's last round trip with the first follower that answers but doesn't catch up. If
// the leader's match index is beyond that follower's log, also adds the event that set it.
void add_stuck_follower(TraceIndex& trace, const Statement& wait, Seq since, Steps& steps) {
    const NodeId leader = trace.event(wait.seq).node;
    const Index leader_last = trace.server(leader, trace.last()).last;
    for (const auto& [kind, answers] : requests_of(trace, leader, since)) {
        for (const Reception& answer : answers) {
            const Index follower_last = trace.server(answer.peer, trace.last()).last;
            // The outcomes after `refused` are `granted` and `answered`.
            const bool is_stuck =
                answer.fate == Reception::Fate::refused ||
                (answer.fate > Reception::Fate::refused && follower_last < leader_last);
            if (!is_replication(kind) || !is_stuck) continue;
            std::vector<Statement> told{wait};
            // etcd's raft answers a snapshot with a message of another kind.
            for (const EventPattern& messages : {sends(leader, kind).with(answer.peer),
                                                 sends(answer.peer, reply_to(kind)).with(leader)})
                if (const Seq sent = trace.previous(messages, trace.last()); sent != 0)
                    told.push_back(last_message(trace, sent, wait.seq));
            steps.add(Step::Importance::essential, std::move(told));
            const Seq match = trace.previous(
                does(leader, TraceKind::match_advanced).with(answer.peer), trace.last());
            if (match == 0 || trace.event(match).a <= follower_last.value) return;
            told = trigger_of(trace, match);
            told.insert(told.begin(), trace.happened(match));
            return steps.add(Step::Importance::essential, std::move(told));
        }
    }
}

}  // namespace

Statement wait_of(const TraceIndex& trace, NodeId node, Seq since) {
    const RequestsByKind requests = requests_of(trace, node, since);
    const Seq last = trace.last();
    Statement wait =
        trace.about(trace.last_of(node, last), requests.empty() ? Topic::silence : Topic::wait);
    std::vector<std::string> phrases;
    for (const auto& [kind, answers] : requests) {
        phrases.push_back(requests_phrase(kind, answers));
        for (const Reception& answer : answers) {
            wait.cite(EventCount{sends(node, kind).with(answer.peer), since, last, answer.sent});
            if (answer.fate >= Reception::Fate::refused)
                wait.cite(some({Kind::deliver, node, answer.peer}, since, last));
        }
    }
    if (requests.empty()) {
        phrases.emplace_back("never asked for votes");
        wait.cite(none(sends(node, MessageKind::request_vote), since, last));
    }
    return wait.say(fmt::format("In the last {}{}, {} {}.",
                                span_text(end_time(trace.trace()) - trace.event(since).time),
                                ends_with_stall(trace.trace()) ? " before the deadline" : "",
                                name_of(node), fmt::join(phrases, ". It ")));
}

// Explains a stall by what each running server kept sending at the end of the run, and what became
// of those requests. For a leader, it adds the follower that doesn't catch up, and the
// acknowledgments that it has. If there is a leader, it also adds the first client that still
// waits.
void add_waits(TraceIndex& trace, Steps& steps) {
    // In the first half of the scenario's last step, the cluster may still be catching up.
    const Seq last_step = trace.previous(does(nobody, TraceKind::step), trace.last());
    const Seq since = trace.halfway(std::max<Seq>(last_step, 1), trace.last());
    const bool has_leader = std::ranges::any_of(trace.elections(), [&](Seq won) {
        return trace.server(trace.event(won).node, trace.last()).role == raft::Role::leader;
    });
    std::size_t added = 0;
    for (const NodeId server : trace.servers()) {
        if (!trace.server(server, trace.last()).is_up) continue;
        const Statement wait = wait_of(trace, server, since);
        // If there is a leader, a server that sends no requests isn't waiting for anything.
        if ((has_leader && wait.topic == Topic::silence) || ++added > max_waiting) continue;
        steps.add(Step::Importance::essential, {wait});
        if (trace.server(server, wait.seq).role != raft::Role::leader) continue;
        add_stuck_follower(trace, wait, since, steps);
        const auto replies = acknowledgments_at(trace, wait.seq);
        const ServerView& view = trace.server(server, wait.seq);
        if (replies && view.committed < view.last)
            steps.add(Step::Importance::essential, {wait, *replies});
    }
    // Only a call that was already open at `since` has waited long enough to show the stall.
    const auto open_call = std::ranges::find_if(
        trace.calls(), [&](const Call& call) { return call.result == 0 && call.invoke <= since; });
    if (!has_leader || open_call == trace.calls().end()) return;
    if (const Statement wait = wait_of(trace, open_call->client, since); wait.topic == Topic::wait)
        steps.add(Step::Importance::essential, {wait});
}

}  // namespace whitewater::explain
