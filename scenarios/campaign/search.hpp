// Runs the scenarios and seeds of `explore` or `test`, and logs each result, so that another
// process can resume.
#pragma once

#include <cstdint>

#include "scenarios/campaign/pipeline.hpp"
#include "scenarios/campaign/runs/situations.hpp"
#include "scenarios/host/stopwatch.hpp"

namespace whitewater::campaign {

class ResumableSearch {
  public:
    // Which failures run() shrinks. For `explore`, it is the first with each ID, the gravest first.
    // `test` leaves it to its summary, which shrinks only one example of each cause.
    enum class Shrinking : std::uint8_t { each_id, none };

    // The arguments must outlive the search.
    // REQUIRES: the folder is locked, and the pipeline's list of scenarios begins with those of
    // `runs`, in the same order.
    ResumableSearch(const Runs& runs, CampaignFolder& folder, Pipeline& pipeline,
                    Shrinking shrinking)
        : runs_(runs), folder_(folder), pipeline_(pipeline), shrinking_(shrinking) {}

    // Counts the results that the folder has already logged, and executes the remaining runs.
    // `task` is Runs::task(), or a wrapper of it. `observe` sees each run before the pipeline does.
    // Returns errors if the folder can't be read.
    using Observer = std::function<void(const RunRecord&)>;
    Result<void> run(const workers::WorkerTask& task, Observer observe = {});

    bool is_complete() const { return progress_.is_complete(plan_) || pipeline_.has_failed_fast(); }
    bool has_time_to_shrink() const;
    const SituationGrowth& situations() const { return situations_; }

  private:
    Duration elapsed() const { return at_start_.elapsed + watch_.elapsed(); }
    void count(RunRecord& record);
    bool take(const RunId& run, const ScenarioAnswer& answer);
    void shrink_while(const std::function<bool()>& has_time);
    void report_progress();

    const Runs& runs_;
    const Plan& plan_ = runs_.plan();
    const SimulationOptions& options_ = runs_.options();
    CampaignFolder& folder_;
    Pipeline& pipeline_;
    Observer observe_;
    Shrinking shrinking_;
    SituationGrowth situations_;
    ShardProgress progress_;
    ShardProgress at_start_;
    host::Stopwatch watch_;
    host::Stopwatch since_page_;
};

}  // namespace whitewater::campaign
