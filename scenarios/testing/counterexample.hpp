// Finds the failure of a test, and gives it a folder and a command that repeats it.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <optional>
#include <string>

#include "scenarios/report/saved/files.hpp"
#include "scenarios/shrink/local_executor.hpp"
#include "scenarios/testing/case_source.hpp"
#include "scenarios/triage/project/retry.hpp"
#include "scenarios/verdict/findings/findings.hpp"

namespace whitewater::testing {

// Returns true if nothing has cut the run short, and no check has failed. A fault without an effect
// makes a run vacuous, which a random scenario may be. A test's property must still hold in it.
inline bool has_reached_its_end(const scenarios::RunResult& result) {
    return result.verdict == scenarios::Verdict::passed ||
           (result.verdict == scenarios::Verdict::vacuous && !was_ended_by_known(result));
}

// Adds the test's own failure to the result of a run that has it.
using TestJudge = std::function<scenarios::RunResult(scenarios::RunResult)>;

// Returns a few lines about the first finding.
std::string finding_text(const scenarios::Scenario& scenario, const scenarios::RunResult& result);

// Returns the shortest scenario that fails in the same way, or nullopt if this one now passes.
std::optional<scenarios::Shrunk> shrink_with_progress(const scenarios::Scenario& scenario,
                                                      const TestJudge& judged);

// Returns the absolute path of the folder for the failure of the test `name`.
std::string folder_of_test(const std::string& name);
// Returns the folder that WHITEWATER_REPLAY names.
std::optional<std::filesystem::path> folder_to_replay();
std::optional<std::string> content_of(const std::filesystem::path& file);

// Returns the command that runs the current test with these RC_PARAMS, from any directory. Either
// argument may be empty. `choice` sets a variable that selects one case.
std::string command_of_test(const std::string& rapidcheck_params, const std::string& choice = "");

struct FailedTest {
    std::string name;
    TestJudge judged;
    std::string command;                              // reruns the shrunk case
    std::string opening;                              // the test's own words, which may be empty
    const test::detail::CallReport* calls = nullptr;  // of a service
    bool is_explained = false;  // `opening` quotes a failed assertion, which needs no other cause
};

// Saves the failure of the test. Returns the test's message: the short explanation of the
// shrunk run, its scenario, its ID, and the command that repeats it.
std::string save_counterexample(scenarios::JudgedRun found, scenarios::Shrunk shrunk,
                                const FailedTest& test);

// Does the same for a failure that a second run doesn't have, and which can't be shrunk.
std::string save_unrepeatable(const scenarios::JudgedRun& found, const FailedTest& test);

// Prints a line to standard error every few seconds.
class ShrinkProgress {
  public:
    using Clock = std::chrono::steady_clock;

    void count_run(Clock::time_point now = Clock::now());
    void note_steps(std::size_t steps) { steps_ = steps; }

  private:
    Clock::time_point last_line_;
    std::uint64_t runs_ = 0;
    std::optional<std::size_t> steps_;  // of the shortest scenario so far
};

}  // namespace whitewater::testing
