// Tries a run in a worker.
#include "scenarios/testing/crash_foresight.hpp"

#include "scenarios/shrink/draft.hpp"
#include "scenarios/shrink/local_executor.hpp"
#include "scenarios/testing/raft_under_test.hpp"
#include "scenarios/workers/pool.hpp"
#include "scenarios/workers/stack.hpp"

namespace whitewater::test::detail {

CrashForesight::CrashForesight(std::optional<Time> hung_at) : hung_at_(hung_at) {
    workers::include_own_frames();
    testing::run_options().foresee_abort = [this](const auto& scenario, const auto& options) {
        return foresee(scenario, options);
    };
}

CrashForesight::~CrashForesight() {
    testing::run_options().foresee_abort = nullptr;
}

// A worker lacks our threads. If the state machine hands its work to a pool that an earlier run has
// started, the worker sleeps instead of crashing. From then on, only known runs can be foreseen.
std::optional<scenarios::Abort> CrashForesight::foresee(const scenarios::Scenario& scenario,
                                                        const scenarios::RunOptions& options) {
    scenarios::Draft plain = draft_of(scenario);  // without comments
    plain.setup.limit = scenarios::Setup{}.limit;
    const std::string text = print(scenario_of(plain));
    if (deaths_.contains(text)) return deaths_.at(text);
    if (false_hang_) return false_hang_;
    std::optional<scenarios::Abort> death = death_in(scenario, options);
    if (death && death->finding.kind.is(scenarios::Family::hang) && !hung_at_)
        return false_hang_ = scenarios::Abort{0, death->finding};
    if (death) deaths_.emplace(text, *death);
    return death;
}

std::optional<scenarios::Abort> CrashForesight::death_in(const scenarios::Scenario& scenario,
                                                         scenarios::RunOptions options) const {
    options.foresee_abort = nullptr;
    const auto task = [&](const workers::Assignment&) {
        run_here(scenario, options);
        return Bytes();
    };
    const std::optional<workers::Death> death = workers::outcome_alone(task, {}, limits_).death;
    if (!death) return std::nullopt;
    return scenarios::Abort{death->activity.steps, finding_for(*death)};
}

// The shrinker can't wait ten seconds for each run that hangs. A short limit does as well if it
// stops this run at the same time as the long one did.
bool CrashForesight::can_run_safely(const scenarios::Scenario& scenario) {
    scenarios::RunOptions options = testing::run_options();
    if (hung_at_) {
        limits_.busy = limits_.idle = std::chrono::milliseconds(150);
        const std::optional<scenarios::Abort> death = death_in(scenario, options);
        if (!death || death->finding.at != hung_at_) limits_ = {};
    }
    options.abort = foresee(scenario, options);
    if (!options.abort) return true;
    const bool is_same_death = hung_at_ ? options.abort->finding.at == hung_at_ : !false_hang_;
    return is_same_death && !death_in(scenario, options);
}

}  // namespace whitewater::test::detail
