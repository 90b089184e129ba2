// Reruns a failure that a project has saved in its repository, with today's code.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "scenarios/run/setup/raft_under_test.hpp"
#include "scenarios/shrink/shrinker.hpp"
#include "scenarios/triage/causes/failed_runs.hpp"
#include "scenarios/triage/project/kept_failure.hpp"

namespace whitewater::scenarios {

// A run, with its findings divided into separate failures.
struct JudgedRun {
    Scenario scenario{};
    RunResult result{};
    std::vector<FailedRun> failures{};
};

// The means to run a kept failure again: an executor, and the Raft under test.
struct RetryRunner {
    // Returns an executor that has these IDs as further known findings.
    std::function<std::unique_ptr<Executor>(const std::set<std::string>&)> executor;
    RaftUnderTest raft{};
    // Called with the number of runs that may follow, if the first run doesn't show the failure.
    std::function<void(std::size_t)> announce_more = [](std::size_t) {};

    // Returns the run with its separate failures.
    JudgedRun judge(const Scenario& scenario, const RunResult& result) const;
};

// The result of running a kept failure again.
struct RetryResult {
    // One run for each distinct set of finding IDs, or the first run if none has failed.
    std::vector<JudgedRun> runs{};
    std::optional<FailureCause> cause{};  // nullopt: no run has failed as the example did
    Finding finding{};                    // the finding of the run that failed as the example did
    bool has_passed = false;  // some run passed; if none did, another failure may hide the kept one
    // Some run got to its end, or the user's --known covers the kept failure itself.
    bool is_conclusive = false;
};

// Runs the example's scenarios, and then the shortest with other seeds, until one fails as the
// example did. The other seeds matter because a change of the code may only have moved the failure.
RetryResult try_again(const KeptExample& example, const RetryRunner& runner);

// Returns the finding for a regression test that has neither failed nor shown that the bug is gone.
Finding undecided_regression(const std::string& folder, const std::string& reason);
// Returns that finding if no rerun of the example got far enough.
std::optional<Finding> doubt_about(const KeptExample& example, const RetryResult& rerun);

// Returns the note that replaces a finding which has the same cause as a known failure.
Exemption exemption_for(const Finding& finding, const KeptFailure& known);
// Marks a failed run as neither passed nor failed, because its failure is accepted. `failure` names
// that failure in the message.
void end_as_accepted(const std::string& failure, RunResult& result);

}  // namespace whitewater::scenarios
