// Puts a random setup, random steps, and the steps of the base together.
#include "scenarios/swarm/random_scenario.hpp"

#include <fmt/format.h>

#include <utility>

#include "sim/base/check.hpp"

namespace whitewater::scenarios {

namespace {

// The random steps either follow those of the base, or begin between two of them.
std::vector<Step> interleaved(std::vector<Step> base, std::vector<Step> random,
                              const Draws& draws) {
    const auto size = static_cast<std::uint32_t>(base.size());
    std::uint32_t at = draws.one_in(2) ? size : draws.between(0, size);
    while (at < size && base[at].depth > 0) ++at;
    if (at < size) random.pop_back();  // so the base goes on during the last faults
    base.insert(base.begin() + at, random.begin(), random.end());
    return base;
}

Result<Scenario> draw(std::uint64_t seed, const Swarm& swarm) {
    const Draws draws(Key(seed).with("swarm"));
    const std::string name = fmt::format("swarm {}", seed);
    Scenario head;
    head.setup = random_setup(draws, swarm);
    head.setup.seed = seed;
    Result<Scenario> drawn =
        parse(print(head) + "\n" + random_steps(draws, head.setup, swarm), name);
    if (!drawn || swarm.base.steps.empty()) return drawn;
    head.steps = interleaved(swarm.base.steps, std::move(drawn.value().steps), draws["position"]);
    label(head);
    return parse(print(head), name);
}

}  // namespace

// The steps of a base may name voters or change clocks, so they get neither churn nor leases.
bool uses(Feature feature, const Draws& draws, const Swarm& swarm) {
    if (swarm.missing.contains(feature)) return false;
    if (feature == Feature::snapshots) return draws["snapshots"].one_in(3);
    if (feature == Feature::transfers) return draws["transfers"].one_in(4);
    if (!swarm.base.steps.empty()) return false;
    return feature == Feature::leases ? draws["leases"].one_in(6) : draws["members"].one_in(3);
}

Scenario random_scenario(std::uint64_t seed, const Swarm& swarm) {
    Result<Scenario> scenario = draw(seed, swarm);
    if (!scenario) {  // the base names a machine that the random cluster lacks
        Swarm same_size = swarm;
        same_size.fixed.insert(
            {Setting::nodes, Setting::learners, Setting::spares, Setting::clients});
        scenario = draw(seed, same_size);
    }
    CHECK(bool(scenario), "the swarm wrote a wrong scenario: {}",
          to_text(scenario.errors().front()));
    scenario.value().source.is_random = true;
    return std::move(scenario.value());
}

}  // namespace whitewater::scenarios
