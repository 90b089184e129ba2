// Runs a written scenario from its beginning to its end.
#include "scenarios/run/run.hpp"

#include "scenarios/verdict/findings.hpp"
#include "scenarios/run/setup/guest_raft.hpp"
#include "scenarios/run/audit_order.hpp"
#include "scenarios/run/run_loop.hpp"
#include "scenarios/run/observers/trace_header.hpp"
#include "sim/base/activity.hpp"

namespace whitewater::scenarios {

namespace {

RunResult run_all_steps(const Scenario& scenario, const RunOptions& options) {
    RunLoop loop(scenario, options);
    loop.begin();
    return loop.finish();
}

}  // namespace

RunResult run_to_first_stop(const Scenario& scenario, const RunOptions& options) {
    if (options.guest != nullptr && &options.guest->as_in(scenario) != options.guest) {
        RunOptions mixed = options;
        mixed.guest = &options.guest->as_in(scenario);
        return run_to_first_stop(scenario, mixed);
    }
    if (options.trace != nullptr) write_header(scenario, options, *options.trace);
    activity() = {.seed = options.seed, .is_simulating = true};
    RunResult result = run_all_steps(scenario, options);
    activity().is_simulating = false;
    if (options.trace != nullptr) {
        options.trace->fingerprint = result.fingerprint;
        set_findings(*options.trace, result.findings);
    }
    return result;
}

}  // namespace whitewater::scenarios
