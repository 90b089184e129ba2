// A campaign without a folder: runs one scenario after the other, and prints the results.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "scenarios/language/scenario.hpp"
#include "tools/whitewater/campaign/options/seeds.hpp"
#include "tools/whitewater/campaign/options/simulation_options.hpp"

namespace whitewater::tools {

// The options of `whitewater run`.
struct RunCommandOptions : SimulationOptions {
    std::vector<scenarios::Scenario> scenarios;
    std::optional<Seeds> seeds;  // nullopt: the seeds of the scenario
    std::string trace_file;
    std::string html_file;   // the replay page
    std::string out_folder;  // for the folders of failures; empty: there are none
    bool explain = false;    // explain failures step by step
    bool quiet = false;
};

// Runs every scenario with all its seeds, each run in a worker process. Returns the exit code of
// the worst verdict. The output doesn't depend on the number of jobs.
int run_scenarios(const RunCommandOptions& options);

}  // namespace whitewater::tools
