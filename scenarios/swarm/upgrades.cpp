// Draws which servers are upgraded, in which order, and between which steps.
#include "scenarios/swarm/upgrades.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "scenarios/language/step_queries.hpp"

namespace whitewater::scenarios {

namespace {

std::vector<NodeId> order_of_upgrades(const Draws& draws, const Setup& setup, const Swarm& swarm) {
    std::vector<NodeId> order;
    for (const NodeId id : NodeSet::first(setup.machines())) {
        const std::size_t place = draws[name_of(id)].index_below(order.size() + 1);
        order.insert(order.begin() + static_cast<std::ptrdiff_t>(place), id);
    }
    // Once all members of etcd run 3.7, the cluster moves to that version, and rightly refuses a
    // newcomer that runs 3.6. So a whole server's newcomers go first.
    if (swarm.missing.contains(Feature::visible_log))
        std::stable_partition(order.begin(), order.end(),
                              [&setup](NodeId id) { return id.value > setup.nodes; });
    const bool stays_mixed = setup.nodes > 1 && draws["stays mixed"].one_in(2);
    if (stays_mixed) order.resize(order.size() - draws["old servers"].between(1, setup.nodes - 1));
    return order;
}

// Returns `count` sorted positions among the steps, outside of `repeat` blocks.
std::vector<std::size_t> positions_of_upgrades(const Draws& draws, const std::vector<Step>& steps,
                                               std::size_t count) {
    enum class Pace : std::uint8_t { rolling, early, all_at_once };
    using enum Pace;
    const Pace pace = draws["pace"].any_of({rolling, rolling, rolling, early, early, all_at_once});
    std::vector<std::size_t> positions;
    for (std::size_t i = 0; i < count; ++i) {
        const Draws draw = draws[pace == all_at_once ? "all" : std::to_string(i)];
        std::size_t position = draw.index_below(steps.size() + 1);
        if (pace == early && 2 * i < count) position /= 8;
        while (position < steps.size() && steps[position].depth > 0) ++position;
        positions.push_back(position);
    }
    std::sort(positions.begin(), positions.end());
    return positions;
}

// Returns the steps for one server. If it crashes first, the new version has to recover what the
// old one has left half written.
std::vector<Step> upgrade_of(NodeId server, const Draws& draws) {
    Selector who;
    who.items.emplace_back().node = server;
    who.items.back().pick = Pick::node;
    std::vector<Step> steps;
    if (draws["crash"][name_of(server)].one_in(4)) {
        FaultStep crash;
        crash.fault = OnMachines{who, Crash{}};
        crash.is_precaution = true;
        steps.emplace_back().action = crash;
    }
    steps.emplace_back().action = Administration{Administration::Kind::upgrade, who};
    return steps;
}

}  // namespace

Result<Scenario> with_upgrades(Scenario scenario, const Swarm& swarm, std::uint64_t seed) {
    if (mixes_versions(scenario)) return scenario;
    const Draws draws(Key(seed).with("swarm").with("upgrades"));
    std::vector<Step>& steps = scenario.steps;
    const std::vector<NodeId> order = order_of_upgrades(draws["order"], scenario.setup, swarm);
    const std::vector<std::size_t> positions = positions_of_upgrades(draws, steps, order.size());
    // The last one goes in first, so that the other positions stay valid.
    for (std::size_t i = order.size(); i-- > 0;) {
        const std::vector<Step> upgrade = upgrade_of(order[i], draws);
        const auto place = steps.begin() + static_cast<std::ptrdiff_t>(positions[i]);
        steps.insert(place, upgrade.begin(), upgrade.end());
    }
    label(scenario);
    return parse(print(scenario), scenario.source.file);
}

}  // namespace whitewater::scenarios
