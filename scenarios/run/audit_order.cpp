// Repeats a run without the audit, our Raft's check of its own steps, to see whether a safety
// violation follows. The audit changes no event.
#include "scenarios/run/audit_order.hpp"

#include "scenarios/verdict/findings.hpp"

namespace whitewater::scenarios {

namespace {

// Returns true if the first finding is a safety violation from a regular checker. Only that may
// outrank a failed self-check of our Raft, because another verdict would change the exit code.
bool starts_with_real_check(const RunResult& result) {
    return result.verdict == Verdict::safety && raft::check_named(result.findings.front().name);
}

}  // namespace

bool starts_with_audit_finding(const RunResult& result) {
    return !result.findings.empty() && result.findings.front().name.starts_with("audit:");
}

// Runs the scenario. If the audit, our Raft's check of its own steps, fails first, this repeats the
// run without the audit. A safety violation that then follows comes first in the result, because it
// shows the harm. Only the run whose result is returned may be recorded or watched, so the trial
// runs use `unseen`.
RunResult run(const Scenario& scenario, const RunOptions& options) {
    // Only our own Raft has an audit, and `options.raft` names another one.
    if (!scenario.setup.raft.audit || !options.raft.empty() || options.until)
        return run_to_first_stop(scenario, options);
    RunOptions unseen = options;
    unseen.trace = nullptr;
    unseen.recording = nullptr;
    unseen.watch = nullptr;
    const bool is_seen = options.trace != nullptr || options.recording != nullptr || options.watch;
    RunResult audited = run_to_first_stop(scenario, unseen);
    if (starts_with_audit_finding(audited)) {
        Scenario without_audit = scenario;
        without_audit.setup.raft.audit = false;
        RunResult unaudited = run_to_first_stop(without_audit, unseen);
        if (starts_with_real_check(unaudited)) {
            // Runs are deterministic, so this repeats the same run for the trace or the watcher.
            if (is_seen) unaudited = run_to_first_stop(without_audit, options);
            unaudited.findings.push_back(audited.findings.front());
            if (options.trace == nullptr) return unaudited;
            // The trace gets the scenario as it was written, with the audit, so a replay does the
            // same.
            options.trace->scenario = print(scenario);
            set_findings(*options.trace, unaudited.findings);
            return unaudited;
        }
    }
    if (is_seen) return run_to_first_stop(scenario, options);
    return audited;
}

}  // namespace whitewater::scenarios
