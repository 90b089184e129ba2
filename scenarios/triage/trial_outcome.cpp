// Tells a run that lacks a failure from one that never got far enough to have it.
#include "scenarios/triage/trial_outcome.hpp"

#include <algorithm>

#include "raft/invariants/safety/findings.hpp"
#include "scenarios/triage/same_failure.hpp"

namespace whitewater::scenarios {

namespace {

// A worker that was killed for lack of memory leaves an internal error.
bool is_limit_of_ours(const Finding& finding) {
    return finding.verdict == Verdict::undecided || finding.verdict == Verdict::internal_error;
}

// Returns true if `run` ended in another failure before it could have had `finding`. Say the old
// version crashes at 1 s, and the change fixes that, but loses a write at 3 s. The old one may have
// that bug, too, so this seed must not count against the change.
bool has_ended_before(const RunResult& run, const Finding& finding) {
    // A run that failed in a later step of the scenario did get far enough, even if it ended at an
    // earlier time. The other run may have waited long for its step to time out.
    const auto is_later_step = [&finding](const Finding& other) {
        return finding.where.line != 0 && other.where.line > finding.where.line;
    };
    return !run.findings.empty() && run.figures.ended < finding.at &&
           std::none_of(run.findings.begin(), run.findings.end(), is_later_step);
}

// Returns true if a limit has cut short the check that finds `failure`, however late that was. A
// run at the event limit might still have stalled, and a history that is too hard for the checker
// might have a stale read.
bool has_unfinished_check(const RunResult& run, const Finding& failure) {
    return std::any_of(run.findings.begin(), run.findings.end(), [&](const Finding& finding) {
        return is_limit_of_ours(finding) &&
               (is_stall(failure.id) || raft::check_in(finding.id) == raft::check_in(failure.id));
    });
}

}  // namespace

TrialOutcome outcome_of(const RunResult& run, const Finding& failure) {
    if (match_in(run, failure.id) != nullptr) return TrialOutcome::reproduced;
    if (has_ended_before(run, failure) || has_unfinished_check(run, failure))
        return TrialOutcome::inconclusive;
    return TrialOutcome::not_reproduced;
}

bool has_reached_a_limit(const RunResult& run) {
    return std::any_of(run.findings.begin(), run.findings.end(), is_limit_of_ours);
}

}  // namespace whitewater::scenarios
