// Divides a budget of simulated events among the failures that a change may have brought. Those
// with short runs, and those that look new, go first.
#include "tools/whitewater/campaign/base/comparison.hpp"

#include <algorithm>

#include "sim/base/hash.hpp"
#include "tools/whitewater/support/progress.hpp"

namespace whitewater::tools {

using scenarios::RunResult;

namespace {

// The pairs of runs that happen in parallel before they are scored. It affects the verdicts, so it
// must not depend on the number of cores.
constexpr std::size_t pairs_of_a_round = 24;
// The cost of starting and ending a run, in events.
constexpr std::uint64_t overhead_of_a_run = 2'000;
// A failure that looks new may be repeated until this many times the budget of events is spent.
constexpr std::uint64_t budget_factor_if_likely_new = 3;
// A failure gets at most one pair of runs (old and changed version) for this many events of the
// budget. Otherwise, the test of a tiny Raft would spend all its time on a failure that doesn't
// repeat.
constexpr std::uint64_t budget_per_pair = 30'000;

// Returns the limit of events for repeating a run that had `events`. Another seed may make it
// longer, but a run that never ends must not use up the budget.
std::uint64_t event_limit_for_rerun(std::uint64_t events) {
    return 4 * events + 50'000;
}

}  // namespace

// A failure that the old version didn't have with the original seed, and the cost of more runs.
struct VersionComparison::OpenSuspect {
    Suspect* suspect = nullptr;
    std::uint64_t most_events = 0;  // the limit for each run
    std::uint64_t cost = 0;         // the expected events of one pair of runs
    std::uint64_t pairs = 0;        // the pairs that were started so far
    std::uint64_t spent = 0;

    // Returns the next run. With SeedChoice::close, the faults stay the same, so the failure comes
    // at about the same event or not at all. Such a run can stop early.
    Trial trial(SeedChoice seeding) const {
        const bool ends_early = seeding == SeedChoice::close && suspect->event != 0;
        const std::uint64_t limit = ends_early ? 2 * suspect->event + 2'000 : most_events;
        return {suspect->run, suspect->known, std::min(limit, most_events), seeding, pairs};
    }
};

std::vector<VersionComparison::OpenSuspect> VersionComparison::repeat_with_base(
    const std::vector<Suspect*>& suspects, Scoreboard& board) {
    std::vector<Trial> trials;
    trials.reserve(suspects.size());
    for (const Suspect* each : suspects)
        trials.push_back({each->run, each->known, event_limit_for_rerun(each->events)});
    const std::vector<RunResult> results = base_.run(trials, [this] { report_(0); });
    std::vector<OpenSuspect> undecided;
    for (std::size_t i = 0; i < results.size(); ++i) {
        Suspect& suspect = *suspects[i];
        board.add_original(suspect, results[i]);
        if (suspect.base_fails_with_same_seed) continue;
        suspect.obstacle = why_cannot_run(*options_.base, original_of_(suspect.run).scenario);
        const std::uint64_t of_base = results[i].figures.records;
        if (of_base == 0 && !suspect.obstacle.empty()) continue;
        // A stalled run has many times the events of a healthy one, but a limit based on the old
        // version's run shows the stall, too. If that run ended early in another failure, its
        // length is no guide. That limit is then used only for a run that never ended.
        const bool is_cut_early =
            suspect.id == too_many_events || (is_stall(suspect.id) && results[i].findings.empty());
        const std::uint64_t most_events =
            event_limit_for_rerun(is_cut_early ? of_base : std::max(suspect.events, of_base));
        const std::uint64_t cost = std::min(suspect.events, most_events) + of_base;
        undecided.push_back({&suspect, most_events, cost + 2 * overhead_of_a_run});
    }
    return undecided;
}

std::vector<std::pair<VersionComparison::OpenSuspect*, Trial>> VersionComparison::next_round(
    std::vector<OpenSuspect>& undecided, const Scoreboard& board, std::uint64_t budget) {
    std::multimap<double, OpenSuspect*> queue;
    const auto budget_for = [&](const OpenSuspect& each) {
        return budget * (board.looks_new(*each.suspect) ? budget_factor_if_likely_new : 1);
    };
    const auto enqueue = [&](OpenSuspect& each) {
        if (board.is_open(*each.suspect) && each.pairs < budget_for(each) / budget_per_pair)
            queue.emplace(
                static_cast<double>(each.spent + each.cost) / board.weight_of(*each.suspect),
                &each);
    };
    for (OpenSuspect& each : undecided) enqueue(each);
    std::vector<std::pair<OpenSuspect*, Trial>> round;
    while (!queue.empty() && round.size() < pairs_of_a_round) {
        OpenSuspect& next = *queue.extract(queue.begin()).mapped();
        if (spent_ >= budget_for(next)) continue;
        ++next.pairs;
        next.spent += next.cost;
        spent_ += next.cost;
        round.emplace_back(&next, next.trial(board.seed_choice_for(*next.suspect, next.pairs)));
        enqueue(next);
    }
    return round;
}

void VersionComparison::attribute(const std::vector<Suspect*>& suspects, std::uint64_t budget) {
    Scoreboard board(suspects);
    std::vector<OpenSuspect> undecided = repeat_with_base(suspects, board);
    const auto report = [&] { report_(std::min(1.0, fraction_of(spent_, budget))); };
    while (!options_.is_interrupted()) {
        const auto round = next_round(undecided, board, budget);
        if (round.empty()) break;
        std::vector<Trial> trials;
        std::vector<Trial> pairs;
        for (const auto& [open, trial] : round) {
            trials.push_back(trial);
            if (trial.seeding != SeedChoice::close) pairs.push_back(trial);
        }
        const std::vector<RunResult> of_change = change_.run(pairs, report);
        const std::vector<RunResult> of_base = base_.run(trials, report);
        if (options_.is_interrupted()) break;
        auto change = of_change.begin();
        for (std::size_t i = 0; i < trials.size(); ++i) {
            OpenSuspect& open = *round[i].first;
            std::uint64_t cost = of_base[i].figures.records + overhead_of_a_run;
            if (trials[i].seeding == SeedChoice::close) {
                board.add_close_run(*open.suspect, of_base[i]);
            } else {
                cost += change->figures.records + overhead_of_a_run;
                board.add(*open.suspect, trials[i].seeding, *change++, of_base[i]);
            }
            open.spent = open.spent + cost - open.cost;
            spent_ = spent_ + cost - open.cost;
        }
    }
    board.close();
}

// Repeats the runs with the old version, in a shuffled order. It stops once those that differ add
// up to 1/16 of the budget of events, because more would tell nothing new. It also stops once half
// of the budget is spent, including what attribute() has used.
ChangedRunCount VersionComparison::count_changed_runs(std::vector<PassedRun> runs) {
    constexpr std::size_t at_once = 32;
    const std::uint64_t budget = events_to_compare(*options_.guest);
    const auto place = [](const PassedRun& each) {
        return std::pair(combine(each.run.seed, each.run.scenario), each.run);
    };
    std::sort(runs.begin(), runs.end(), [&](auto& a, auto& b) { return place(a) < place(b); });
    ChangedRunCount sum;
    std::uint64_t altered_events = 0;
    while (sum.repeated < runs.size() && altered_events < budget / 16 &&
           (sum.repeated == 0 || spent_ < budget / 2) && !options_.is_interrupted()) {
        std::vector<Trial> trials;
        for (std::size_t i = sum.repeated; i < runs.size() && trials.size() < at_once; ++i)
            trials.push_back({runs[i].run, {}, runs[i].events + 1});
        const auto report = [&] { report_(fraction_of(sum.repeated, runs.size())); };
        for (const RunResult& result : base_.run(trials, report)) {
            const PassedRun& original = runs[sum.repeated++];
            spent_ += result.figures.records;
            if (result.fingerprint == original.fingerprint) continue;
            ++sum.altered;
            altered_events += original.events;
        }
    }
    return sum;
}

}  // namespace whitewater::tools
