// Runs the shrinker's scenarios in worker processes, so a crash of the code under test is just
// another way to fail.
#pragma once

#include <chrono>
#include <functional>
#include <optional>
#include <vector>

#include "scenarios/campaign/options/simulation_options.hpp"
#include "scenarios/campaign/runs/scenario_task.hpp"
#include "scenarios/report/calls/recorded_run.hpp"
#include "scenarios/shrink/shrinker.hpp"

namespace whitewater::campaign {

// Runs the scenario with its own seed in a new process, and returns the result.
scenarios::RunResult result_in_new_process(const scenarios::Scenario& scenario,
                                           const SimulationOptions& options);

// Runs `run.scenario` in a new process, and fills in `run.trace` and `run.calls`, the calls to the
// Raft. If a call ends the process, it is the last of them. Returns the binary trace, which is
// empty if the first event ends the process. If the recording crashes, sets `run.recording_error`.
// Returns nullopt if the recording has outlasted Ctrl-C for too long.
std::optional<Bytes> record_with_calls(scenarios::RecordedRun& run,
                                       const scenarios::RunOptions& options);

// The limits on an executor's work. Only `time` depends on the machine.
struct WorkLimits {
    std::uint64_t runs = UINT64_MAX;
    std::uint64_t events = UINT64_MAX;  // of all runs together
    std::uint64_t hangs = UINT64_MAX;   // runs that hang; each costs seconds of real time
    std::optional<std::chrono::seconds> time{};
};

// Runs the shrinker's scenarios in a pool of worker processes. It reuses the options' long-lived
// workers, if any.
class PoolExecutor : public scenarios::Executor {
  public:
    // `report` is called from time to time while scenarios run.
    PoolExecutor(SimulationOptions options, std::function<void()> report, WorkLimits limits = {})
        : options_(std::move(options)), report_(std::move(report)), limits_(limits) {}

    void run(const std::vector<scenarios::Scenario>& scenarios, const Bounds& bounds,
             const std::function<bool(const scenarios::RunResult&)>& next) override;
    sim::Trace record(const scenarios::Scenario& scenario) override;
    bool is_interrupted() override;
    bool is_applicable(const scenarios::Scenario& scenario) const override;
    scenarios::Cutoff cutoff() const override { return cutoff_; }
    std::uint64_t events_for_other_seeds() const override;

  private:
    workers::Pool pool_for(const std::vector<scenarios::Scenario>& scenarios,
                           const ScenarioTask& task);
    void count(const scenarios::RunResult& result);

    SimulationOptions options_;
    std::function<void()> report_;
    WorkLimits limits_;
    WorkLimits used_{0, 0, 0};
    std::chrono::steady_clock::time_point created_ = std::chrono::steady_clock::now();
    scenarios::Cutoff cutoff_ = scenarios::Cutoff::none;
};

}  // namespace whitewater::campaign
