// Repeats a failed run, each time with one more finding ignored as known, until none is left.
#include "scenarios/triage/causes/separation.hpp"

#include <algorithm>

#include "raft/invariants/safety/findings.hpp"
#include "raft/invariants/safety/known.hpp"

namespace whitewater::scenarios {

namespace {

// Returns true if repeating the run could reveal more. `rest` is its result with one more finding
// ignored as known. If no finding is left, only SeparationScope::whole_run looks further. If the
// ignored finding ended the run, a repetition would end there, too.
bool is_worth_repeating(const RunResult& rest, SeparationScope scope) {
    return rest.findings.empty() ? scope == SeparationScope::whole_run : !was_ended_by_known(rest);
}

// Returns the limit of events for a repetition. Once logs have diverged, servers may reject each
// other's entries for millions of events, and the judge excuses nearly all of it. So a repetition
// is unlimited only if the run has no harm that leads to diverged state.
std::uint64_t events_to_repeat(const RunResult& result, SeparationScope scope) {
    constexpr std::uint64_t spare_events = 1'000;
    constexpr std::uint64_t spare_events_if_diverged = 20'000;
    if (scope == SeparationScope::as_run) return result.figures.records + spare_events;
    const auto diverges = [](const Finding& finding) {
        const std::optional<raft::Check> check = finding.kind.check;
        return check && finding.gravity == raft::Gravity::harm &&
               can_lead_to(*check, raft::Check::state_machine_safety);
    };
    const bool has_diverged = std::ranges::any_of(result.findings, diverges);
    return has_diverged ? 2 * result.figures.records + spare_events_if_diverged : UINT64_MAX;
}

// Repeats the run. If it reaches the limit of `events`, this drops the resulting "undecided"
// finding, which says nothing about the Raft.
ObservedRun repeated(const RerunFunction& repeat, const std::set<std::string>& known,
                     std::uint64_t events) {
    ObservedRun run = repeat(known, events);
    if (run.result.figures.records < events) return run;
    const auto is_limit = [](const Finding& finding) {
        return finding.verdict == Verdict::undecided;
    };
    std::erase_if(run.result.findings, is_limit);
    std::erase_if(run.result.set_aside,
                  [&](const RuledFinding& ruled) { return is_limit(ruled.finding); });
    return run;
}

// Returns true if a known failure ends the run no later than the finding. Ignoring that failure
// would then hide the finding, instead of revealing it.
bool ends_before(const RunResult& result, const Finding& finding) {
    return was_ended_by_known(result) && result.findings.front().at <= finding.at;
}

// Adds to each failure the IDs of the findings that were ignored because they follow from it.
void add_consequences(const RunResult& result, std::vector<FailedRun>& failures) {
    for (FailedRun& failure : failures)
        for (const RuledFinding& excused : result.excused())
            if (excused.word == failure.pattern.symptom && excused.finding.id != excused.word)
                failure.pattern.later.insert(excused.finding.id);
}

// Returns the worst finding of a failure: its earliest one, or a consequence. `before` is the run
// with the failure, and `after` is the same run with that earliest finding ignored as known.
const Finding& worst_of(const FailurePattern& pattern, const RunResult& before,
                        const RunResult& after) {
    return *std::ranges::find_if(before.findings, [&](const Finding& finding) {
        return finding.id == pattern.symptom ||
               (pattern.later.contains(finding.id) && !after.has(finding.id));
    });
}

// Adds a failure for each finding of the original run that no failure covers yet. A finding can
// simply vanish in a repetition, for example if the Raft keeps state between runs.
void add_unexplained(const ObservedRun& run, std::vector<FailedRun>& failures) {
    std::set<std::string> listed;
    for (const FailedRun& failure : failures) listed.merge(ids_of(failure));
    for (const Finding& finding : run.result.findings)
        if (finding.verdict != Verdict::vacuous && listed.insert(finding.id).second)
            failures.push_back(
                {.finding = finding,
                 .pattern = {finding.id, {}, run.ingredients, run.result.figures.records}});
}

// Returns true if `rest`, which is the original run with its failures so far ignored, has another.
bool has_further_failure(const RunResult& rest, const RunResult& original, SeparationScope scope) {
    if (rest.findings.empty() || is_inconclusive(rest) || was_interrupted(rest)) return false;
    const auto is_in_original = [&](const Finding& finding) { return original.has(finding.id); };
    return scope == SeparationScope::whole_run ||
           std::ranges::any_of(rest.findings, is_in_original);
}

// Removes from `behind` the IDs that a user need not, or must not, pass to --known.
void drop_needless_ids(FailedRun& failure, const RunResult& original) {
    // The run's worst finding sets the verdict without any --known, so nothing hides it.
    if (failure.finding.id == original.findings.front().id) failure.behind.clear();
    // Nor may an ID hide the failure itself. n2 serves an unconfirmed read, and much later a stale
    // one, which sets the verdict. So the first failure is behind read_covers_writes.stale_index.
    // But as a value of --known, that also covers the unconfirmed read, whose check was split off.
    for (const std::string& id : raft::excuses_for(failure.pattern.symptom, "", failure.behind))
        failure.behind.erase(id);
}

}  // namespace

// Divides a run's findings into separate failures, so that one bug doesn't hide another. Each pass
// takes the earliest remaining finding, and repeats the run with that ID as known. The findings
// that the judge then excuses are its consequences, and the next pass looks at the rest.
std::vector<FailedRun> failures_in(const ObservedRun& run, const RerunFunction& repeat,
                                   SeparationScope scope) {
    std::vector<FailedRun> failures;
    std::set<std::string> known;
    std::set<std::size_t> outranked;  // indexes of failures that a later, worse one hides
    std::uint64_t event_limit = UINT64_MAX;
    for (ObservedRun current = run; has_further_failure(current.result, run.result, scope);) {
        // If the run tests nothing once its failures are ignored, that is no further failure.
        if (!known.empty() && current.result.verdict == Verdict::vacuous) break;
        const std::string symptom = symptom_in(current.result);
        const std::set<std::string> known_before = known;
        // A finding that remains although its ID is known would come back in every pass.
        if (!known.insert(symptom).second) break;

        event_limit = std::min(event_limit, events_to_repeat(current.result, scope));
        // This ignores only that one finding. It takes a repetition to identify its consequences.
        ObservedRun next = current;
        ignore_known(next.result, {symptom});
        if (repeat && is_worth_repeating(next.result, scope))
            next = repeated(repeat, known, event_limit);
        // `behind` has the IDs that a user must pass to --known before a failure sets the verdict.
        // Those are the earlier failures, and later ones if a worse finding has outranked it.
        for (const std::size_t position : outranked)
            if (!ends_before(next.result, failures[position].finding))
                failures[position].behind.insert(symptom);
        FailedRun& failure = failures.emplace_back();
        failure.pattern = {symptom, {}, current.ingredients, current.result.figures.records};
        failure.pattern.ingredients.merge(ingredients_of(earliest_finding(current.result)));
        add_consequences(next.result, failures);
        failure.finding = worst_of(failure.pattern, current.result, next.result);
        failure.behind = known_before;
        // The first finding of a result is its worst, and not its earliest.
        if (failure.finding.id != current.result.findings.front().id)
            outranked.insert(failures.size() - 1);
        current = std::move(next);
    }
    if (!failures.empty()) add_unexplained(run, failures);
    // A step that doesn't apply to this Raft may come before a violation, but it is no bug of its
    // own.
    if (run.result.verdict != Verdict::vacuous)
        std::erase_if(failures, [](const auto& failure) {
            return failure.finding.verdict == Verdict::vacuous;
        });
    for (FailedRun& failure : failures) drop_needless_ids(failure, run.result);
    return failures;
}

}  // namespace whitewater::scenarios
