// The audit ends a run at the first wrong step of our Raft. run() then repeats the run without the
// audit, to see whether a safety violation follows.
#pragma once

#include "scenarios/runner/run.hpp"

namespace whitewater::scenarios {

// Does what run() does, except that a finding of the audit may hide a later one.
RunResult run_to_first_stop(const Scenario& scenario, const RunOptions& options);
// Returns whether the first finding is one of the audit. If not, run() has the same result.
bool is_led_by_audit(const RunResult& result);

}  // namespace whitewater::scenarios
