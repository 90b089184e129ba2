// Finds the failure of a test, and gives it a folder and a command that repeats it.
#pragma once

#include <optional>
#include <string>

#include "scenarios/failure/files.hpp"
#include "scenarios/failure/project/retry.hpp"
#include "scenarios/runner/findings.hpp"
#include "scenarios/search/shrink/local_executor.hpp"
#include "scenarios/testing/scenario_test.hpp"

namespace whitewater::testing {

// Returns true if nothing has cut the run short, and no check has failed. A fault without an effect
// makes a run vacuous, which a random scenario may be. A test's property must still hold in it.
inline bool has_reached_its_end(const scenarios::RunResult& result) {
    return result.verdict == scenarios::Verdict::passed ||
           (result.verdict == scenarios::Verdict::vacuous && !was_ended_by_known(result));
}

// An executor that runs scenarios in the test's own process, and adds a finding if a run violates
// the test's property.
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
        const std::string problem =
            property_ && has_reached_its_end(result) ? property_(result) : "";
        if (problem.empty()) return result;
        result.verdict = scenarios::Verdict::expectation;
        result.findings = {
            make_finding(result.verdict, scenarios::failed_property, problem, {problem})};
        result.findings.back().at = result.figures.ended;
        return result;
    }

  private:
    const Property& property_;
};

// Returns a few lines about the first finding.
std::string finding_text(const scenarios::Scenario& scenario, const scenarios::RunResult& result);

// Returns the shortest scenario that fails in the same way, or nullopt if this one now passes.
std::optional<scenarios::Shrunk> shrink_with_progress(const scenarios::Scenario& scenario,
                                                      const Property& property);

// Returns the absolute path of the folder for the failure of the test `name`.
std::string folder_of_test(const std::string& name);

// Returns the command that runs the current test with these RC_PARAMS, from any directory.
std::string command_of_cases(const std::string& rapidcheck_params);

struct FailedTest {
    std::string name;
    // Adds the test's own failure to the result of a run that has it.
    std::function<scenarios::RunResult(scenarios::RunResult)> judged;
    // Only simulate() has these: the RC_PARAMS that repeat the case, and its own first words.
    std::string rapidcheck_params{};
    std::string opening{};
};

// Saves the failure of the test. Returns the test's message: the short explanation of the
// shrunk run, its scenario, its ID, and the command that repeats it.
std::string save_counterexample(scenarios::JudgedRun found, const scenarios::Shrunk& shrunk,
                                const FailedTest& test);

// Returns the file to run in place of the test `name`, if WHITEWATER_REPLAY names its folder.
std::optional<std::string> scenario_to_replay(const std::string& name);

}  // namespace whitewater::testing
