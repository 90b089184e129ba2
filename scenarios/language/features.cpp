// Finds the features that the setup, the steps, and the chaos of a scenario use.
#include "scenarios/language/features.hpp"

#include <algorithm>

namespace whitewater::scenarios {

namespace {

using enum Feature;

// In the order of Administration::Kind and of ChaosRequest::Kind.
constexpr Feature of_steps[] = {transfers,  membership,      learners, learners,
                                membership, joint_consensus, snapshots};
constexpr Feature of_chaos[] = {transfers, learners, joint_consensus, snapshots};

}  // namespace

bool writes(const Scenario& scenario, Setting setting) {
    const auto& lines = scenario.source.setup;
    return std::any_of(lines.begin(), lines.end(), [setting](const SetupLine& line) {
        return line.settings.contains(setting);
    });
}

std::set<Feature> features_of(const Scenario& scenario) {
    const Setup& setup = scenario.setup;
    std::set<Feature> used;
    const std::uint64_t every = setup.raft.snapshot_every;
    const bool is_chosen =
        writes(scenario, Setting::raft_snapshot_every) || every != RaftSettings().snapshot_every;
    if (is_chosen && every > 0) used.insert(snapshots);
    if (setup.learners > 0) used.insert(learners);
    if (setup.spares > 0) used.insert(membership);
    if (setup.raft.reads == ReadMode::lease) used.insert(leases);
    std::vector<Selector> wiped;
    for (const Step& step : scenario.steps) {
        if (const auto* fault = std::get_if<FaultStep>(&step.action))
            if (const auto* on = std::get_if<OnMachines>(&fault->fault);
                on && is_permanent(on->fault))
                wiped.push_back(on->who);
        for (const Selector& who : wiped)
            if (step.action == Action(Administration{Administration::Kind::add, who}))
                used.insert(replacement);
        if (const auto* request = std::get_if<Administration>(&step.action))
            used.insert(of_steps[static_cast<int>(request->kind)]);
        if (const auto* chaos = std::get_if<Chaos>(&step.action))
            for (const ChaosClause& clause : chaos->clauses)
                if (const auto* request = std::get_if<ChaosRequest>(&clause.action))
                    used.insert(of_chaos[static_cast<int>(request->kind)]);
    }
    return used;
}

}  // namespace whitewater::scenarios
