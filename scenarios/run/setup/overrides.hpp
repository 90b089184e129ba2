// Implements `--set nodes=7`, which overrides a scenario's setup.
#pragma once

#include <string>
#include <vector>

#include "scenarios/language/scenario.hpp"

namespace whitewater::scenarios {

// Applies `settings` to the scenario. Each one is a setup line with "=" before its value:
// "nodes=7", "network loss=5%", "raft pre-vote=off". Other settings keep their values. Returns the
// mistakes; if there are any, the scenario may be partly changed. Adds each setting to `named`,
// unless that is null.
std::vector<Diagnostic> override_setup(Scenario& scenario, const std::vector<std::string>& settings,
                                       std::set<Setting>* named = nullptr);

}  // namespace whitewater::scenarios
