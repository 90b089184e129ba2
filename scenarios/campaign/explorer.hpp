// Runs a campaign in a folder: logs each result, and saves and shrinks new failures.
#pragma once

#include <string>

#include "scenarios/campaign/summarize/summary.hpp"

namespace whitewater::campaign {

struct ExploreOptions {
    SimulationOptions simulation{};
    tools::DigestOptions digest{};
    bool shrinks = true;
    bool has_coverage = false;  // --coverage: count the situations, and a library's statements
};

// Runs the scenarios and seeds of `plan`, except the runs that the folder has already logged.
// Prints the report and returns the exit code. REQUIRES: the folder is locked.
int run_search(const Plan& plan, const Runs& runs, CampaignFolder& folder,
               const ExploreOptions& options);

}  // namespace whitewater::campaign
