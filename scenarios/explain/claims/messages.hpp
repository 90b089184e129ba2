// Defines which messages an explanation counts as lost, delayed, or duplicated by a fault.
#pragma once

#include <optional>

#include "scenarios/explain/claims/circumstances.hpp"
#include "sim/faults/fault.hpp"

namespace whitewater::kv {

// Returns whether the fault loses, delays, or duplicates messages; nullopt for any other fault.
constexpr std::optional<TrafficClaim::Fate> effect_on_messages(const FaultRow& fault) {
    const std::string_view label = fault.label;
    if (label == "partition" || label == "cut" || label == "drop") return TrafficClaim::Fate::lost;
    if (label == "slow" || label == "delay" || label == "hold") return TrafficClaim::Fate::late;
    if (label == "duplicate") return TrafficClaim::Fate::repeated;
    return std::nullopt;
}

// Returns true if the event shows this effect on a message: a drop for `lost`, the first arrival
// for `late`, or a further arrival for `repeated`.
constexpr bool shows(TrafficClaim::Fate fate, const sim::Record& event) {
    if (event.msg == 0) return false;
    if (fate == TrafficClaim::Fate::lost)
        return event.kind == sim::Kind::drop &&
               (event.b == static_cast<std::uint64_t>(sim::DropCause::cut) ||
                event.b == static_cast<std::uint64_t>(sim::DropCause::rule));
    return event.kind == sim::Kind::deliver && (event.b != 0) == (fate != TrafficClaim::Fate::late);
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

}  // namespace whitewater::kv
