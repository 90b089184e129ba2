// Tries a run in a worker.
#include "scenarios/testing/crash_foresight.hpp"

#include "scenarios/shrink/local_executor.hpp"
#include "scenarios/testing/raft_under_test.hpp"
#include "scenarios/workers/pool.hpp"
#include "scenarios/workers/stack.hpp"

namespace whitewater::test::detail {

namespace {

std::optional<scenarios::Abort> death_in(const scenarios::Scenario& scenario,
                                         scenarios::RunOptions options) {
    options.foresee_abort = nullptr;
    const auto task = [&](const programs::Assignment&) {
        run_here(scenario, options);
        return Bytes();
    };
    const std::optional<programs::Death> death = programs::outcome_alone(task, {}).death;
    if (!death) return std::nullopt;
    return scenarios::Abort{death->activity.steps, finding_for(*death)};
}

}  // namespace

CrashForesight::CrashForesight() {
    programs::include_own_frames();
    testing::run_options().foresee_abort = death_in;
}

CrashForesight::~CrashForesight() {
    testing::run_options().foresee_abort = nullptr;
}

bool can_run_safely(const scenarios::Scenario& scenario) {
    scenarios::RunOptions options = testing::run_options();
    options.abort = death_in(scenario, options);
    return !options.abort || !death_in(scenario, options);
}

}  // namespace whitewater::test::detail
