// Defines which messages an explanation counts as lost, delayed, or duplicated by a fault.
#pragma once

#include <optional>

#include "kv/explanation/claims/circumstances.hpp"
#include "sim/fault.hpp"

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

// Returns true if a fault with these details applies to the message that the event sends.
inline bool is_on_links(sim::Details fault, const sim::Record& sent) {
    using enum sim::DetailKey;
    if (fault.find(messages).value_or(sent.label) != sent.label) return false;
    NodeSet divided;
    for (const NodeSet group : fault.groups(groups)) {
        if (group.contains(sent.node) && group.contains(sent.peer)) return false;
        divided = divided | group;
    }
    // A client that is in no group of a partition reaches all of them.
    const bool has_both = divided.contains(sent.node) && divided.contains(sent.peer);
    if (!divided.is_empty() && !has_both) return false;
    const auto leads = [&](NodeId sender, NodeId receiver) {
        return (fault.nodes(from).is_empty() || fault.nodes(from).contains(sender)) &&
               (fault.nodes(to).is_empty() || fault.nodes(to).contains(receiver));
    };
    return leads(sent.node, sent.peer) || (fault.find(both_ways) && leads(sent.peer, sent.node));
}

}  // namespace whitewater::kv
