// Questions about a scenario's steps that the runner, the swarm, and the shrinker share.
#pragma once

#include <variant>

#include "scenarios/language/scenario.hpp"

namespace whitewater::scenarios {

// Returns true if the scenario has a step of this kind, such as Chaos or Load.
template <class Kind>
bool has_step_of(const Scenario& scenario) {
    for (const Step& step : scenario.steps)
        if (std::holds_alternative<Kind>(step.action)) return true;
    return false;
}

}  // namespace whitewater::scenarios
