// Prints the failure of one run, for `run` and `replay`.
#pragma once

#include <string>

#include "scenarios/runner/run.hpp"

namespace whitewater::tools {

// Prints the failure, how it happened, and the command that repeats it. Each finding appears once.
// If `trace` is null, there is no explanation.
void print_failure(const scenarios::Scenario& scenario, const scenarios::RunResult& result,
                   const std::string& command, const sim::Trace* trace);

// Returns the lines that suggest a command. `purpose` is an imperative.
std::string next_step(std::string_view purpose, const std::string& command);

// Suggests to repeat a command of ours with --explain.
std::string next_step_to_explain(std::string command);

}  // namespace whitewater::tools
