// Loads scenario files. All of them are checked before any runs.
#pragma once

#include <string>
#include <vector>

#include "scenarios/language/scenario.hpp"
#include "tools/whitewater/support/library.hpp"
#include "tools/whitewater/support/words.hpp"

namespace whitewater::tools {

// Returns the scenario in one file, or its errors.
Result<scenarios::Scenario> load_scenario(const ScenarioFile& file);

// Returns the scenarios of `files` with the `settings` of --set applied, or all their errors.
Result<std::vector<scenarios::Scenario>> load_scenarios(const std::vector<ScenarioFile>& files,
                                                        const Words& settings);

}  // namespace whitewater::tools
