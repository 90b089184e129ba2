// The runs of `whitewater test`: the kept failures, the scenarios, the search, and the calm runs.
#pragma once

#include <map>
#include <optional>

#include "scenarios/campaign/pipeline.hpp"
#include "scenarios/campaign/runs/engine.hpp"
#include "scenarios/campaign/trials/calm_runs.hpp"
#include "tools/whitewater/project/test/test_plan.hpp"
#include "tools/whitewater/summary/terminal_listener.hpp"

namespace whitewater::tools {

class TestRuns final : campaign::RunSource {
  public:
    // The arguments must outlive this object. REQUIRES: the folder is locked.
    TestRuns(const TestPlan& plan, campaign::CampaignFolder& folder, TerminalListener& terminal);

    // Runs the saved failures, the scenarios, and the search, and compares with the version
    // before the change, if any. Ends early after Ctrl-C. Returns errors if the folder can't be
    // read.
    Result<void> run_all();

    campaign::Pipeline& pipeline() { return pipeline_; }
    // Returns true if --fail-fast has ended the runs, or the comparison with the base.
    bool has_stopped_early() const { return has_stopped_early_; }
    const Baseline& advice() const { return advice_; }
    // Returns a line on the calm runs, or "" if the test didn't get to them.
    const std::string& calm_summary() const { return calm_summary_; }

    // Returns an object that repeats the test's runs with this version of the Raft.
    campaign::Trials trials_with(const std::shared_ptr<rafts::Guest>& version,
                                 std::function<void()> show_progress);
    void show_progress(double done, const std::string& part);

  private:
    std::string command_for(const scenarios::FailedRun& failed) const override;
    std::string folder_for(const scenarios::Finding& finding) const override;
    std::string folder_for_suspect(const scenarios::Finding& finding) const override;
    campaign::OriginalRun original(const scenarios::RunId& run) const override;

    void add_untried_kept();
    void retry_kept();
    scenarios::RetryResult retry(std::size_t index, const scenarios::KeptExample& example);
    void run_scenarios();
    using Take = decltype(campaign::CampaignRequest::take);
    void run_files(const std::vector<scenarios::Scenario>& files, std::size_t first,
                   std::vector<workers::SeedRange> work, Take take_result);
    std::shared_ptr<rafts::Guest> open_release();
    void finish_comparison();
    void run_calm();
    void count_calm(const campaign::CalmExample& example);
    void object_to_fixed_bugs();
    std::string evidence_from_base(const scenarios::KeptFailure& kept);
    void take(campaign::RunRecord record, const scenarios::RunResult& result);
    scenarios::Scenario scenario_of(const scenarios::RunId& run) const;
    campaign::SimulationOptions options_of(const scenarios::RunId& run) const;

    const TestPlan& test_;
    std::string title_of_base_ = test_.base.title;  // or of the release, once that is open
    campaign::CampaignFolder& folder_;
    TerminalListener& terminal_;
    const campaign::Runs search_;
    // The settings and scenarios of the whole test: the random scenario, if there is a search, then
    // the files, and then one for each failure that `whitewater keep` has saved. The
    // calm runs that the summary shows are appended in the end.
    campaign::Plan plan_;
    const std::size_t first_file_ = test_.searches ? 1 : 0;
    const std::size_t first_kept_ = first_file_ + test_.scenarios.size();
    const std::size_t first_calm_ = first_kept_ + test_.kept.size();
    std::vector<scenarios::Scenario> calm_scenarios_;
    std::string calm_summary_;
    const std::string suspects_folder_ = folder_.path() + "/unattributed";
    campaign::Pipeline pipeline_;
    Baseline advice_;
    bool has_stopped_early_ = false;
    std::optional<scenarios::Finding> missing_release_;
    std::vector<scenarios::Finding> doubts_;  // about regression tests that couldn't tell
    // For each rerun of a saved failure: the scenario that ran, and the example that it came from.
    std::map<scenarios::RunId, std::pair<scenarios::Scenario, const scenarios::KeptExample*>>
        kept_reruns_;
    host::Stopwatch watch_;
    host::Stopwatch since_log_line_;
};

}  // namespace whitewater::tools
