// A scenario in the form in which the shrinker changes it: steps, and the time between them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "scenarios/language/scenario.hpp"

namespace whitewater::scenarios {

// If a step is removed, the others keep their times, because the pause before it is added to the
// next one.
struct Draft {
    struct TimedStep {
        Duration after;  // the pause before the step
        Action action;
        std::uint32_t depth = 0;  // as in Step
        bool is_quality = false;  // as in Step
    };

    Setup setup;  // its seed belongs to the failure
    std::vector<TimedStep> steps;
    Duration rest;  // the pause after the last step
};

Draft draft_of(const Scenario& scenario);
// Returns the draft as a labeled scenario.
Scenario scenario_of(const Draft& draft);

// Removes the steps with an index in first..last - 1.
Draft without_steps(const Draft& draft, std::size_t first, std::size_t last);

}  // namespace whitewater::scenarios
