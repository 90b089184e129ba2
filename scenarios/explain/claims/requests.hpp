// Says which messages are requests, and which answer them.
#pragma once

#include <optional>

#include "scenarios/explain/claims/circumstances.hpp"
#include "kv/store/trace_schema.hpp"
#include "raft/interface/consensus.hpp"

namespace whitewater::kv {

constexpr bool is_replication(raft::MessageKind kind) {
    return kind == raft::MessageKind::append_entries || kind == raft::MessageKind::install_snapshot;
}

// Returns true if messages of this kind ask for a reply.
constexpr bool is_request(raft::MessageKind kind) {
    using enum raft::MessageKind;
    return is_replication(kind) || kind == request_vote || kind == pre_vote || kind == request ||
           kind == read_index;
}

// Returns the kind of message that answers this one. REQUIRES: is_request(kind).
constexpr raft::MessageKind reply_to(raft::MessageKind kind) {
    return static_cast<raft::MessageKind>(static_cast<int>(kind) + 1);
}
static_assert(reply_to(raft::MessageKind::request) == raft::MessageKind::reply);

// Returns the kind of request that `reply` answers; nullopt if it is no reply.
constexpr std::optional<raft::MessageKind> request_of(raft::MessageKind reply) {
    const auto request = static_cast<raft::MessageKind>(static_cast<int>(reply) - 1);
    return is_request(request) ? std::optional(request) : std::nullopt;
}

// Returns true if an append reply arrives with which its sender answered a snapshot, as etcd's raft
// does. `event_at` returns the event with a number.
template <class EventAt>
bool answers_snapshot(const sim::Record& arrival, EventAt event_at) {
    if (raft::MessageKind{arrival.label} != raft::MessageKind::append_entries_reply) return false;
    // A write may lie between the snapshot's arrival and the reply.
    for (sim::Seq seq = arrival.msg; seq != 0 && event_at(seq).node == arrival.peer;
         seq = event_at(seq).cause)
        if (event_at(seq).kind == sim::Kind::deliver)
            return raft::MessageKind{event_at(seq).label} == raft::MessageKind::install_snapshot;
    return false;
}

// Returns true if the reply with these details is known to say no.
inline bool is_refusal(sim::Details reply) {
    using enum MessageOutcome;
    const auto outcome = static_cast<MessageOutcome>(reply.find(TraceDetail::outcome).value_or(0));
    return outcome == refused || outcome == rejected || outcome == busy || outcome == expired;
}

// Returns whether the reply with these details grants, refuses, or doesn't say.
inline WaitClaim::Answer::Fate outcome_of_reply(sim::Details reply) {
    using enum WaitClaim::Answer::Fate;
    if (!reply.find(TraceDetail::outcome)) return answered;
    return is_refusal(reply) ? refused : granted;
}

}  // namespace whitewater::kv
