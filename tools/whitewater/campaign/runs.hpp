// The runs of a plan: the scenario of each, and what the campaign keeps of its result.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "scenarios/runner/judge/judge.hpp"
#include "scenarios/search/budgets/counts.hpp"
#include "scenarios/search/swarm/random_scenario.hpp"
#include "tools/whitewater/campaign/plan.hpp"
#include "tools/whitewater/campaign/workers/scenario_task.hpp"

namespace whitewater::tools {

// The result of one run, as a campaign counts it. A search logs it as one line of JSON.
struct RunRecord {
    RunId run;
    // Only the verdict, the words of the first finding and of advice, warnings, exemptions, and the
    // figures that a Tally adds up are saved.
    scenarios::RunResult result;
    Words faults;  // the kinds of faults that took effect
    scenarios::Counts counts;
    bool is_conclusive = false;       // --fail-fast ended the search here, far over a budget
    bool has_feature_sample = false;  // FeatureMeter has watched this run of our own Raft
    std::optional<Duration> elapsed;  // real time so far; only set with --for
    std::vector<scenarios::FailedRun> failures;
    bool passes_otherwise = false;  // the run passes once its failures are ignored
    bool is_of_search = false;

    // Keeps only the failures in `rest`, because the others are excused. If none is left, the run
    // passes if `passes_otherwise`. If not, it counts as ended by `excused`, and neither passes nor
    // fails.
    void fail_only_for(std::vector<scenarios::FailedRun> rest, const std::string& excused);

    // Returns true if the run counts as failed. In a search, a vacuous run doesn't: it is enough
    // that other seeds of its scenario test something.
    bool has_failed() const {
        using scenarios::Verdict;
        return result.verdict != Verdict::passed && !is_inconclusive(result) &&
               (result.verdict != Verdict::vacuous || !is_of_search);
    }
};

// Returns the record of a run outside a search, such as one of `whitewater run`.
RunRecord record_of(const RunId& run, const ScenarioAnswer& answer);

class Runs {
  public:
    // Returns the runs of the plan, or the mistakes in its scenarios and settings. Both arguments
    // must outlive the result.
    static Result<Runs> of(const Plan& plan, const SimulationOptions& options);

    const Plan& plan() const { return plan_; }
    const SimulationOptions& options() const { return options_; }
    // Returns the scenario with the run's seed.
    scenarios::Scenario scenario(const RunId& run) const;

    // Returns the task for a pool that counts positions in the plan instead of seeds.
    Task task() const;
    RunRecord record_of(const RunId& run, const ScenarioAnswer& answer) const;

    scenarios::Reach reach = scenarios::Reach::as_run;

  private:
    ScenarioAnswer attempt(const scenarios::Scenario& scenario,
                           const scenarios::RunOptions& options,
                           const Assignment& assignment) const;
    Runs(const Plan& plan, const SimulationOptions& options) : plan_(plan), options_(options) {}
    bool is_drawn(const RunId& run) const;

    const Plan& plan_;
    const SimulationOptions& options_;
    std::vector<scenarios::Swarm>
        swarms_;  // one per scenario; without --swarm, only `base` is used
};

}  // namespace whitewater::tools
