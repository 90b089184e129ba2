// Repeats a failed run, each time with one more finding ignored as known, until none is left.
#include "scenarios/failure/cause/separation.hpp"

#include <algorithm>

#include "raft/safety/known/follows.hpp"
#include "scenarios/runner/judge/judge.hpp"

namespace whitewater::scenarios {

namespace {

bool has_id(const RunResult& result, const std::string& id) {
    return std::any_of(result.findings.begin(), result.findings.end(),
                       [&id](const Finding& each) { return each.id == id; });
}

// Returns true if repeating the run could reveal more. `rest` is its result with one more finding
// ignored as known. If no finding is left, only SeparationScope::whole_run looks further. If the
// ignored finding ended the run, a repetition would end there, too.
bool is_worth_repeating(const RunResult& rest, SeparationScope reach) {
    return rest.findings.empty() ? reach == SeparationScope::whole_run : !was_ended_by_known(rest);
}

// Returns the limit of events for a repetition. Once logs have diverged, servers may reject each
// other's entries for millions of events, and the judge excuses nearly all of it. So a repetition
// is unlimited only if the run has no harm that leads to diverged state.
std::uint64_t events_to_repeat(const RunResult& result, SeparationScope reach) {
    if (reach == SeparationScope::as_run) return result.figures.records + 1'000;
    const auto diverges = [](const Finding& each) {
        const std::optional<raft::Check> check = raft::check_named(each.name);
        return check && each.gravity == raft::Gravity::harm &&
               can_lead_to(*check, raft::Check::state_machine_safety);
    };
    const bool has_diverged = std::any_of(result.findings.begin(), result.findings.end(), diverges);
    return has_diverged ? 2 * result.figures.records + 20'000 : UINT64_MAX;
}

// Repeats the run. If it reaches the limit of `events`, this drops the resulting "undecided"
// finding, which says nothing about the Raft.
ObservedRun repeated(const RerunFunction& repeat, const std::set<std::string>& known,
                     std::uint64_t events) {
    ObservedRun run = repeat(known, events);
    if (run.result.figures.records < events) return run;
    const auto is_limit = [](const Finding& each) { return each.verdict == Verdict::undecided; };
    std::erase_if(run.result.findings, is_limit);
    std::erase_if(run.result.excused, [&](const auto& each) { return is_limit(each.finding); });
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
        for (const ExcusedFinding& each : result.excused)
            if (each.word == failure.pattern.symptom && each.finding.id != each.word)
                failure.pattern.later.insert(each.finding.id);
}

// Returns the worst finding of a failure: its earliest one, or a consequence. `before` is the run
// with the failure, and `after` is the same run with that earliest finding ignored as known.
const Finding& worst_of(const FailurePattern& pattern, const RunResult& before,
                        const RunResult& after) {
    return *std::find_if(before.findings.begin(), before.findings.end(), [&](const Finding& each) {
        return each.id == pattern.symptom ||
               (pattern.later.contains(each.id) && !has_id(after, each.id));
    });
}

// Adds a failure for each finding of the original run that no failure covers yet. A finding can
// simply vanish in a repetition, for example if the Raft keeps state between runs.
void add_unexplained(const ObservedRun& run, std::vector<FailedRun>& failures) {
    std::set<std::string> listed;
    for (const FailedRun& each : failures) listed.merge(ids_of(each));
    for (const Finding& each : run.result.findings)
        if (each.verdict != Verdict::vacuous && listed.insert(each.id).second)
            failures.push_back(
                {.finding = each,
                 .pattern = {each.id, {}, run.ingredients, run.result.figures.records}});
}

}  // namespace

std::vector<FailedRun> failures_in(const ObservedRun& run, const RerunFunction& repeat,
                                   SeparationScope reach) {
    std::vector<FailedRun> failures;
    std::set<std::string> known;
    std::set<std::size_t> outranked;  // indexes of failures that a later, worse one hides
    std::uint64_t events = UINT64_MAX;
    for (ObservedRun now = run; !now.result.findings.empty() && !is_inconclusive(now.result);) {
        const std::string symptom = symptom_in(now.result);
        // If the run tests nothing once its failures are ignored, that is no further failure.
        if (!known.empty() && now.result.verdict == Verdict::vacuous) break;
        const auto was_there = [&run](const Finding& each) { return has_id(run.result, each.id); };
        if (reach == SeparationScope::as_run &&
            std::none_of(now.result.findings.begin(), now.result.findings.end(), was_there))
            break;
        const std::set<std::string> earlier = known;
        if (was_interrupted(now.result) || !known.insert(symptom).second) break;

        events = std::min(events, events_to_repeat(now.result, reach));
        // This ignores only that one finding. It takes a repetition to identify its consequences.
        ObservedRun next = now;
        ignore_known(next.result, {symptom});
        if (repeat && is_worth_repeating(next.result, reach))
            next = repeated(repeat, known, events);
        for (const std::size_t position : outranked)
            if (!ends_before(next.result, failures[position].finding))
                failures[position].behind.insert(symptom);
        FailedRun& failure = failures.emplace_back();
        failure.pattern = {symptom, {}, now.ingredients, now.result.figures.records};
        add_consequences(next.result, failures);
        failure.finding = worst_of(failure.pattern, now.result, next.result);
        failure.behind = earlier;
        if (failure.finding.id != now.result.findings.front().id)
            outranked.insert(failures.size() - 1);
        now = std::move(next);
    }
    if (!failures.empty()) add_unexplained(run, failures);
    // The run's worst finding sets the verdict without any --known, so nothing hides it.
    for (FailedRun& each : failures)
        if (each.finding.id == run.result.findings.front().id) each.behind.clear();
    return failures;
}

}  // namespace whitewater::scenarios
