// Adds up the results of a campaign, judges them, and sums them up as a Digest.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "scenarios/campaign/runs/campaign_folder.hpp"
#include "scenarios/campaign/summarize/digest.hpp"
#include "scenarios/triage/bug_list.hpp"
#include "scenarios/triage/causes/failed_runs.hpp"
#include "scenarios/verdict/judge.hpp"

namespace whitewater::campaign {

struct CampaignPage;

class Summary {
  public:
    // `plan` must outlive the summary.
    explicit Summary(const Plan& plan) : plan_(plan) {}

    // Makes room for the scenarios that were appended to the plan.
    void extend_to_plan() {
        if (finished_scenarios_ == tallies_.size())
            finished_scenarios_ = plan_.scenarios.size() + 1;
        tallies_.resize(plan_.scenarios.size() + 1);
        times_.resize(tallies_.size());
    }
    // Sets the bugs that the Raft is known to have. Call it before the first run.
    void expect_bugs(scenarios::BugList bugs) { expected_bugs_ = std::move(bugs); }
    // Returns those that the failure matches, if they are few enough to name. Such a failure isn't
    // shrunk, because the bug's scenario already is.
    std::vector<SimilarBug> expected_bugs_of(const scenarios::FailedRun& failed) const;
    // Counts a run, and lists each of its failures.
    void add(const RunRecord& record);
    void add_failure(const scenarios::FailedRun& failed);
    // Notes whether a listed failure needs both versions.
    void add_verdict(const scenarios::FailedRun& failed, const scenarios::UpgradeVerdict& verdict) {
        upgrades_[{failed.run, failed.finding.id}] = verdict;
    }
    // Notes that no run of the scenario has broken what its `must` line names.
    void add_unmet_must_violate(std::size_t scenario, const scenarios::MustViolate& must,
                                const std::string& command);
    // Notes a reason why the campaign as a whole doesn't pass.
    void add_problem(const scenarios::Finding& finding) {
        other_problems_.push_back({.finding = finding});
    }
    // One crash of the recording usually hits every report, so only the first is listed.
    void add_recording_error(const scenarios::Finding& error) {
        if (!std::exchange(has_recording_error_, true)) add_problem(error);
    }
    void add_time(std::size_t scenario, Duration time) {
        times_[scenario] = times_[scenario] + time;
    }
    // Notes that the campaign ended early, in this scenario, so it can't pass. `sentence` says how
    // to go on.
    void note_early_end(scenarios::Verdict verdict, const std::string& sentence,
                        std::size_t scenario = 0);

    // Lists the failed runs as these causes from now on. By default, they are grouped by their IDs.
    void list_causes(std::vector<ListedFailure> causes) { causes_ = std::move(causes); }

    const Plan& plan() const { return plan_; }
    scenarios::RunList failed_runs() const { return failed_runs_.all(); }
    // Returns true if no earlier run has a failure that has this ID and began in the same way.
    bool is_first(const scenarios::FailedRun& failed) const {
        return first_runs_.at({failed.finding.id, beginning_of_pattern(failed.pattern)}) ==
               failed.run;
    }
    // Returns true if the campaign has failed, whatever its further runs do.
    bool has_failure() const { return total_.failed > 0 || !other_problems_.empty(); }
    const scenarios::Tally& total() const { return total_; }
    const scenarios::Tally& tally(std::size_t scenario) const { return tallies_[scenario]; }
    std::vector<Duration>& times() { return times_; }
    // Returns true if wasted work, such as needless elections, fails the campaign, and more runs
    // would hardly change that.
    bool is_far_over_a_budget() const;

    // Returns a name for the run, such as "seed 3 of the swarm".
    std::string run_name(const RunId& run) const;
    // Returns "1200 runs, 3.1 hours simulated, 2 failed".
    std::string figures() const;
    // Returns the entry for failed runs that belong together, which describes `example`.
    ListedFailure entry_for(const scenarios::FailedRun& example,
                            const scenarios::RunList& runs) const;
    // Whether the campaign is over. Until then, the summary leaves out what only all runs can show,
    // such as a scenario that never ran.
    enum class Stage : std::uint8_t { running, ended };
    // Returns the summary, from which each form is printed.
    Digest digest(Stage stage = Stage::ended) const;
    // Returns the shorter form of `digest` for a command that has already printed each run.
    Digest without_printed(Digest digest) const;
    // Returns the page with the findings of `digest`, and with what the runs have exercised.
    CampaignPage page(const Digest& digest, Stage stage) const;
    // Warns of each value of --known that matched nothing, and returns the exit code.
    int finish(host::Notifier& notifier) const;

  private:
    struct BudgetTotals : scenarios::BudgetSum {
        RunId worst_run;
    };
    using IsExceeded = bool (BudgetTotals::*)(const scenarios::Budget&) const;

    void add_costs(const RunRecord& record);
    bool is_judged(std::size_t row) const;
    scenarios::Finding finding_of_budget(std::size_t row) const;
    scenarios::Judge judge() const;
    scenarios::RunResult judge_budgets(IsExceeded is_exceeded) const;
    // Returns what only all runs together show: findings, advice, and notes on relaxed checks.
    scenarios::RunResult judge_whole_campaign() const;
    ListedFailure problem_of(std::size_t scenario, scenarios::Finding finding,
                             std::string command = "") const;
    void judge_scenarios(std::vector<ListedFailure>& problems) const;
    // Returns the reasons why the campaign doesn't pass, apart from its failed runs.
    std::vector<ListedFailure> problems() const;
    scenarios::Verdict verdict() const;
    // Returns an entry for each cause of the failed runs or, before list_causes(), for each ID.
    std::vector<ListedFailure> failures_of_runs() const;
    // Returns those and the problems with their advice, and the known findings, the worst first.
    std::vector<ListedFailure> failures(Stage stage) const;
    ListedScenario listed_scenario(std::size_t index) const;
    void add_remarks(Digest& digest, Stage stage) const;
    void add_notes(Digest& digest) const;
    bool should_try_everything() const;
    bool is_meant_to_try(const std::string& feature) const;
    // Returns what the runs should have tried, but never did.
    std::vector<UntriedFeature> untried() const;
    std::vector<scenarios::RunWarning> warnings() const;
    std::vector<std::string> lines_for_inapplicable_runs() const;
    std::string unjudged_budgets() const;
    std::string details() const;
    void add_budgets(CampaignPage& page) const;

    const Plan& plan_;
    scenarios::Tally total_;
    // The next two vectors have an element for each scenario, and one for that of
    // --planned-failure.
    std::vector<scenarios::Tally> tallies_{plan_.scenarios.size() + 1};
    std::vector<Duration> times_ = std::vector<Duration>(tallies_.size());  // real time
    std::optional<scenarios::Finding> worst_failure_;  // may be behind its run's verdict
    std::map<std::pair<RunId, std::string>, scenarios::UpgradeVerdict> upgrades_;  // by run and ID
    // By a failure's ID and how it began.
    std::map<std::pair<std::string, std::string>, RunId> first_runs_;
    std::map<std::size_t, std::string> why_inapplicable_;  // by scenario, from its first such run
    scenarios::BugList expected_bugs_;
    scenarios::FailedRuns failed_runs_;
    scenarios::FailedRuns kept_runs_;  // the project already has their causes and examples
    std::optional<std::vector<ListedFailure>> causes_;
    std::vector<ListedFailure> other_problems_;
    bool has_recording_error_ = false;
    std::optional<scenarios::Finding> missing_runs_;
    std::size_t finished_scenarios_ = tallies_.size();  // the scenarios that ran to their end
    std::vector<BudgetTotals> budgets_{scenarios::all_budgets().size()};
    bool is_search_ = false;        // some runs report faults and costs
    bool has_ended_early_ = false;  // --fail-fast stopped a shard for too much wasted work
    std::map<std::string, std::uint64_t> faults_;    // the runs in which each kind took effect
    std::map<std::string, std::uint64_t> features_;  // the runs in which each one worked
    std::uint64_t sampled_runs_ = 0;                 // the runs that noted which features worked
    std::uint64_t simulated_us_ = 0;
};

// Returns ", 3 ended by a known finding", or an empty string if no run did.
std::string ended_by_known_text(const scenarios::Tally& tally);
// Returns "hashicorp/raft 1.7.3, 6a3c580e: random scenarios, seeds 1..40".
std::string title_of_plan(const Plan& plan);

}  // namespace whitewater::campaign
