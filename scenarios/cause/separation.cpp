// Makes one finding after the other known, until the run has none left.
#include "scenarios/cause/separation.hpp"

#include <algorithm>

#include "scenarios/judge/judge.hpp"

namespace whitewater::scenarios {

namespace {

bool has_id(const RunResult& result, const std::string& id) {
    return std::any_of(result.findings.begin(), result.findings.end(),
                       [&id](const Finding& each) { return each.id == id; });
}

// Returns the run with its findings of this ID excused, but without what may follow from them.
ObservedRun without_id(ObservedRun run, const std::string& id) {
    ignore_known(run.result, {id});
    return run;
}

// Returns false if a repetition could show nothing new: the run has no other finding, and either
// can't go on or needn't.
bool is_worth_repeating(const RunResult& rest, Reach reach) {
    return rest.findings.empty() ? reach == Reach::whole_run : !was_ended_by_known(rest);
}

// `before` has the failure, and in `after`, its symptom is known.
FailedRun failure_between(const ObservedRun& before, const RunResult& after) {
    const std::vector<Finding>& findings = before.result.findings;
    Signs signs{
        earliest_finding(before.result).id, {}, before.ingredients, before.result.figures.records};
    for (const ExcusedFinding& each : after.excused)
        if (each.word == signs.symptom && each.finding.id != signs.symptom)
            signs.later.insert(each.finding.id);
    const auto worst = std::find_if(findings.begin(), findings.end(), [&](const Finding& each) {
        return each.id == signs.symptom ||
               (signs.later.contains(each.id) && !has_id(after, each.id));
    });
    return {.finding = *worst, .signs = signs};
}

}  // namespace

std::vector<FailedRun> failures_in(const ObservedRun& run, const Repetition& repeat, Reach reach) {
    std::vector<FailedRun> failures;
    std::set<std::string> known;
    std::set<std::size_t> outranked;  // the positions of those that a later one hides
    for (ObservedRun now = run; !now.result.findings.empty() && !is_inconclusive(now.result);) {
        const std::string symptom = earliest_finding(now.result).id;
        // A run that is vacuous without its failures has no further one.
        if (!known.empty() && now.result.verdict == Verdict::vacuous) break;
        if (reach == Reach::as_run && !has_id(run.result, symptom)) break;
        const std::set<std::string> earlier = known;
        if (was_interrupted(now.result) || !known.insert(symptom).second) break;

        ObservedRun next = without_id(now, symptom);
        if (repeat && is_worth_repeating(next.result, reach)) next = repeat(known);
        for (const std::size_t position : outranked) failures[position].behind.insert(symptom);
        FailedRun& failure = failures.emplace_back(failure_between(now, next.result));
        failure.behind = earlier;
        if (failure.finding.id != now.result.findings.front().id)
            outranked.insert(failures.size() - 1);
        now = std::move(next);
    }
    // The worst finding of the run needs no help to show.
    for (FailedRun& each : failures)
        if (each.finding.id == run.result.findings.front().id) each.behind.clear();
    return failures;
}

}  // namespace whitewater::scenarios
