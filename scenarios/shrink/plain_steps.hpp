// Writes a random run without chance: each fault, and each operation, at its own time.
#pragma once

#include <cstdint>
#include <optional>

#include "scenarios/language/scenario.hpp"
#include "scenarios/verdict/verdict.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::scenarios {

// How `load` steps are written. Written as single operations, a load gets other IDs, and so its
// messages get other latencies. If the loads stay, the run stays the same.
enum class Loads : std::uint8_t { kept, written_out };

// Returns a scenario with what happened in the recorded run until it failed, and with its seed.
// Chaos becomes single faults, and selectors become the nodes that they matched. Conditions are
// left out, unless one of them is the failure. Returns nullopt if the language can't express the
// run.
std::optional<Scenario> plain_steps(const Scenario& scenario, const sim::Trace& trace,
                                    const Finding& failure, Loads loads);

}  // namespace whitewater::scenarios
