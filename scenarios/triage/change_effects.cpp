// Repeats the change's runs with the base, and compares the base's failures with the change.
#include "scenarios/triage/change_effects.hpp"

#include <algorithm>
#include <ranges>

#include "scenarios/triage/causes/failure_pattern.hpp"
#include "scenarios/triage/comparison.hpp"
#include "sim/base/hash.hpp"

namespace whitewater::scenarios {

namespace {

// Returns the runs in a random order, after one short run of each scenario. A written scenario may
// be the only one that shows a fix, and a sample of a long search would mostly leave it out.
std::vector<RunOfChange> passed_runs_to_repeat(std::vector<RunOfChange> runs,
                                               std::uint64_t budget) {
    // Only a run that has plainly passed has a fingerprint.
    std::erase_if(runs, [](const RunOfChange& run) { return run.fingerprint == 0; });
    // Sorting by a hash shuffles the runs in the same way, whatever order they came in.
    const auto place = [](const RunOfChange& passed) {
        return std::pair(combine(passed.run.seed, passed.run.scenario), passed.run);
    };
    std::ranges::sort(runs, {}, place);

    const std::uint64_t events_of_short_run = budget / 100;
    std::set<std::size_t> scenarios;
    std::vector<RunOfChange> ordered;
    std::vector<RunOfChange> rest;
    for (const RunOfChange& passed : runs) {
        const bool is_short = passed.events <= events_of_short_run;
        const bool goes_first = is_short && scenarios.insert(passed.run.scenario).second;
        (goes_first ? ordered : rest).push_back(passed);
    }
    ordered.append_range(rest);
    return ordered;
}

}  // namespace

void ChangeEffects::add(const RunOfChange& run) {
    constexpr std::size_t most_runs = 10'000;
    if (runs_.size() < most_runs) runs_.push_back(run);
}

void ChangeEffects::add_failed(const Suspect& suspect, const RunResult& base_run) {
    if (suspect.base_fails_with_same_seed || base_run.findings.empty()) return;
    // The change crashes at its start, so its run is no measure for the length of a healthy one.
    if (symptom_in(base_run) == too_many_events) return;
    add_candidate({suspect.run, suspect.known}, base_run);
}

void ChangeEffects::add_broken(const RunId& run) {
    const auto is_of_run = [&run](const auto& entry) { return entry.second.suspect.run == run; };
    for (auto& [id, by_length] : candidates_) std::erase_if(by_length, is_of_run);
}

// Notes a failure of the base as one that the change may have fixed. Only the shortest few runs of
// each ID are kept, because each must be confirmed with further runs.
void ChangeEffects::add_candidate(const Trial& trial, const RunResult& base_run) {
    constexpr std::size_t runs_per_id = 3;
    if (base_run.findings.empty() || base_run.verdict == Verdict::vacuous) return;
    if (!is_comparable(base_run.verdict) || !base_.lack_in(trial.run).empty()) return;
    const Finding& symptom = earliest_finding(base_run);
    const Suspect suspect{.run = trial.run,
                          .id = symptom.id,
                          .event = symptom.event,
                          .time = symptom.at,
                          .known = trial.known,
                          .events = base_run.figures.records};
    auto& by_length = candidates_[group_id_of(symptom.id)];
    by_length.insert({suspect.events, {symptom, suspect}});
    if (by_length.size() > runs_per_id) by_length.erase(std::prev(by_length.end()));
}

// Lets the base, the version before the change, repeat runs that the change has passed, until about
// `budget` events are spent. It counts the runs that go differently. If the base fails one, the
// change may have fixed that failure.
void ChangeEffects::repeat_passed_runs(std::uint64_t budget) {
    constexpr std::size_t runs_at_once = 32;
    const std::vector<RunOfChange> runs = passed_runs_to_repeat(runs_, budget);
    TrialRepeater repeater(budget);
    while (passed_.repeated < runs.size() && spent_ < budget) {
        std::vector<Trial> trials;
        for (std::size_t i = passed_.repeated; i < runs.size() && trials.size() < runs_at_once; ++i)
            trials.push_back({runs[i].run, {}, event_limit_for_rerun(runs[i].events)});
        std::vector<RunResult> results = base_.run(trials);
        if (results.size() < trials.size()) break;  // interrupted by Ctrl-C
        for (auto&& [trial, result] : std::views::zip(trials, results)) {
            // A change that only saves events hasn't fixed anything.
            const bool is_complete = repeater.complete(base_, trial, result);
            const RunOfChange& original = runs[passed_.repeated++];
            spent_ += result.figures.records;
            if (result.fingerprint == original.fingerprint) continue;
            ++passed_.altered;
            if (is_complete) add_candidate({original.run}, result);
        }
    }
    has_repeated_ = true;
    is_sample_ = passed_.repeated < runs.size();
}

// Decides which failures of the base the change has fixed, and keeps one for each ID. A fix is a
// new failure in the other direction, so this runs the usual comparison with the versions swapped.
void ChangeEffects::confirm_fixes(std::uint64_t budget) {
    std::vector<Suspect*> suspects;
    for (auto& [id, by_length] : candidates_)
        for (auto& [events, candidate] : by_length) suspects.push_back(&candidate.suspect);
    // NOLINTNEXTLINE(readability-suspicious-call-argument): the versions swap their roles
    VersionComparison reversed(base_, change_, budget);
    reversed.add(suspects);
    reversed.decide_rest();
    // A failure that is new in the base, compared with the change, is one that the change fixes.
    const auto is_fixed = [](const auto& entry) {
        return entry.second.suspect.attribution == Attribution::is_new;
    };
    for (const auto& [id, by_length] : candidates_) {
        // The candidates are ordered by their number of events, so this finds the shortest run.
        const auto fixed = std::ranges::find_if(by_length, is_fixed);
        if (fixed != by_length.end()) fixes_.push_back(fixed->second);
    }
}

}  // namespace whitewater::scenarios
