// Checks what an explanation says about the messages that a fault hit, or that a server keeps
// sending.
#include <algorithm>
#include <map>

#include "scenarios/explain/claims/messages.hpp"
#include "scenarios/explain/claims/requests.hpp"
#include "scenarios/explain/verify/claim_checker.hpp"
#include "sim/trace/fault_events.hpp"

namespace whitewater::kv {

using raft::MessageKind;
using sim::Kind;
using sim::Record;

namespace {

using Answer = WaitClaim::Answer;

// Returns how many requests of one kind `claim.node` sent to `peer` after `claim.since`, and what
// became of them. The last reply counts. Without a reply, the peer ignored them or stayed silent.
// They count as lost only if none has arrived.
Answer answer_of(const sim::Trace& trace, const WaitClaim& claim, MessageKind kind, NodeId peer) {
    Answer answer{peer, 0, Answer::Fate::silent, 0};
    bool has_reply = false;
    bool has_arrived = false;
    const auto event_at = [&](sim::Seq seq) { return trace.records[seq - 1]; };
    for (const Record& event : trace.records) {
        const auto label = static_cast<MessageKind>(event.label);
        const bool is_own = event.node == claim.node && event.peer == peer;
        if (event.seq > claim.since && is_own && event.kind == Kind::send && label == kind)
            ++answer.sent;
        // Events before the first counted request can only be about earlier requests.
        if (answer.sent == 0) continue;
        const auto set_outcome = [&](Answer::Fate fate, std::uint64_t reason) {
            answer.fate = fate;
            answer.reason = static_cast<std::uint8_t>(reason);
        };
        const bool is_reply = is_own && event.kind == Kind::deliver &&
                              (label == reply_to(kind) || (kind == MessageKind::install_snapshot &&
                                                           answers_snapshot(event, event_at)));
        if (is_reply) {
            const sim::Details details = trace.details_of(event.msg);
            set_outcome(outcome_of_reply(details), details.find(TraceDetail::reason).value_or(0));
            has_reply = true;
        }
        if (has_reply) continue;
        const bool arrives = event.kind == Kind::deliver && event.node == peer &&
                             event.peer == claim.node && label == kind;
        if (arrives && !has_arrived) set_outcome(Answer::Fate::silent, 0);
        has_arrived = has_arrived || arrives;
        if (is_own && event.kind == Kind::drop && label == kind && !has_arrived)
            set_outcome(Answer::Fate::lost, event.b);
        const bool is_ignored = has_kind(event, TraceKind::ignored) && event.node == peer &&
                                event.peer == claim.node && event.cause != 0;
        // The cause is the arrival, whose label is the message's kind. The label of the `ignored`
        // event itself is the reason.
        if (is_ignored && trace.records[event.cause - 1].label == static_cast<std::uint8_t>(kind))
            set_outcome(Answer::Fate::ignored, event.label);
    }
    return answer;
}

}  // namespace

// Returns true if the network fault lasted until `claim.end`, and lost, delayed, or duplicated
// exactly the claimed number of messages. The claim's example must be the first of those messages
// or, for a delay, the slowest.
bool ClaimChecker::holds(const TrafficClaim& claim) const {
    const Record* fault = event(claim.seq);
    if (fault == nullptr || fault->kind != Kind::fault_on || event(claim.end) == nullptr)
        return false;
    std::vector<const Record*> affected;
    for (const Record& record : trace_.records) {
        // In both events, `a` is the fault's number.
        if (record.kind == Kind::fault_off && record.a == fault->a && record.seq < claim.end)
            return false;
        // A loss counts by when it happened, but a delay or a copy by when the message was sent.
        // shows() is false for an event without a message, so it must come before the dereference.
        const sim::Seq when = record.kind == Kind::drop ? record.seq : record.msg;
        if (shows(claim.fate, record) && when >= claim.seq && when <= claim.end &&
            is_on_links(trace_.details_of(claim.seq), *event(record.msg)))
            affected.push_back(&record);
    }
    const auto took = [&](const Record* record) {
        return claim.fate == TrafficClaim::Fate::late ? record->time - event(record->msg)->time
                                                      : Duration{};
    };
    // Unless the fault delays, all durations are 0, and max_element() returns the first message.
    const auto slowest =
        std::max_element(affected.begin(), affected.end(),
                         [&](const Record* a, const Record* b) { return took(a) < took(b); });
    return effect_on_messages(sim::row_of(*fault)) == claim.fate && !affected.empty() &&
           affected.size() == claim.count && (*slowest)->msg == claim.example.seq &&
           took(*slowest) == claim.took &&
           holds(
               EventClaim{claim.example, text_of(claim.example.seq), request_of(claim.example.op)});
}

// Returns true if the claim lists exactly the requests that the node sent from `claim.since` to the
// end of the run, with their outcomes, and has the right terms and time span.
bool ClaimChecker::holds(const WaitClaim& claim) const {
    if (event(claim.seq) == nullptr || event(claim.since) == nullptr) return false;
    std::map<std::uint8_t, NodeSet> receivers;  // the receivers of each kind of request
    for (const Record& record : trace_.records)
        if (record.seq > claim.since && record.kind == Kind::send && record.node == claim.node)
            receivers[record.label].insert(record.peer);
    // The lists are compared as a whole, so this one needs the claim's order: by kind, then by
    // peer.
    std::vector<WaitClaim::Requests> requests_by_kind;
    for (int number = 0; number < raft::message_kind_count; ++number) {
        WaitClaim::Requests requests{static_cast<MessageKind>(number), {}};
        if (!is_request(requests.kind)) continue;
        for (const NodeId peer : receivers[static_cast<std::uint8_t>(number)])
            requests.answers.push_back(answer_of(trace_, claim, requests.kind, peer));
        if (!requests.answers.empty()) requests_by_kind.push_back(requests);
    }
    return event(claim.seq)->node == claim.node && requests_by_kind == claim.requests &&
           trace_.records.back().time - event(claim.since)->time == claim.span &&
           fact(claim.node, Field::term, claim.since) == claim.first_term.value &&
           fact(claim.node, Field::term, trace_.records.size()) == claim.term.value;
}

}  // namespace whitewater::kv
