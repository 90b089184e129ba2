// Finds the features that the setup, the steps, and the chaos of a scenario use.
#include "scenarios/language/features.hpp"

#include <algorithm>
#include <vector>

#include "scenarios/language/vocabulary.hpp"

namespace whitewater::scenarios {

namespace {

using enum Feature;

// In the order of Administration::Kind and of ChaosRequest::Kind.
constexpr Feature of_steps[] = {transfers,  membership,      learners, learners,
                                membership, joint_consensus, snapshots};
constexpr Feature of_chaos[] = {transfers, membership, joint_consensus, snapshots};

// Returns the nodes of a selector such as "n1 n3..n5"; nullopt if they depend on the run.
std::optional<NodeSet> literal_nodes(const Selector& who) {
    if (!who.except.empty()) return std::nullopt;
    NodeSet nodes;
    for (const SelectorItem& item : who.items) {
        if (item.pick != Pick::node && item.pick != Pick::range) return std::nullopt;
        const NodeId last = item.pick == Pick::range ? item.last : item.node;
        for (NodeId id = item.node; id <= last; ++id.value) nodes.insert(id);
    }
    return nodes;
}

// Follows the members from step to step, for as long as they are the same in every run.
void add_kinds_of_changes(const Scenario& scenario, std::set<Feature>& used) {
    using Kind = Administration::Kind;
    NodeSet voters = NodeSet::first(scenario.setup.nodes);
    NodeSet removed;
    for (const Step& step : scenario.steps) {
        const auto* request = std::get_if<Administration>(&step.action);
        if (request == nullptr || request->kind == Kind::transfer ||
            request->kind >= Kind::snapshot)
            continue;
        const std::optional<NodeSet> who = literal_nodes(request->who);
        const std::optional<NodeSet> demoted =
            literal_nodes(request->learners.value_or(Selector{}));
        if (!who || !demoted) return;
        if (!(*demoted & voters).is_empty()) used.insert(demotion);
        if (request->kind == Kind::add_learner && !(*who & voters).is_empty())
            used.insert(demotion);
        if (request->kind != Kind::remove && !(*who & removed).is_empty()) used.insert(reused_ids);
        if (request->kind == Kind::members) {
            removed = removed | (voters - *who - *demoted);
            voters = *who;
        } else if (request->kind == Kind::add || request->kind == Kind::promote) {
            voters = voters | *who;
        } else {
            if (request->kind == Kind::remove) removed = removed | *who;
            voters = voters - *who;
        }
        if (voters.size() == 1) used.insert(single_voter);
        if (voters.size() == 2) used.insert(two_voters);
        if (request->lasting) return;  // it may fail
    }
}

void add_requests(const Scenario& scenario, std::set<Feature>& used) {
    std::vector<Selector> wiped;
    for (const Step& step : scenario.steps) {
        if (const auto* fault = std::get_if<FaultStep>(&step.action))
            if (const auto* on = std::get_if<OnMachines>(&fault->fault);
                on && is_permanent(on->fault))
                wiped.push_back(on->who);
        for (const Selector& who : wiped)
            if (step.action == Action(Administration{Administration::Kind::add, who}))
                used.insert(replacement);
        if (const auto* request = std::get_if<Administration>(&step.action);
            request && request->operation.empty()) {
            used.insert(of_steps[static_cast<int>(request->kind)]);
            if (request->learners) used.insert(learners);
        }
        if (const auto* chaos = std::get_if<Chaos>(&step.action))
            for (const ChaosClause& clause : chaos->clauses)
                if (const auto* request = std::get_if<ChaosRequest>(&clause.action);
                    request && request->operation.empty()) {
                    used.insert(of_chaos[static_cast<int>(request->kind)]);
                    if (request->kind == ChaosRequest::Kind::any_members &&
                        std::holds_alternative<Selector>(request->who))
                        used.insert(learners);
                }
    }
}

}  // namespace

template <>
std::string_view noun<Feature>() {
    return "a requirement";
}
template <>
std::span<const Entry<Feature>> entries<Feature>() {
    static const std::vector<Entry<Feature>> table = [] {
        std::vector<Entry<Feature>> all;
        for (const FeatureRow& row : feature_rows) all.push_back({row.word, row.feature});
        return all;
    }();
    return table;
}

bool writes(const Scenario& scenario, Setting setting) {
    const auto& lines = scenario.source.setup;
    return std::any_of(lines.begin(), lines.end(), [setting](const SetupLine& line) {
        return line.settings.contains(setting);
    });
}

std::set<Feature> requirements_of(const Scenario& scenario) {
    const Setup& setup = scenario.setup;
    std::set<Feature> used = setup.requirements.value_or(std::set<Feature>());
    if (setup.nodes == 1) used.insert(single_voter);
    if (setup.nodes == 2) used.insert(two_voters);
    if (setup.learners > 0) used.insert(learners);
    if (setup.spares > 0) used.insert(membership);
    if (!setup.logs.empty()) used.insert(own_raft);  // only it can read such entries
    add_requests(scenario, used);
    add_kinds_of_changes(scenario, used);
    return used;
}

std::set<Feature> features_of(const Scenario& scenario) {
    const RaftSettings& raft = scenario.setup.raft;
    std::set<Feature> used = requirements_of(scenario);
    const bool is_chosen = writes(scenario, Setting::raft_snapshot_every) ||
                           raft.snapshot_every != RaftSettings().snapshot_every;
    if (is_chosen && raft.snapshot_every > 0) used.insert(snapshots);
    if (raft.reads == ReadMode::lease) used.insert(leases);
    return used;
}

std::optional<Feature> feature_for(const SettingRow& row) {
    if (const auto* const mode = std::get_if<ReadMode*>(&row.field)) {
        if (**mode == ReadMode::lease) return leases;
        return **mode == ReadMode::index ? std::optional(read_index) : std::nullopt;
    }
    const auto* const is_on = std::get_if<bool*>(&row.field);
    const auto* const count = std::get_if<std::uint64_t*>(&row.field);
    const bool is_off =
        (is_on != nullptr && !**is_on) ||
        (count != nullptr && **count == 0 && row.values.form == SettingRow::Form::positive_or_off);
    return is_off ? row.uses.guests.if_off : row.uses.guests.need;
}

std::optional<Feature> just_with(const Action& action) {
    return std::visit(
        [](const auto& one) -> std::optional<Feature> {
            if constexpr (requires { one.condition; }) return one.condition.just_with;
            if constexpr (requires { one.just_with; }) return one.just_with;
            return std::nullopt;
        },
        action);
}

}  // namespace whitewater::scenarios
