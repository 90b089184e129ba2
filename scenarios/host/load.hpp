// Loads traces and scenario files. All scenarios are checked before any runs.
#pragma once

#include <string>
#include <vector>

#include "scenarios/host/library.hpp"
#include "scenarios/host/notifier.hpp"
#include "scenarios/language/scenario.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::host {

// Returns the scenario in one file, or its errors.
Result<scenarios::Scenario> load_scenario(const ScenarioFile& file);

// Returns the scenarios of `files` with the `settings` of --set applied, or all their errors.
Result<std::vector<scenarios::Scenario>> load_scenarios(const std::vector<ScenarioFile>& files,
                                                        const Words& settings, Notifier& notifier);

// Returns the trace in a file of either format, or its errors.
Result<sim::Trace> load_trace(const std::string& file);

}  // namespace whitewater::host
