// The runs of `whitewater test`: the kept failures, the scenarios, and the search.
#pragma once

#include <map>
#include <optional>

#include "tools/whitewater/campaign/base/trials.hpp"
#include "tools/whitewater/project/test_plan.hpp"
#include "tools/whitewater/project/triage_stage.hpp"

namespace whitewater::tools {

class TestRuns final : RunSource, RunCounter {
  public:
    // Both arguments must outlive this object. REQUIRES: the folder is locked.
    TestRuns(const TestPlan& plan, CampaignFolder& folder);

    // Runs the saved failures, the scenarios, and the search, and compares with the version
    // before the change, if any. Ends early after Ctrl-C. Returns an exit code if the folder can't
    // be read or written.
    std::optional<int> run_all();

    Pipeline& pipeline() { return pipeline_; }
    TriageStage& stage() { return stage_; }
    // REQUIRES: the test has a base.
    const scenarios::ChangeTriage& triage() const { return versions_->triage; }
    const Baseline& advice() const { return advice_; }

    // Returns an object that repeats the test's runs with this version of the Raft.
    Trials trials_with(const std::shared_ptr<Guest>& version, std::function<void()> show_progress);
    void show_progress(double done, const std::string& part);

  private:
    struct Versions {
        explicit Versions(TestRuns& runs);
        void end_workers();

        Trials change;
        Trials base;
        scenarios::ChangeTriage triage;
    };

    std::string command_for(const scenarios::FailedRun& failed) const override;
    std::string folder_for(const scenarios::Finding& finding) const override;
    OriginalRun original(const RunId& run) const override;
    void count(RunRecord record) override;

    void retry_kept();
    scenarios::RetryResult retry(std::size_t index, const scenarios::KeptExample& example);
    void run_scenarios();
    void finish_comparison();
    void take(const RunId& run, const ScenarioAnswer& answer);
    scenarios::Scenario scenario_of(const RunId& run) const;
    SimulationOptions options_of(const RunId& run) const;
    void show_comparison();

    const TestPlan& test_;
    CampaignFolder& folder_;
    const Runs search_;
    // The settings and scenarios of the whole test: the random scenario, if there is a search, then
    // the files, and then one for each failure that `whitewater keep` has saved.
    const Plan plan_;
    const std::size_t first_file_ = test_.searches ? 1 : 0;
    const std::size_t first_kept_ = first_file_ + test_.scenarios.size();
    Pipeline pipeline_;
    std::unique_ptr<Versions> versions_;  // null without a base
    TriageStage stage_;
    Baseline advice_;
    // For each rerun of a saved failure: the scenario that ran, and the example that it came from.
    std::map<RunId, std::pair<scenarios::Scenario, const scenarios::KeptExample*>> kept_reruns_;
    Stopwatch watch_;
    Duration last_log_line_;
};

}  // namespace whitewater::tools
