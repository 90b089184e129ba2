// Says which messages a fault has hit, and which of them are requests or answers.
#pragma once

#include <optional>

#include "raft/interface/consensus.hpp"
#include "scenarios/explain/events/vocabulary.hpp"
#include "sim/faults/fault.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::explain {

// A network fault's effect on a message.
enum class MessageFate : std::uint8_t { lost, late, repeated };

// Returns whether the fault loses, delays, or duplicates messages; nullopt for any other fault.
constexpr std::optional<MessageFate> effect_on_messages(const FaultRow& fault) {
    const std::string_view label = fault.label;
    if (label == "partition" || label == "cut" || label == "drop") return MessageFate::lost;
    if (label == "slow" || label == "delay" || label == "hold") return MessageFate::late;
    if (label == "duplicate") return MessageFate::repeated;
    return std::nullopt;
}

// Returns true if the event shows this effect on a message: a drop for `lost`, the first arrival
// for `late`, or a further arrival for `repeated`.
constexpr bool shows(MessageFate fate, const sim::Record& event) {
    if (event.msg == 0) return false;
    if (fate == MessageFate::lost)
        return event.kind == sim::Kind::drop &&
               (event.b == static_cast<std::uint64_t>(sim::DropCause::cut) ||
                event.b == static_cast<std::uint64_t>(sim::DropCause::rule));
    return event.kind == sim::Kind::deliver && (event.b != 0) == (fate != MessageFate::late);
}

// Returns the event that sent the answer behind a client's result, or else the result itself. n2
// may serve four copies of one read, and only those before this event can be what the client saw.
inline sim::Seq answer_behind(const sim::Record& result, const sim::Trace& trace) {
    const sim::Seq sent = result.cause == 0 ? 0 : trace.records[result.cause - 1].msg;
    return sent == 0 ? result.seq : sent;
}

// Returns true if a network fault with these details applies to the message that the event `sent`
// sends: the message has the fault's kind, crosses its partition, and takes one of its links. A
// detail that the fault lacks restricts nothing.
inline bool is_on_links(sim::Details fault, const sim::Record& sent) {
    using enum sim::DetailKey;
    const auto affected_kind = fault.find(messages);
    if (affected_kind && *affected_kind != sent.label) return false;
    NodeSet partitioned;
    for (const NodeSet group : fault.groups(groups)) {
        if (group.contains(sent.node) && group.contains(sent.peer)) return false;
        partitioned = partitioned | group;
    }
    // A client that is in no group of a partition reaches all of them.
    const bool has_both = partitioned.contains(sent.node) && partitioned.contains(sent.peer);
    if (!partitioned.is_empty() && !has_both) return false;
    const auto covers_link = [&](NodeId sender, NodeId receiver) {
        return (fault.nodes(from).is_empty() || fault.nodes(from).contains(sender)) &&
               (fault.nodes(to).is_empty() || fault.nodes(to).contains(receiver));
    };
    return covers_link(sent.node, sent.peer) ||
           (fault.find(both_ways) && covers_link(sent.peer, sent.node));
}

// Says which messages are requests, and which answer them.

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
    using enum kv::MessageOutcome;
    const auto outcome = static_cast<kv::MessageOutcome>(reply.number(TraceDetail::outcome));
    return outcome == refused || outcome == rejected || outcome == busy || outcome == expired;
}

}  // namespace whitewater::explain
