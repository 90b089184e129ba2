// Adds up the results of a campaign, judges them, and reports them to people and CI servers.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/triage/causes/failed_runs.hpp"
#include "scenarios/verdict/judge.hpp"
#include "tools/whitewater/campaign/runs/campaign_folder.hpp"
#include "tools/whitewater/summary/digest.hpp"
#include "tools/whitewater/summary/junit.hpp"

namespace whitewater::tools {

struct CampaignPage;

// A reason why a campaign doesn't pass.
struct CampaignProblem {
    scenarios::Finding finding;
    std::optional<std::size_t> scenario{};          // nullopt: it is about the whole campaign
    std::vector<std::string> command_and_folder{};  // how to repeat it; the folder may be missing
    std::uint64_t runs = 0;        // the runs that have it; 0 if only all runs together show it
    std::uint64_t later_runs = 0;  // those of them that are listed under an earlier failure
    std::uint64_t seed = 0;        // of the first run
    std::set<std::string> ids{};   // of all findings that belong to it
    std::map<std::uint64_t, scenarios::UpgradeVerdict> upgrades{};  // by the seed that was compared
};

class Summary {
  public:
    // `plan` must outlive the summary.
    explicit Summary(const Plan& plan) : plan_(plan) {}

    // Counts a run, and lists each of its failures.
    void add(const RunRecord& record);
    void add_failure(const scenarios::FailedRun& failed);
    // Notes whether a listed failure needs both versions.
    void add_verdict(const scenarios::FailedRun& failed, const scenarios::UpgradeVerdict& verdict);
    std::vector<Diagnostic> add_times_of(const CampaignFolder& folder) {
        return folder.add_times_to(times_);
    }
    // Notes that no run of the scenario has broken what its `must` line names.
    void add_unmet_must_violate(std::size_t scenario, const scenarios::MustViolate& must,
                                const std::string& command);
    // Notes a reason why the campaign as a whole doesn't pass.
    void add_problem(scenarios::Finding finding) {
        other_problems_.push_back({std::move(finding)});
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
    // Returns the summary to print. It suggests replaying the worst failure that has a folder.
    Digest digest() const;
    // Returns a shorter summary, for a command that has already printed each run.
    Digest digest_after_runs() const;
    // Whether the campaign is over. Until then, the page leaves out problems of the campaign as a
    // whole, such as a scenario that never ran.
    enum class Stage : std::uint8_t { running, ended };
    CampaignPage page(Stage stage) const;
    // Writes JUnit XML, unless the name is empty. Returns the exit code of the worst verdict.
    int finish(const std::string& junit_file) const;

  private:
    struct BudgetTotals : scenarios::BudgetSum {
        RunId worst_run;
    };
    using IsExceeded = bool (BudgetTotals::*)(const scenarios::Budget&) const;

    bool is_search() const { return !searched_.empty(); }
    void add_costs(const RunRecord& record);
    bool is_judged(std::size_t row) const;
    scenarios::Finding finding_of_budget(std::size_t row) const;
    scenarios::Judge judge() const;
    scenarios::RunResult judge_budgets(IsExceeded is_exceeded) const;
    // Returns what only all runs together show: findings, advice, and notes on relaxed checks.
    scenarios::RunResult judge_whole_campaign() const;
    void judge_scenarios(std::vector<CampaignProblem>& problems) const;
    // Returns the failures, in the order of their first runs, and then the other problems.
    std::vector<CampaignProblem> problems() const;
    scenarios::Verdict verdict() const;
    ListedFailure listed(const CampaignProblem& problem) const;
    // Merges the problems that have the same ID or cause. The terminal, Markdown, JSON, and the
    // page all show these groups.
    std::vector<ListedFailure> grouped(const std::vector<CampaignProblem>& problems) const;
    // Returns the result of grouped() with its advice, and the known findings, the worst first.
    std::vector<ListedFailure> failures(Stage stage) const;
    void add_remarks(Digest& digest) const;
    void add_notes(Digest& digest) const;
    bool should_try_everything() const;
    bool is_meant_to_try(const std::string& feature) const;
    // Returns what the runs should have tried, but never did.
    std::vector<UntriedFeature> untried() const;
    std::vector<std::string> warnings() const;
    std::vector<std::string> lines_for_inapplicable_runs() const;
    std::string details_of_search() const;
    std::string details() const;
    std::string line_of(const CampaignProblem& problem) const;
    void add_findings(CampaignPage& page, Stage stage) const;
    void add_budgets(CampaignPage& page) const;
    std::string notes_on(std::size_t scenario) const;
    JunitCase case_of_scenario(std::size_t index,
                               const std::vector<CampaignProblem>& all_problems) const;
    std::string junit() const;

    const Plan& plan_;
    scenarios::Tally total_;
    // The next two vectors have an element for each scenario, and one for that of
    // --planned-failure.
    std::vector<scenarios::Tally> tallies_{plan_.scenarios.size() + 1};
    std::vector<Duration> times_ = std::vector<Duration>(tallies_.size());  // real time
    // By scenario and ID.
    std::map<std::pair<std::size_t, std::string>, CampaignProblem> failed_;
    // By a failure's ID and how it began.
    std::map<std::pair<std::string, std::string>, RunId> first_runs_;
    std::map<std::size_t, std::string> why_inapplicable_;  // by scenario, from its first such run
    scenarios::FailedRuns failed_runs_;
    std::optional<std::vector<ListedFailure>> causes_;
    std::vector<CampaignProblem> other_problems_;
    std::optional<CampaignProblem> missing_runs_;
    std::size_t finished_scenarios_ = tallies_.size();  // the scenarios that ran to their end
    std::vector<BudgetTotals> budgets_{scenarios::all_budgets().size()};
    std::set<std::size_t>
        searched_;                  // the scenarios of a search, whose runs report faults and costs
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

// Reports that the guest can run none of the scenarios, and returns the exit code.
int report_nothing_applicable(const SimulationOptions& options);

}  // namespace whitewater::tools
