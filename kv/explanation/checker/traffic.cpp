// Checks what an explanation says about the messages that a fault hit, or that a server keeps
// sending.
#include <algorithm>
#include <map>

#include "kv/explanation/checker/claim_checker.hpp"
#include "kv/explanation/claims/links.hpp"
#include "kv/explanation/claims/requests.hpp"

namespace whitewater::kv {

using raft::MessageKind;
using sim::Kind;
using sim::Record;

namespace {

using Answer = WaitClaim::Answer;

// Returns what became of the requests of one kind that `claim.node` sent to `peer`.
Answer answer_of(const sim::Trace& trace, const WaitClaim& claim, MessageKind kind, NodeId peer) {
    Answer answer{peer, 0, Answer::Fate::silent, 0};
    bool has_reply = false;
    bool has_arrived = false;
    for (const Record& each : trace.records) {
        const auto label = static_cast<MessageKind>(each.label);
        const bool is_own = each.node == claim.node && each.peer == peer;
        if (each.seq > claim.since && is_own && each.kind == Kind::send && label == kind)
            ++answer.sent;
        if (answer.sent == 0) continue;
        const auto set = [&](Answer::Fate fate, std::uint64_t reason) {
            answer.fate = fate;
            answer.reason = static_cast<std::uint8_t>(reason);
        };
        if (is_own && each.kind == Kind::deliver && label == reply_to(kind)) {
            const sim::Details details = trace.details_of(each.msg);
            set(outcome_of_reply(details), details.find(TraceDetail::reason).value_or(0));
            has_reply = true;
        }
        if (has_reply) continue;
        const bool arrives = each.kind == Kind::deliver && each.node == peer &&
                             each.peer == claim.node && label == kind;
        if (arrives && !has_arrived) set(Answer::Fate::silent, 0);
        has_arrived = has_arrived || arrives;
        if (is_own && each.kind == Kind::drop && label == kind && !has_arrived)
            set(Answer::Fate::lost, each.b);
        const bool is_ignored = has_kind(each, TraceKind::ignored) && each.node == peer &&
                                each.peer == claim.node && each.cause != 0;
        if (is_ignored && trace.records[each.cause - 1].label == static_cast<std::uint8_t>(kind))
            set(Answer::Fate::ignored, each.label);
    }
    return answer;
}

}  // namespace

bool ClaimChecker::holds(const TrafficClaim& claim) const {
    const Record* fault = event(claim.seq);
    if (fault == nullptr || fault->kind != Kind::fault_on || event(claim.end) == nullptr)
        return false;
    std::vector<const Record*> met;
    for (const Record& each : trace_.records) {
        if (each.kind == Kind::fault_off && each.a == fault->a && each.seq < claim.end)
            return false;
        const sim::Seq when = each.kind == Kind::drop ? each.seq : each.msg;
        if (shows(claim.fate, each) && when >= claim.seq && when <= claim.end &&
            is_on_links(trace_.details_of(claim.seq), *event(each.msg)))
            met.push_back(&each);
    }
    const auto took = [&](const Record* each) {
        return claim.fate == TrafficClaim::Fate::late ? each->time - event(each->msg)->time
                                                      : Duration{};
    };
    const auto slowest =
        std::max_element(met.begin(), met.end(),
                         [&](const Record* a, const Record* b) { return took(a) < took(b); });
    return effect_on_messages(sim::row_of(*fault)) == claim.fate && !met.empty() &&
           met.size() == claim.count && (*slowest)->msg == claim.example.seq &&
           took(*slowest) == claim.took &&
           holds(
               EventClaim{claim.example, text_of(claim.example.seq), request_of(claim.example.op)});
}

bool ClaimChecker::holds(const WaitClaim& claim) const {
    if (event(claim.seq) == nullptr || event(claim.since) == nullptr) return false;
    std::map<std::uint8_t, NodeSet> receivers;  // the receivers of each kind of request
    for (const Record& each : trace_.records)
        if (each.seq > claim.since && each.kind == Kind::send && each.node == claim.node)
            receivers[each.label].insert(each.peer);
    std::vector<WaitClaim::Requests> all;
    for (int number = 0; number < raft::message_kind_count; ++number) {
        WaitClaim::Requests requests{static_cast<MessageKind>(number), {}};
        if (!is_request(requests.kind)) continue;
        for (const NodeId peer : receivers[static_cast<std::uint8_t>(number)])
            requests.answers.push_back(answer_of(trace_, claim, requests.kind, peer));
        if (!requests.answers.empty()) all.push_back(requests);
    }
    return event(claim.seq)->node == claim.node && all == claim.requests &&
           trace_.records.back().time - event(claim.since)->time == claim.span &&
           fact(claim.node, Field::term, claim.since) == claim.first_term.value &&
           fact(claim.node, Field::term, trace_.records.size()) == claim.term.value;
}

}  // namespace whitewater::kv
