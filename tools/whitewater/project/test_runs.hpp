// The runs of `whitewater test`: the kept failures, the scenarios, and the search.
//
// Only all runs together show which failures are known. So a failed run waits here, and reaches the
// summary when its cause is settled.
#pragma once

#include <map>
#include <vector>

#include "scenarios/cause/failed_runs.hpp"
#include "tools/whitewater/campaign/engine.hpp"
#include "tools/whitewater/project/test_plan.hpp"
#include "tools/whitewater/support/progress.hpp"

namespace whitewater::tools {

// A kept example that still fails as it did.
struct LivingExample {
    const scenarios::KeptFailure* kept = nullptr;
    const scenarios::KeptExample* example = nullptr;
    scenarios::Cause cause;
};

class TestRuns {
  public:
    // The plan must outlive this object.
    explicit TestRuns(const TestPlan& plan);

    // Ends early after Ctrl-C.
    void run_all();

    Summary& summary() { return summary_; }
    const Baseline& advice() const { return advice_; }
    const std::vector<LivingExample>& living() const { return living_; }
    const std::vector<const scenarios::KeptFailure*>& gone() const { return gone_; }
    std::uint64_t drawn() const { return drawn_; }

    scenarios::RunList waiting() { return failed_.all(); }
    // Counts a waiting run. `owner` has its cause, and is null if that is new.
    void settle(const scenarios::FailedRun& failed, const scenarios::KeptFailure* owner);

    // These return how to repeat a waiting run.
    scenarios::Scenario scenario_of(const RunId& run) const;
    SimulationOptions options_of(const RunId& run) const;
    std::string command_for(const RunId& run) const;

  private:
    void retry(const scenarios::KeptFailure& kept, std::size_t position);
    void run_scenarios();
    void search(std::size_t position, std::optional<Duration> lasting);
    void run_part(Campaign part, const SimulationOptions& options);
    void hold(const RunRecord& record);
    void count_in_summary(RunRecord record, const scenarios::KeptFailure* owner);
    void show_progress(double done, const std::string& part);

    const TestPlan& test_;
    // Its scenarios are the files, the kept failures, and the search.
    Plan plan_;
    std::size_t first_search_ = test_.scenarios.size() + test_.kept.size();
    Summary summary_{plan_};
    Baseline advice_;
    std::vector<LivingExample> living_;
    std::vector<const scenarios::KeptFailure*> gone_;
    scenarios::FailedRuns failed_;
    std::map<RunId, RunRecord> records_;               // of the waiting runs
    std::map<RunId, scenarios::Scenario> kept_forms_;  // that have failed
    std::uint64_t count_ = 0;
    std::uint64_t drawn_ = 0;  // by the swarm
    std::uint64_t failures_ = 0;
    Stopwatch watch_;
    Duration next_log_line_;
    ProgressLine line_;
};

}  // namespace whitewater::tools
