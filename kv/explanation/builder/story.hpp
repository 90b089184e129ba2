// Weaves the steps of the scenario into an explanation.
#pragma once

#include <vector>

#include "kv/explanation/builder/trace_index.hpp"

namespace whitewater::kv {

// Returns the events of the scenario's steps up to the event `horizon`.
std::vector<sim::Seq> scenario_steps(const TraceIndex& trace, sim::Seq horizon);

// Returns the explanation with each step that the scenario took up to its failure, and with what
// that step did. A scenario with more than 60 such steps hasn't been shrunk, so it is left out.
std::vector<Step> with_scenario(TraceIndex& trace, std::vector<Step> explanation,
                                sim::Seq first_violation);

}  // namespace whitewater::kv
