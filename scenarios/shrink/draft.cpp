// Converts between scenarios and drafts.
#include "scenarios/shrink/draft.hpp"

#include <utility>

namespace whitewater::scenarios {

Draft draft_of(const Scenario& scenario) {
    Draft draft;
    draft.setup = scenario.setup;
    for (const Step& step : scenario.steps) {
        const auto* wait = std::get_if<Wait>(&step.action);
        if (wait != nullptr && step.depth == 0)
            draft.rest = draft.rest + wait->lasting;
        else
            draft.steps.push_back(
                {std::exchange(draft.rest, {}), step.action, step.depth, step.is_quality});
    }
    return draft;
}

Scenario scenario_of(const Draft& draft) {
    Scenario scenario;
    scenario.setup = draft.setup;
    const auto add = [&scenario](Action action, std::uint32_t depth) {
        Step step;
        step.action = std::move(action);
        step.depth = depth;
        scenario.steps.push_back(std::move(step));
    };
    for (const Draft::TimedStep& step : draft.steps) {
        if (step.after > Duration{}) add(Wait{step.after}, 0);
        add(step.action, step.depth);
        scenario.steps.back().is_quality = step.is_quality;
    }
    if (draft.rest > Duration{}) add(Wait{draft.rest}, 0);
    if (scenario.steps.empty()) add(Wait{milliseconds(1)}, 0);  // a scenario needs a step
    label(scenario);
    return scenario;
}

Draft without_steps(Draft draft, std::size_t first, std::size_t last) {
    Duration& next = last < draft.steps.size() ? draft.steps[last].after : draft.rest;
    for (std::size_t i = first; i < last; ++i) next = next + draft.steps[i].after;
    return without_chunk(std::move(draft), first, last);
}

Draft without_chunk(Draft draft, std::size_t first, std::size_t last) {
    const auto begin = draft.steps.begin();
    draft.steps.erase(begin + static_cast<std::ptrdiff_t>(first),
                      begin + static_cast<std::ptrdiff_t>(last));
    return draft;
}

}  // namespace whitewater::scenarios
