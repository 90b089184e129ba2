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
Draft without_steps(Draft draft, std::size_t first, std::size_t last);

// Also removes the pause before each of them.
Draft without_chunk(Draft draft, std::size_t first, std::size_t last);

// Each function returns drafts that differ from this one in one respect, the simplest first. They
// need not be valid scenarios. Simplifying again and again always ends.

// One pause less: it goes, with or without its step, or joins a neighbor.
std::vector<Draft> with_fewer_pauses(const Draft& draft);
// Fewer servers, fewer clients. An odd number of servers is simpler than the even one below it.
std::vector<Draft> with_fewer_machines(const Draft& draft);
// The defaults of all options of the adapter, and of each one.
std::vector<Draft> with_fewer_options(const Draft& draft);
// The default of each setting that has another value.
std::vector<Draft> with_default_settings(const Draft& draft);
// Faults without options and with fewer nodes, loads with less variety.
std::vector<Draft> with_simpler_step(const Draft& draft, std::size_t step);
// Shorter and rounder pauses, durations, and amounts. The pause at the end has the index after that
// of the last step.
std::vector<Draft> with_rounder_times(const Draft& draft, std::size_t step);
// The values 1, 2, 3, and so on, in the order in which clients write them.
std::vector<Draft> with_plain_values(const Draft& draft);
// The keys x, y, z, and so on, in the order in which clients use them.
std::vector<Draft> with_plain_keys(const Draft& draft);

// Returns the draft with `just in case` after each `restart` and `resume`. Otherwise they would
// fail without their crash or pause, which could then never be removed.
Draft with_cautious_repairs(Draft draft);
// The step without its `just in case`, and then the draft without that step.
std::vector<Draft> without_caution(const Draft& draft, std::size_t step);

// The steps begin when there is a leader, not after some time.
std::vector<Draft> with_leader_first(const Draft& draft);

}  // namespace whitewater::scenarios
