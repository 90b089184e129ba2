// A campaign with a folder: runs its plan, logs each result, and saves and shrinks new failures.
#pragma once

#include <string>

#include "tools/whitewater/campaign/summary.hpp"

namespace whitewater::tools {

struct ExploreOptions : SimulationOptions {
    std::string junit_file;
    bool shrinks = true;
};

// Goes on where the results in the folder end. Prints the report and returns the exit code.
// REQUIRES: the folder is locked.
int run_search(const Plan& plan, const Runs& runs, CampaignFolder& folder,
               const ExploreOptions& options);

// Prints one report for the shards of a search, and returns the exit code. Also writes their
// page, by default to whitewater-out/index.html. REQUIRES: there is at least one folder.
int merge_shards(const Words& folders, const std::string& junit_file, const std::string& html_file);

}  // namespace whitewater::tools
