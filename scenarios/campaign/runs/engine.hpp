// The loop over runs that all commands share. Runs happen only in worker processes.
#pragma once

#include <chrono>
#include <functional>
#include <vector>

#include "scenarios/campaign/runs/runs.hpp"
#include "scenarios/campaign/runs/scenario_task.hpp"

namespace whitewater::campaign {

// How a campaign goes on after a run: with the next seed, with the next scenario, or not at all.
enum class AfterRun : std::uint8_t { run, scenario, nothing };

// The runs to execute, and the callbacks through which a command gets their results.
struct CampaignRequest {
    std::vector<workers::SeedRange> work;
    workers::WorkerTask task;  // runs a seed, and returns a ScenarioAnswer as bytes
    std::function<scenarios::Scenario(const RunId&)> scenario_of;  // with the seed of the run
    // Gets each result, even after Ctrl-C.
    std::function<AfterRun(const RunId&, ScenarioAnswer)> take;
    std::function<void(const Activity&)> show_progress;
    // Translates a seed and a scenario of `work` into the real ones. A search needs this, because
    // its `work` numbers the runs instead of naming their seeds.
    std::function<RunId(RunId)> run_of = [](RunId run) { return run; };
    std::chrono::seconds slow_run_after{};  // the least time before a run is reported as slow
    // How far `task` looks for further failures in a run.
    scenarios::SeparationScope reach = scenarios::SeparationScope::as_run;
    // Returns true for a failure that will get no report, and so isn't worth a confirmation.
    std::function<bool(const scenarios::FailedRun&)> is_listed_bug = [](const auto&) {
        return false;
    };
};

// Executes the runs in workers, and passes each result to `campaign.take`, in the order of the
// work. A result has no known findings left, and its failures are separated by cause.
//
// A run whose worker was killed from outside is tried once more. The first failure with each ID is
// repeated in a new process, to see that it doesn't depend on earlier runs. `times` has an element
// for each scenario, and gets the real time that its runs took.
void run_campaign(const CampaignRequest& campaign, const SimulationOptions& options,
                  std::vector<Duration>& times, host::Notifier& notifier);

}  // namespace whitewater::campaign
