// Labels a step by its text, and counts the earlier steps with the same one.
#include "scenarios/language/print/print.hpp"
#include "scenarios/language/scenario.hpp"
#include "scenarios/language/step_queries.hpp"

namespace whitewater::scenarios {

namespace {

// Returns the text before the last occurrence of these words. REQUIRES: a space precedes one.
std::string text_before(std::string_view words, const std::string& text) {
    return text.substr(0, text.rfind(words) - 1);
}

// Returns the step's text without the parts that don't change what happens.
std::string cause_of(const Step& step) {
    if (const auto* operation = std::get_if<ClientOperation>(&step.action)) {
        if (operation->outcomes.empty() && operation->name.empty()) return step.text;
        ClientOperation alone = *operation;
        alone.outcomes.clear();
        alone.name.clear();
        return print(alone);
    }
    const auto* fault = std::get_if<FaultStep>(&step.action);
    const auto* load = std::get_if<Load>(&step.action);
    if ((fault != nullptr && fault->is_precaution) || (load != nullptr && load->is_precaution))
        return text_before(precaution, step.text);
    return just_with(step.action) ? text_before("just with", step.text) : step.text;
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
        clause.text = print(clause);
        if (clause.is_precaution) clause.text = text_before(precaution, clause.text);
        clause.ordinal = clauses_with_[clause.text]++;
    }
}

void label(Scenario& scenario) {
    Labeler labeler;
    for (Step& step : scenario.steps) labeler.label(step);
}

}  // namespace whitewater::scenarios
