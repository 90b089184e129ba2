// Injects a plan of outages. Its limits are applied here, and not by the generator, so that
// shrinking can't break them.
#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "scenarios/testing/live/case.hpp"
#include "scenarios/testing/live/conversions.hpp"

namespace whitewater::test {

namespace {

using OutageEnds = std::map<Node, Duration>;

// Returns a running server without an outage, and prefers one that is the target.
std::optional<Node> victim_of(const Outage& outage, const Cluster& cluster, const OutageEnds& ends,
                              Caller caller) {
    const std::optional<Node> leader = cluster.leader(caller);
    std::optional<Node> substitute;
    for (const Node node : cluster.nodes()) {
        if (ends.contains(node) || cluster.role(node, caller) == Role::down) continue;
        if ((node == leader) == (outage.target == Outage::Target::leader)) return node;
        if (!substitute) substitute = node;
    }
    return substitute;
}

// Waits until at most `count` outages are left.
void outlast(std::size_t count, OutageEnds& ends, Cluster& cluster, Caller caller) {
    while (true) {
        // At the very time of its end, an outage may still be in force.
        std::erase_if(ends, [&](const auto& end) { return end.second < cluster.now(); });
        if (ends.size() <= count) return;
        Duration first = Duration::max();
        for (const auto& end : ends) first = std::min(first, end.second);
        cluster.run_for(first - cluster.now() + std::chrono::milliseconds(1), caller);
    }
}

}  // namespace

void Cluster::inject(const std::vector<Outage>& plan, OutageLimits limits, Caller caller) {
    if (limits.max_down < 1)
        case_->end_with(detail::Objection::Kind::mistake, "max_down must be at least 1", caller);
    OutageEnds ends;
    for (const Outage& outage : plan) {
        if (outage.delay != Duration::zero()) run_for(outage.delay, caller);
        outlast(static_cast<std::size_t>(limits.max_down) - 1, ends, *this, caller);
        const std::optional<Node> victim = victim_of(outage, *this, ends, caller);
        if (!victim) continue;
        step(fmt::format("{} {} for {}", detail::verb_of(outage.kind), to_string(*victim),
                         detail::text_of(outage.duration)),
             caller);
        ends[*victim] = now() + outage.duration;
    }
    outlast(0, ends, *this, caller);
}

}  // namespace whitewater::test
