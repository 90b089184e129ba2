// Carries out a campaign: runs its plan, logs each result, and saves and shrinks new failures.
#pragma once

#include <chrono>
#include <string>

#include "tools/whitewater/campaign/summary.hpp"
#include "tools/whitewater/support/progress.hpp"

namespace whitewater::tools {

struct ExploreOptions : SimulationOptions {
    std::string junit_file;
    bool shrinks = true;
};

class Explorer {
  public:
    // All arguments must outlive the explorer. REQUIRES: the folder is locked.
    Explorer(const Plan& plan, const Runs& runs, CampaignFolder& folder,
             const ExploreOptions& options)
        : plan_(plan), runs_(runs), folder_(folder), options_(options) {}

    // Goes on where the results in the folder end. Prints the report and returns the exit code.
    int run();

  private:
    using Clock = std::chrono::steady_clock;

    void complete_earlier_failures();
    void search();
    bool take(const Outcome& outcome);
    bool is_new_failure(const RunRecord& record) const;
    void save_failure(const RunId& run, const scenarios::RunResult& result);
    void show_progress();
    Duration time_since_start() const;
    int conclude();

    const Plan& plan_;
    const Runs& runs_;
    CampaignFolder& folder_;
    const ExploreOptions& options_;
    Summary summary_{plan_};
    ShardProgress progress_;
    ShardProgress at_start_;
    Clock::time_point started_;
    Duration next_progress_;  // since the start
    ProgressLine line_;
};

}  // namespace whitewater::tools
