// Writes what the liveness phase of a recorded run did as ordinary steps.
#pragma once

#include <optional>
#include <vector>

#include "scenarios/shrink/draft.hpp"
#include "scenarios/verdict/verdict.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::scenarios {

// Returns drafts with `liveness off` that continue `plain` with steps for what the phase did up to
// the failure. An operation from a step gets other random latencies than the phase's did, so a
// draft may no longer fail. Therefore there are several, with different values and final waits.
// REQUIRES: `plain` is what plain_steps() returned for this trace.
std::vector<Draft> with_phase_as_steps(const Scenario& plain, const sim::Trace& trace,
                                       const Finding& failure);

// Returns the scenario followed by the repairs with which its liveness phase began, or nullopt if
// there were none. A restart that another repair may have made needless is `just in case`.
std::optional<Draft> with_repairs(const Scenario& scenario, const sim::Trace& trace);

}  // namespace whitewater::scenarios
