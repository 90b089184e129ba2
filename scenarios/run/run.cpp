// Runs a written scenario from its beginning to its end.
#include "scenarios/run/run.hpp"

#include "kv/store/trace_schema.hpp"
#include "scenarios/run/run_loop.hpp"
#include "scenarios/verdict/findings/findings.hpp"
#include "sim/base/activity.hpp"

namespace whitewater::scenarios {

namespace {

void write_header(const Scenario& scenario, const RunOptions& options, sim::Trace& trace);
RunResult run_with_audit(const Scenario& scenario, const RunOptions& options);

RunResult run_all_steps(const Scenario& scenario, const RunOptions& options) {
    RunLoop loop(scenario, options);
    loop.begin();
    return loop.finish();
}

}  // namespace

RunResult run(const Scenario& scenario, const RunOptions& options) {
    // Only our own Raft has an audit, and `options.raft` names another one.
    const bool has_audit = scenario.setup.raft.audit && options.raft.is_ours() && !options.until;
    return has_audit ? run_with_audit(scenario, options) : run_to_first_stop(scenario, options);
}

RunResult run_to_first_stop(const Scenario& scenario, const RunOptions& options) {
    if (options.raft.as_in(scenario).guest != options.raft.guest) {
        RunOptions mixed = options;
        mixed.raft = options.raft.as_in(scenario);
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

bool starts_with_audit_finding(const RunResult& result) {
    return !result.findings.empty() && result.findings.front().kind.is(Family::audit);
}

namespace {

// Notes in a trace what is needed to read it, and to repeat its run.
void write_header(const Scenario& scenario, const RunOptions& options, sim::Trace& trace) {
    trace.schema = kv::trace_schema();
    trace.raft = options.raft.name;
    trace.raft_flags = options.raft.flags;
    trace.known = {options.known.begin(), options.known.end()};
    trace.fail_on = options.fail_on ? name_of(*options.fail_on) : "";
    trace.seed = options.seed;
    trace.scenario_file = scenario.source.file;
    trace.scenario = print(scenario);
}

// Returns true if the first finding is a safety violation from a regular checker. Only that may
// outrank a failed self-check of our Raft, because another verdict would change the exit code.
bool starts_with_real_check(const RunResult& result) {
    return result.verdict == Verdict::safety && result.findings.front().kind.check;
}

// If the audit fails first, this repeats the run without it, which changes no event. A safety
// violation that then follows comes first in the result, because it shows the harm. Only the run
// whose result is returned may be recorded or watched, so the trial runs use `unseen`.
RunResult run_with_audit(const Scenario& scenario, const RunOptions& options) {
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

}  // namespace

}  // namespace whitewater::scenarios
