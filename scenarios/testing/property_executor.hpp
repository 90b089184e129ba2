// Runs the scenarios of a test in its own process, and adds a finding if they lack its property.
#pragma once

#include "scenarios/failure/files.hpp"
#include "scenarios/runner/findings.hpp"
#include "scenarios/shrink/local_executor.hpp"
#include "scenarios/testing/scenario_test.hpp"

namespace whitewater::testing {

class PropertyExecutor : public scenarios::LocalExecutor {
  public:
    // `property` may be empty, and must outlive this object.
    explicit PropertyExecutor(const Property& property)
        : LocalExecutor(run_options()), property_(property) {}

    void run(const std::vector<scenarios::Scenario>& scenarios, const Bounds& bounds,
             const std::function<bool(const scenarios::RunResult&)>& next) override {
        LocalExecutor::run(scenarios, bounds, [&](const scenarios::RunResult& result) {
            return next(judged(result));
        });
    }
    scenarios::RunResult judged(scenarios::RunResult result) const {
        const bool has_ended = result.verdict == scenarios::Verdict::passed;
        const std::string problem = property_ && has_ended ? property_(result) : "";
        if (problem.empty()) return result;
        result.verdict = scenarios::Verdict::expectation;
        result.findings.push_back(
            make_finding(result.verdict, scenarios::failed_property, problem, {problem}));
        result.findings.back().at = result.figures.ended;
        return result;
    }

  private:
    const Property& property_;
};

}  // namespace whitewater::testing
