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

Draft without_steps(const Draft& draft, std::size_t first, std::size_t last) {
    Draft shorter = draft;
    Duration pause;
    for (std::size_t i = first; i < last; ++i) pause = pause + draft.steps[i].after;
    Duration& next = last < draft.steps.size() ? shorter.steps[last].after : shorter.rest;
    next = next + pause;
    const auto begin = shorter.steps.begin();
    shorter.steps.erase(begin + static_cast<std::ptrdiff_t>(first),
                        begin + static_cast<std::ptrdiff_t>(last));
    return shorter;
}

}  // namespace whitewater::scenarios
