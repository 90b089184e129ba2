// Runs the shrinker's scenarios in worker processes, so a crash of the code under test is just
// another way to fail.
#pragma once

#include <functional>
#include <vector>

#include "scenarios/failure/recorded_run.hpp"
#include "scenarios/shrink/shrinker.hpp"
#include "tools/whitewater/campaign/simulation_options.hpp"

namespace whitewater::tools {

// Run the scenario with its own seed in a new process. The binary trace is empty if the first event
// ends the process.
scenarios::RunResult result_alone(const scenarios::Scenario& scenario,
                                  const SimulationOptions& options);
Bytes trace_alone(const scenarios::Scenario& scenario, const SimulationOptions& options);

// Also records the calls to the Raft. Fills in the trace and the calls, which include the last one
// if the run ends its process.
Bytes record_with_calls(scenarios::RecordedRun& run, const scenarios::RunOptions& options);

class PoolExecutor : public scenarios::Executor {
  public:
    // `report` is called from time to time while scenarios run.
    PoolExecutor(SimulationOptions options, std::function<void()> report)
        : options_(std::move(options)), report_(std::move(report)) {}

    void run(const std::vector<scenarios::Scenario>& scenarios, const Bounds& bounds,
             const std::function<bool(const scenarios::RunResult&)>& next) override;
    sim::Trace record(const scenarios::Scenario& scenario) override;
    bool is_interrupted() override { return options_.is_interrupted(); }
    bool is_applicable(const scenarios::Scenario& scenario) const override;

  private:
    SimulationOptions options_;
    std::function<void()> report_;
};

}  // namespace whitewater::tools
