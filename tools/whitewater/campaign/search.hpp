// Runs the plan of `explore` or `test`, and logs each result, so that another process can go on.
#pragma once

#include <cstdint>
#include <optional>

#include "tools/whitewater/campaign/pipeline.hpp"

namespace whitewater::tools {

class Search {
  public:
    // When failures are shrunk. `explore` does it during the search. `test` waits, because it
    // shrinks only one example of each cause.
    enum class Shrinking : std::uint8_t { meanwhile, afterwards };

    // The arguments must outlive the search. The plan's scenarios are the pipeline's first ones.
    // REQUIRES: the folder is locked.
    Search(const Runs& runs, CampaignFolder& folder, Pipeline& pipeline, Shrinking shrinking)
        : runs_(runs), folder_(folder), pipeline_(pipeline), shrinking_(shrinking) {}

    // Counts the results that the folder has already logged, and runs the rest of the plan. `task`
    // is Runs::task(), or a wrapper of it. Returns an exit code if the folder can't be read or
    // written.
    std::optional<int> run(const Task& task);

    bool is_complete() const { return progress_.is_complete(plan_); }
    bool has_time_to_shrink() const;

  private:
    bool searches_first() const;
    bool take(const RunId& run, const ScenarioAnswer& answer);
    void shrink_while(const std::function<bool()>& has_time);
    void show_progress();

    const Runs& runs_;
    const Plan& plan_ = runs_.plan();
    const SimulationOptions& options_ = runs_.options();
    CampaignFolder& folder_;
    Pipeline& pipeline_;
    Shrinking shrinking_;
    ShardProgress progress_;
    ShardProgress at_start_;
    Stopwatch watch_;
    Duration last_log_line_;  // when progress was last printed, by `watch_`
    Duration last_page_;
    bool is_on_terminal_ = ProgressLine::is_visible();
};

}  // namespace whitewater::tools
