// Orders the findings of a run in time.
#include "scenarios/triage/causes/failure_pattern.hpp"

#include <algorithm>
#include <tuple>

#include "raft/invariants/safety/known.hpp"
#include "scenarios/shrink/draft.hpp"
#include "sim/base/hash.hpp"

namespace whitewater::scenarios {

bool is_broken_rule(const std::string& symptom) {
    const std::optional<raft::Check> check = finding_kind(symptom).check;
    return check && !is_property(*check);
}

// Returns the finding with which the run began to fail. Several findings of one instant are
// reported in no useful order, so this puts causes first. A store that loses an entry comes before
// the rule that notices the loss, and a broken rule comes before the properties that it can break.
const Finding& earliest_finding(const RunResult& result) {
    const auto order = [](const Finding& finding) {
        return std::tuple(finding.at, !finding.kind.is(Family::storage),
                          !is_broken_rule(finding.id), finding.event);
    };
    const Finding* first = &*std::ranges::min_element(result.findings, {}, order);
    for (const Finding& finding : result.findings)
        if (finding.at == first->at && is_broken_rule(finding.id) && is_broken_rule(first->id) &&
            can_lead_to(*finding.kind.check, *first->kind.check))
            first = &finding;
    return *first;
}

std::string beginning_of(const RunResult& result) {
    const Finding& first = earliest_finding(result);
    return beginning_of_pattern({.symptom = first.id, .ingredients = ingredients_of(first)});
}

std::string beginning_of_pattern(const FailurePattern& pattern) {
    for (const std::string& name : pattern.ingredients)
        if (kind_of_ingredient(name) == IngredientKind::exit_path)
            return pattern.symptom + " " + name;
    return pattern.symptom;
}

Ingredients ingredients_of(const RunResult& result, const sim::Trace& trace, const Setup& setup,
                           const GuestRaft* guest) {
    Ingredients ingredients = ingredients_of(trace, earliest_finding(result));
    ingredients.merge(ingredients_of(setup, guest));
    return ingredients;
}

bool is_about_steps(const Finding& finding) {
    return finding.is_of_step() || finding.verdict == Verdict::vacuous;
}

FailurePattern within(const Scenario& scenario, const Finding& finding, FailurePattern pattern) {
    if (!is_about_steps(finding) || pattern.symptom != finding.id) return pattern;
    Draft steps = draft_of(scenario);
    steps.setup = {};
    steps.setup.nodes = scenario.setup.nodes;
    return {fmt::format("{} in {:016x}", pattern.symptom, hash_text(print(scenario_of(steps))))};
}

// Looks for the exact form of the suffix, because a journal of format 1 has signatures instead of
// IDs, and a signature may contain " in ", too.
std::string id_without_hash(const std::string& symptom) {
    const std::size_t start = symptom.rfind(" in ");
    const bool has_steps =
        start != std::string::npos &&
        symptom.size() - start == std::string_view(" in 0123456789abcdef").size();
    return has_steps ? symptom.substr(0, start) : symptom;
}

}  // namespace whitewater::scenarios
