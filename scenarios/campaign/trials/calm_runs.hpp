// Finds the delays and lost requests that a change has brought; see swarm/calm_scenario.hpp.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "scenarios/campaign/runs/runs.hpp"
#include "scenarios/triage/suspect.hpp"

namespace whitewater::campaign {

// A calm run that the summary has to show.
struct CalmExample {
    scenarios::Scenario scenario;
    // The failures that count, with their verdicts. The run's others are dropped. Without any, the
    // run is the example of a known ID.
    std::vector<scenarios::Suspect> suspects{};
};

struct CalmRuns {
    std::map<std::uint64_t, CalmExample> examples{};  // by seed
    std::string summary{};                            // one line
};

// Runs `count` calm scenarios from the search's first seed on, and compares their failures with the
// base. `show_progress` gets the share that is done. REQUIRES: the search's options have a base.
CalmRuns compare_calm_runs(const Runs& search, std::uint64_t count,
                           const std::function<void(double)>& show_progress);

}  // namespace whitewater::campaign
