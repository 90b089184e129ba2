// Simpler variants of a draft, which the shrinker tries one after another.
#pragma once

#include <cstddef>
#include <vector>

#include "scenarios/shrink/draft.hpp"

namespace whitewater::scenarios {

// Each function returns drafts that differ from this one in one respect, the simplest first. They
// need not be valid scenarios. Simplifying again and again always ends.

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
