// Runs a scenario with one seed, from the first boot to the verdict.
#pragma once

#include <optional>
#include <string>

#include "scenarios/language/scenario.hpp"
#include "scenarios/run/setup/run_options.hpp"
#include "scenarios/verdict/run_result.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::scenarios {

// Runs the scenario. REQUIRES: missing_features(scenario) is empty.
RunResult run(const Scenario& scenario, const RunOptions& options);

// Runs the scenario twice and compares the traces. If they differ, the result has a finding that
// shows the first different event. If the second run is interrupted, there is nothing to compare,
// and the result is that of the first if it failed, or else that of the second.
RunResult run_twice(const Scenario& scenario, const RunOptions& options);

// Describes the first difference between two traces. Returns nullopt if they are equal.
std::optional<std::string> first_difference(const sim::Trace& first, const sim::Trace& second);

}  // namespace whitewater::scenarios
