// The audit is our Raft's check of its own steps, and ends a run at the first wrong one. run() then
// repeats the run without the audit, to see whether a safety violation follows.
#pragma once

#include "scenarios/run/run.hpp"

namespace whitewater::scenarios {

// Runs the scenario once. Unlike run(), it doesn't look for a later violation if a self-check of
// our Raft ends the run.
RunResult run_to_first_stop(const Scenario& scenario, const RunOptions& options);
// Returns true if the first finding comes from the audit, our Raft's check of its own steps.
bool starts_with_audit_finding(const RunResult& result);

}  // namespace whitewater::scenarios
