// Labels a step by its text, and counts the earlier steps with the same one.
#include "scenarios/language/print/print.hpp"
#include "scenarios/language/scenario.hpp"
#include "scenarios/language/step_queries.hpp"

namespace whitewater::scenarios {

namespace {

// Returns the step's text without the parts that don't change what happens.
std::string cause_of(const Step& step) {
    Action alone = step.action;
    std::visit(
        [](auto& one) {
            if constexpr (requires { one.is_precaution; }) one.is_precaution = false;
            if constexpr (requires { one.just_with; }) one.just_with.reset();
            if constexpr (requires { one.condition; }) one.condition.just_with.reset();
        },
        alone);
    if (auto* operation = std::get_if<ClientOperation>(&alone)) {
        operation->outcomes.clear();
        operation->name.clear();
    }
    return alone == step.action ? step.text : print(alone);
}

}  // namespace

void Labeler::label(Step& step) {
    // A check with `just with` becomes a `wait` for some Rafts, and `ideally wait` is no step.
    step.is_quality = step.is_quality && can_be_quality(step.action);
    step.text = print(step.action);
    step.cause = cause_of(step);
    step.ordinal = steps_with_[step.cause]++;
    auto* chaos = std::get_if<Chaos>(&step.action);
    if (chaos == nullptr) return;
    for (ChaosClause& clause : chaos->clauses) {
        ChaosClause alone = clause;
        alone.is_precaution = false;
        clause.text = print(alone);
        clause.ordinal = clauses_with_[clause.text]++;
    }
}

void label(Scenario& scenario) {
    Labeler labeler;
    for (Step& step : scenario.steps) labeler.label(step);
}

}  // namespace whitewater::scenarios
