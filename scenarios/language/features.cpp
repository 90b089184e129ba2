// Finds the features that the setup, the steps, and the chaos of a scenario use.
#include "scenarios/language/features.hpp"

#include <algorithm>
#include <vector>

#include "scenarios/language/step_table.hpp"
#include "scenarios/language/vocabulary.hpp"

namespace whitewater::scenarios {

namespace {

using enum Feature;

void add_requests_of_chaos(const Scenario& scenario, std::set<Feature>& used) {
    for (const Step& step : scenario.steps) {
        const auto* chaos = std::get_if<Chaos>(&step.action);
        if (chaos == nullptr) continue;
        for (const ChaosClause& clause : chaos->clauses) {
            if (!std::holds_alternative<ChaosRequest>(clause.action)) continue;
            for (const StepRow* row : rows_of(clause.action))
                if (row->need) used.insert(*row->need);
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
    return std::ranges::any_of(
        lines, [setting](const SetupLine& line) { return line.settings.contains(setting); });
}

std::set<Feature> requirements_of(const Scenario& scenario) {
    std::set<Feature> used = scenario.setup.requirements.value_or(std::set<Feature>());
    for (const RowUse& use : needs_of_lines(scenario))
        if (use.step == nullptr || std::holds_alternative<Administration>(use.step->action))
            used.insert(*use.row->need);
    add_requests_of_chaos(scenario, used);
    return used;
}

std::set<Feature> features_of(const Scenario& scenario) {
    const RaftSettings& raft = scenario.setup.raft;
    std::set<Feature> used = requirements_of(scenario);
    const bool is_chosen = writes(scenario, Setting::raft_snapshot_every) ||
                           raft.snapshot_every != RaftSettings().snapshot_every;
    if (is_chosen && raft.snapshot_every > 0) used.insert(snapshots);
    if (raft.reads == ReadMethod::lease) used.insert(leases);
    return used;
}

std::optional<Feature> feature_for(const SettingRow& row) {
    if (const auto* const mode = std::get_if<ReadMethod*>(&row.field)) {
        if (**mode == ReadMethod::lease) return leases;
        return **mode == ReadMethod::index ? std::optional(read_index) : std::nullopt;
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
