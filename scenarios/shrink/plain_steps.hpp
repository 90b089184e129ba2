// Writes a random run without chance: each fault, and each operation, at its own time.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "scenarios/language/scenario.hpp"
#include "scenarios/shrink/draft.hpp"
#include "scenarios/verdict/findings/verdict.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::scenarios {

// How `load` steps are written. Written as single operations, a load gets other IDs, and so its
// messages get other latencies. If the loads stay, the run stays the same.
enum class Loads : std::uint8_t { kept, written_out };

// Returns a scenario with what happened in the recorded run until it failed, and with its seed.
// Chaos becomes single faults, and the selectors of faults become the nodes that they matched.
// Conditions are left out, unless one is the failure, or the run would differ without it. Returns
// nullopt if the language can't express the run.
//
// With Loads::kept, it is the same run, with two exceptions. A fault of a chaos may change places
// with another event of the same microsecond. And the operations in a `repeat` block get other IDs.
std::optional<Scenario> plain_steps(const Scenario& scenario, const sim::Trace& trace,
                                    const Finding& failure, Loads loads);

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
