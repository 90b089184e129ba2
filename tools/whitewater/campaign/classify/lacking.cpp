// Finds and removes the lines of a scenario that a Raft can't run.
#include "tools/whitewater/campaign/classify/lacking.hpp"

#include <algorithm>
#include <utility>

#include "scenarios/language/applicability.hpp"
#include "scenarios/run/setup/options.hpp"

namespace whitewater::tools {

using scenarios::GuestRaft;
using scenarios::Scenario;

namespace {

void drop_unknown_operations(const GuestRaft& raft, scenarios::Chaos& chaos) {
    const std::vector<std::string> known = raft.adapter().operations();
    std::erase_if(chaos.clauses, [&known](const scenarios::ChaosClause& clause) {
        const auto* request = std::get_if<scenarios::ChaosRequest>(&clause.action);
        return request != nullptr && !request->operation.empty() &&
               std::count(known.begin(), known.end(), request->operation) == 0;
    });
}

}  // namespace

std::string why_cannot_run(const GuestRaft& raft, const Scenario& scenario) {
    constexpr auto remedy = scenarios::Remedy::omitted;
    const std::string reason = raft.obstacle(scenario, remedy);
    const std::vector<Diagnostic> mistakes = option_mistakes(&raft.adapter(), scenario, remedy);
    return reason.empty() && !mistakes.empty() ? mistakes.front().message : reason;
}

void drop_unknown_options(const GuestRaft& raft, Scenario& scenario) {
    std::erase_if(scenario.setup.options, [&raft](const auto& option) {
        return !scenarios::option_mistake(&raft.adapter(), option.first, option.second).empty();
    });
}

// A wait takes the place of a step, so that no `repeat` block becomes empty.
void drop_lacking_features(const GuestRaft& raft, Scenario& scenario) {
    scenarios::Setup& setup = scenario.setup;
    const std::set<scenarios::Feature> lacking = raft.unsupported_features(setup);
    // The `requires` line would rule out this Raft even without the steps that need the features.
    setup.requirements.reset();
    if (!can_meet(scenarios::step_row("learners"), lacking))
        setup.nodes += std::exchange(setup.learners, 0);
    if (!can_meet(scenarios::step_row("spares"), lacking))
        setup.nodes += std::exchange(setup.spares, 0);
    remove_unmet_clauses(scenario, lacking);
    // The needs of a step depend on the members that the earlier ones leave, so add one at a time.
    for (scenarios::Step& step : std::exchange(scenario.steps, {})) {
        if (auto* chaos = std::get_if<scenarios::Chaos>(&step.action))
            drop_unknown_operations(raft, *chaos);
        scenario.steps.push_back(std::move(step));
        if (!why_cannot_run(raft, scenario).empty())
            scenario.steps.back().action = scenarios::Wait{};
    }
    label(scenario);  // the steps' texts and numbers must follow the edits
}

}  // namespace whitewater::tools
