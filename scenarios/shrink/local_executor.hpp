// Runs the shrinker's scenarios in this process.
#pragma once

#include <functional>
#include <vector>

#include "scenarios/run/run.hpp"
#include "scenarios/shrink/shrinker.hpp"

namespace whitewater::scenarios {

// Runs the scenario with its own seed. An exception becomes the finding of an internal error.
RunResult run_here(const Scenario& scenario, RunOptions options);

class LocalExecutor : public Executor {
  public:
    // `options` apply to every run, except for its seed and its limits.
    explicit LocalExecutor(RunOptions options = {}) : options_(std::move(options)) {}

    void run(const std::vector<Scenario>& scenarios, const Bounds& bounds,
             const std::function<bool(const RunResult&)>& next) override;
    sim::Trace record(const Scenario& scenario) override;
    bool is_applicable(const Scenario& scenario) const override;

  private:
    RunOptions options_;
};

}  // namespace whitewater::scenarios
