// Works out what `whitewater test` runs, from whitewater.toml and the command line.
#pragma once

#include <optional>
#include <vector>

#include "scenarios/failure/project/kept_failure.hpp"
#include "tools/whitewater/campaign/explorer.hpp"
#include "tools/whitewater/project/baseline.hpp"

namespace whitewater::tools {

struct TestPlan {
    scenarios::Project project;
    std::vector<scenarios::KeptFailure> kept;
    std::optional<Baseline> baseline;
    bool saves_baseline = false;

    ExploreOptions options;
    std::vector<scenarios::Scenario> scenarios;
    std::optional<Seeds> scenario_seeds;  // nullopt: each scenario's own seeds

    bool searches = true;
    SimulationOptions search_options;  // `options`, and the `set` of whitewater.toml
    Plan search;
    bool has_fresh_seeds = false;
    bool is_resumed = false;

    // These describe `options.base`, the version to compare with, if there is one.
    std::string base_name;  // as for --base
    std::string base_title;
    bool fails_unattributed = false;
};

// Reads all files, builds the adapter, and opens it. Returns the exit code if that fails.
// REQUIRES: `plan.project` is set, and its folder is the working directory.
std::optional<int> complete(TestPlan& plan, Parsed parsed);

}  // namespace whitewater::tools
