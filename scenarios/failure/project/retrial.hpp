// Tries a kept failure with today's code.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "scenarios/failure/cause/failed_runs.hpp"
#include "scenarios/failure/project/kept_failure.hpp"
#include "scenarios/search/shrink/shrinker.hpp"

namespace whitewater::scenarios {

struct JudgedRun {
    Scenario scenario{};
    RunResult result{};
    std::vector<FailedRun> failures{};
};

// Where the runs of a retrial take place.
struct Venue {
    // Returns an executor that has these IDs as further known findings.
    std::function<std::unique_ptr<Executor>(const std::set<std::string>&)> executor;
    const GuestRaft* guest = nullptr;  // null: our Raft
    // Gets the number of runs that may follow, if the first one doesn't have the failure.
    std::function<void(std::size_t)> announce_more = [](std::size_t) {};

    // Returns the run with its separate failures.
    JudgedRun judge(const Scenario& scenario, const RunResult& result) const;
};

struct Retrial {
    // A run for each way of failing, or else one that hasn't failed.
    std::vector<JudgedRun> runs{};
    std::optional<Cause> cause{};  // nullopt: no run has failed as the example did
    Finding finding{};             // of the run that has
    bool has_passed = false;       // in any run; if not, another failure may hide the kept one
};

// Runs each form, and then the shortest with other seeds, until one fails as the example did. A
// change of the code may only have moved the failure.
Retrial try_again(const KeptExample& example, const Venue& venue);

// Returns what a run says in place of a finding that is known.
Exemption exemption_for(const Finding& finding, const KeptFailure& known);
// Turns a failed run into one that the known failure has ended: it neither passes nor fails.
void end_by_known(RunResult& result, const KeptFailure& known);
// Does the same for any failure that is excused. The words name it.
void end_by(const std::string& failure, RunResult& result);

}  // namespace whitewater::scenarios
