// The events that connect the steps of a scenario with its failure.
#pragma once

#include "kv/explanation/builder/steps.hpp"
#include "kv/explanation/builder/trace_index.hpp"

namespace whitewater::kv {

// Adds what the scenario's steps did up to the event `horizon`, and the last elections, crashes,
// restarts, and changes of members. Adds no event that `steps` has.
void add_milestones(TraceIndex& trace, sim::Seq horizon, sim::Seq first_violation, Steps& steps);

}  // namespace whitewater::kv
