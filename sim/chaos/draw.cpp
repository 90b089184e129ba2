// Draws the faults of each kind of clause.
#include "sim/chaos/draw.hpp"

#include <algorithm>
#include <tuple>
#include <utility>
#include <vector>

namespace whitewater::sim {

namespace {

struct OneWayLink {
    NodeSet from;
    NodeSet to;
};

// Returns `count` of the links between `nodes`, chosen in the same way.
std::vector<OneWayLink> choose_links(NodeSet nodes, std::uint64_t count, Key key) {
    std::vector<std::tuple<std::uint64_t, NodeId, NodeId>> ranked;
    for (const NodeId from : nodes)
        for (const NodeId to : nodes)
            if (from != to)
                ranked.emplace_back(key.with(from.value).with(to.value).bits(), from, to);
    std::ranges::sort(ranked);
    std::vector<OneWayLink> chosen;
    for (const auto& [bits, from, to] : ranked)
        if (chosen.size() < count) chosen.push_back({NodeSet::of(from), NodeSet::of(to)});
    return chosen;
}

// Replaces each range in a fault by one value from it. The members of a fault that hold an amount
// are called `by`, `rate`, or `share`.
template <class... Faults>
void draw_amounts(std::variant<Faults...>& fault, Key key) {
    const auto draw_each = [key](auto& one) {
        if constexpr (requires { one.by; }) one.by = draw(key.with("by"), one.by);
        if constexpr (requires { one.rate; }) one.rate = draw(key.with("rate"), one.rate);
        if constexpr (requires { one.share; }) one.share = draw(key.with("share"), one.share);
    };
    std::visit(draw_each, fault);
}

}  // namespace

std::uint32_t draw(Key key, Range<std::uint32_t> range) {
    return static_cast<std::uint32_t>(uniform(key, range.min, range.max));
}
Duration draw(Key key, Range<Duration> range) {
    return uniform(key, range.min, range.max);
}
Ratio draw(Key key, Range<Ratio> range) {
    return {uniform(key, Duration{range.min.ppm}, Duration{range.max.ppm}).us};
}

std::vector<Fault> ChaosDraw::faults(const ChaosAction& action) const {
    return std::visit([this](const auto& chaos) { return draw_faults(chaos); }, action);
}

NodeSet ChaosDraw::draw_nodes(const Victims& victims) const {
    if (const auto* resolver = std::get_if<Resolver>(&victims))
        return (*resolver)(key.with("who")) & world.machines();
    const std::uint32_t count = draw(key.with("how many"), std::get<0>(victims));
    return choose_nodes(targets, count, key.with("who"));
}

// Returns as many of the fault's nodes as can lose their disks while a majority keeps them.
NodeSet ChaosDraw::expendable(const OnMachines& on) const {
    const NodeSet lost = world.lost_disks().all() & targets;
    for (std::uint32_t count = (on.nodes - lost).size(); count > 0; --count) {
        const NodeSet all = lost | choose_nodes(on.nodes - lost, count, key.with("expendable"));
        if (can_lose ? can_lose(all) : all.size() * 2 < targets.size()) return on.nodes & all;
    }
    return on.nodes & lost;
}

std::vector<Fault> ChaosDraw::draw_faults(const ChaosOnMachines& chaos) const {
    OnMachines on{{}, chaos.fault};
    draw_amounts(on.fault, key);
    for (const NodeId id : draw_nodes(chaos.victims))
        if (world.would_affect(id, on.fault)) on.nodes.insert(id);
    if (world.costs_disk(on.fault)) on.nodes = expendable(on);
    if (on.nodes.is_empty()) return {};
    return {on};
}

std::vector<Fault> ChaosDraw::draw_faults(const ChaosOnLinks& chaos) const {
    std::vector<OneWayLink> links;
    if (const auto* count = std::get_if<Range<std::uint32_t>>(&chaos.links))
        links = choose_links(targets, draw(key.with("how many"), *count), key.with("link"));
    else if (const auto* resolved = std::get_if<ResolvedLinks>(&chaos.links))
        links = {{resolved->from(key.with("from")), resolved->to(key.with("to"))}};
    else
        links = {{world.machines(), world.machines()}};

    OnLinks on{.fault = chaos.fault, .message_kind = chaos.message_kind};
    draw_amounts(on.fault, key);
    std::vector<Fault> faults;
    for (const OneWayLink& link : links) {
        if (link.from.is_empty() || link.to.is_empty()) continue;
        on.from = link.from;
        on.to = link.to;
        faults.emplace_back(on);
    }
    return faults;
}

std::vector<Fault> ChaosDraw::draw_faults(const ChaosPartition& chaos) const {
    if (targets.size() < 2) return {};
    NodeSet chosen;
    if (chaos.shape == PartitionShape::any) {
        const std::uint64_t size = uniform(key.with("size"), 1, targets.size() - 1);
        chosen = choose_nodes(targets, size, key.with("side"));
    } else {
        chosen = draw_nodes(chaos.victims) & targets;
    }
    const NodeSet others = targets - chosen;
    if (chosen.is_empty() || others.is_empty()) return {};

    Partition partition;
    if (chaos.shape == PartitionShape::isolate) {
        for (const NodeId id : chosen) partition.groups.push_back(NodeSet::of(id));
        partition.groups.push_back(others);
    } else if (chaos.shape == PartitionShape::bridge) {
        const NodeSet half = choose_nodes(others, others.size() / 2, key.with("half"));
        partition.groups = {half | chosen, (others - half) | chosen};
    } else {
        partition.groups = {chosen, others};
    }
    return {partition};
}

// Ranks the nodes by their random bits.

NodeSet choose_nodes(NodeSet nodes, std::uint64_t count, Key key) {
    std::vector<std::pair<std::uint64_t, NodeId>> ranked;
    for (const NodeId id : nodes) ranked.emplace_back(key.with(id.value).bits(), id);
    std::ranges::sort(ranked);
    NodeSet chosen;
    for (std::size_t i = 0; i < ranked.size() && i < count; ++i) chosen.insert(ranked[i].second);
    return chosen;
}

}  // namespace whitewater::sim
