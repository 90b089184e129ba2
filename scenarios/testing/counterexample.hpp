// The folder of a test's failure, and the command that repeats it.
#pragma once

#include <optional>
#include <string>

#include "scenarios/testing/property_executor.hpp"

namespace whitewater::testing {

// Returns a few lines about the first finding.
std::string finding_text(const scenarios::Scenario& scenario, const scenarios::RunResult& result);

// Shrinks the failure of the test `name`, and saves it. Returns what to print after finding_text().
std::string save_counterexample(const scenarios::Scenario& scenario,
                                const scenarios::RunResult& result, const std::string& name,
                                PropertyExecutor& executor);

// Returns the file to run in place of the test `name`, if WHITEWATER_REPLAY names its folder.
std::optional<std::string> scenario_to_replay(const std::string& name);

}  // namespace whitewater::testing
