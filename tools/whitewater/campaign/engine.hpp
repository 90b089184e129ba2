// The loop over runs that all commands share. Runs happen only in worker processes.
#pragma once

#include <chrono>
#include <functional>
#include <vector>

#include "tools/whitewater/campaign/summary.hpp"
#include "tools/whitewater/campaign/workers/scenario_task.hpp"

namespace whitewater::tools {

// How a campaign goes on after a run.
enum class Next : std::uint8_t { run, scenario, nothing };

struct Campaign {
    std::vector<SeedRange> work;
    Task task;                                                     // answers like task_of()
    std::function<scenarios::Scenario(const RunId&)> scenario_of;  // with the seed of the run
    std::function<Next(const RunId&, ScenarioAnswer)> take;  // also a run that was interrupted
    std::function<void(const Activity&)> show_progress;
    // Returns the run for a seed and a scenario of `work`, in case that counts something else.
    std::function<RunId(RunId)> run_of = [](RunId run) { return run; };
    std::chrono::seconds slow_run_after{};              // a slow seed is named no sooner than this
    scenarios::Reach reach = scenarios::Reach::as_run;  // that of `task`
};

// Passes on each run in the order of the work, without its known findings, and with its separate
// failures. A run whose worker was killed gets another one. The first failure of each kind is
// repeated alone, to see that it doesn't depend on earlier runs. The summary gets the time that the
// runs took.
void run_campaign(const Campaign& campaign, const SimulationOptions& options, Summary& summary);

}  // namespace whitewater::tools
