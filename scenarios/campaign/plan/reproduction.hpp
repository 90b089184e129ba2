// The command that repeats a run, and the lines that suggest one.
#pragma once

#include <string>

#include "scenarios/campaign/plan/plan.hpp"

namespace whitewater::campaign {

// The file name that messages use for a scenario that was generated from its seed.
inline constexpr const char* random_scenario_name = "a random scenario";

// Returns "whitewater run FILE --seed N", or "whitewater replay --seed N" for
// `random_scenario_name`. It has all options that can change a run or its verdict, quoted for a
// shell.
std::string command_to_run(const SimulationOptions& options, const std::string& file,
                           const Seeds& seeds);
// Returns the command for one run of a search. It needs nothing from the campaign's folder.
// `known` has further words for --known.
std::string command_to_repeat(const Plan& plan, const RunId& run,
                              const std::set<std::string>& known = {});

// Returns the command that repeats the run in a trace, which holds its scenario and its settings.
std::string command_to_replay(const SimulationOptions& options, const std::string& trace);

// Returns the lines that suggest a command. `purpose` is an imperative.
std::string next_step(std::string_view purpose, const std::string& command);

// The reminder that --verbose prints below a failure and its command.
inline constexpr const char* advice_to_explain = "next, add --explain to see each step\n";

}  // namespace whitewater::campaign
