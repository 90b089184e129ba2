// Looks at the neighbors of a step, to tell whether time has passed around it.
#include "scenarios/language/hints/failed_step.hpp"

#include <algorithm>
#include <iterator>

namespace whitewater::scenarios {

namespace {

std::vector<Step>::const_iterator step_on_line(const Scenario& scenario, int line) {
    return std::find_if(scenario.steps.begin(), scenario.steps.end(),
                        [line](const Step& step) { return step.at.line == line; });
}

bool only_starts_something(const Step& step) {
    if (const auto* operation = std::get_if<ClientOperation>(&step.action))
        return operation->outcomes.empty();
    return std::holds_alternative<FaultStep>(step.action) ||
           std::holds_alternative<Administration>(step.action);
}

// Returns true for a condition such as `term of leader = before`, which limits a number that never
// falls. If that number is too high, waiting can't help.
bool limits_growing_number(const Condition& condition) {
    using enum Comparison;
    Comparison comparison = greater;
    if (const auto* term = std::get_if<TermIs>(&condition.test)) comparison = term->comparison;
    if (const auto* sent = std::get_if<MessageCount>(&condition.test))
        comparison = sent->comparison;
    return comparison == equal || comparison == less || comparison == less_or_equal;
}

}  // namespace

std::vector<std::string> hints_for_failed_step(const Scenario& scenario, int line) {
    const auto step = step_on_line(scenario, line);
    if (step == scenario.steps.end()) return {};
    const auto* expect = std::get_if<Expect>(&step->action);
    const bool follows_wait =
        step != scenario.steps.begin() && std::holds_alternative<Wait>(std::prev(step)->action);
    if (expect == nullptr || follows_wait || limits_growing_number(expect->condition)) return {};
    return {"'expect' checks at once. If you meant to wait for this, write:",
            "  " + print(Await{expect->condition, std::nullopt, seconds(5)})};
}

std::vector<std::string> hints_for_idle_step(const Scenario& scenario, int line) {
    const auto step = step_on_line(scenario, line);
    if (step == scenario.steps.end()) return {};
    const auto* fault = std::get_if<FaultStep>(&step->action);
    if (fault == nullptr || !std::holds_alternative<OnLinks>(fault->fault)) return {};
    const auto next = std::next(step);
    if (next != scenario.steps.end() && !only_starts_something(*next)) return {};
    return {"Faults and operations without '->' take no time. To let messages flow, add:",
            "  wait 100ms"};
}

}  // namespace whitewater::scenarios
