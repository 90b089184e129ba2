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

// One line of the result log.
struct RunRecord {
    RunId run;
    // Only the verdict, the words of the first finding and of advice, warnings, exemptions, and the
    // figures that a Tally adds up are saved.
    scenarios::RunResult result;
    Words faults;  // the kinds that took effect
    scenarios::Counts counts;
    bool is_conclusive =
        false;  // with this run, a budget was so far exceeded that the search ended
    bool has_feature_sample = false;  // for the features that worked, although the Raft is ours
    std::optional<Duration> elapsed;  // real time of the campaign, if that is limited
    std::vector<scenarios::FailedRun> failures;
    bool passes_otherwise = false;  // if its failures are known, nothing else is wrong, or left out
    bool is_of_search = false;

    // Replaces the failures by those of them that aren't excused. If there are none, and the run
    // hasn't passed behind the others, it neither passes nor fails. `excused` then names them.
    void fail_only_for(std::vector<scenarios::FailedRun> rest, const std::string& excused);

    // In a search, a vacuous run is no failure, as long as other runs of its scenario test
    // something.
    bool has_failed() const {
        using scenarios::Verdict;
        return result.verdict != Verdict::passed && !is_inconclusive(result) &&
               (result.verdict != Verdict::vacuous || !is_of_search);
    }
};

// Returns the record of a run that belongs to no search.
RunRecord record_of(const RunId& run, const ScenarioAnswer& answer);

class Runs {
  public:
    // Returns the mistakes in the plan's scenarios and settings, if there are any. Both arguments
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
        swarms_;  // for each scenario; without --swarm, only `base` counts
};

}  // namespace whitewater::tools
