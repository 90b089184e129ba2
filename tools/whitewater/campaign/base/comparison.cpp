// Shares the events among the suspects. Cheap and leading ones go first.
#include "tools/whitewater/campaign/base/comparison.hpp"

#include <algorithm>

#include "sim/base/hash.hpp"

namespace whitewater::tools {

using scenarios::RunResult;

namespace {

// The verdicts depend on this, so it doesn't grow with the number of cores.
constexpr std::size_t pairs_of_a_round = 24;
// A run costs this many events more than it has, for its start and its end.
constexpr std::uint64_t overhead_of_a_run = 2'000;
constexpr std::uint64_t budgets_for_leaders = 3;
// A suspect gets at most one pair for this many events of the budget. Otherwise, the test of a
// tiny Raft would spend all its time on a failure that doesn't repeat.
constexpr std::uint64_t budget_per_pair = 30'000;

constexpr const char* too_many_events = "events.too_many";

// Another seed may make a run longer, but one that never ends must not use up the budget.
std::uint64_t limit_after(std::uint64_t events) {
    return 4 * events + 50'000;
}

}  // namespace

// A suspect that gets other seeds.
struct VersionComparison::Contender {
    Suspect* suspect = nullptr;
    std::uint64_t most_events = 0;  // of a run
    std::uint64_t cost = 0;         // of a pair, as expected
    std::uint64_t pairs = 0;        // that were begun
    std::uint64_t spent = 0;

    Trial trial(Seeding seeding) const {
        return {suspect->run, suspect->known, most_events, seeding, pairs};
    }
};

std::vector<VersionComparison::Contender> VersionComparison::repeat_with_base(
    std::vector<Suspect>& suspects, Scoreboard& board) {
    std::vector<Trial> trials;
    trials.reserve(suspects.size());
    for (const Suspect& each : suspects)
        trials.push_back({each.run, each.known, limit_after(each.events)});
    const std::vector<RunResult> results = base_.run(trials, [this] { report_(0); });
    std::vector<Contender> contenders;
    for (std::size_t i = 0; i < results.size(); ++i) {
        Suspect& suspect = suspects[i];
        board.add_original(suspect, results[i]);
        if (suspect.is_in_same_run) continue;
        suspect.obstacle = obstacle_for(*options_.base, original_of_(suspect.run).scenario);
        const std::uint64_t of_base = results[i].figures.records;
        if (of_base == 0 && !suspect.obstacle.empty()) continue;
        // If the change never ends a run, a far lower limit shows that, too.
        const std::uint64_t most_events = limit_after(
            suspect.id == too_many_events ? of_base : std::max(suspect.events, of_base));
        const std::uint64_t cost = std::min(suspect.events, most_events) + of_base;
        contenders.push_back({&suspect, most_events, cost + 2 * overhead_of_a_run});
    }
    return contenders;
}

std::vector<std::pair<VersionComparison::Contender*, Trial>> VersionComparison::next_round(
    std::vector<Contender>& contenders, const Scoreboard& board, std::uint64_t budget) {
    std::multimap<double, Contender*> queue;
    const auto enqueue = [&](Contender& each) {
        if (board.is_open(*each.suspect) && each.pairs < budget / budget_per_pair)
            queue.emplace(
                static_cast<double>(each.spent + each.cost) / board.weight_of(*each.suspect),
                &each);
    };
    for (Contender& each : contenders) enqueue(each);
    std::vector<std::pair<Contender*, Trial>> round;
    while (!queue.empty() && round.size() < pairs_of_a_round) {
        Contender& next = *queue.extract(queue.begin()).mapped();
        if (spent_ >= budget * (board.is_leading(*next.suspect) ? budgets_for_leaders : 1))
            continue;
        ++next.pairs;
        next.spent += next.cost;
        spent_ += next.cost;
        round.emplace_back(&next, next.trial(Scoreboard::seeding_for(*next.suspect, next.pairs)));
        enqueue(next);
    }
    return round;
}

void VersionComparison::attribute(std::vector<Suspect>& suspects, std::uint64_t budget) {
    Scoreboard board(suspects);
    std::vector<Contender> contenders = repeat_with_base(suspects, board);
    const auto report = [&] {
        report_(std::min(1.0, static_cast<double>(spent_) / static_cast<double>(budget)));
    };
    while (!options_.is_interrupted()) {
        const auto round = next_round(contenders, board, budget);
        if (round.empty()) break;
        std::vector<Trial> trials;
        trials.reserve(round.size());
        for (const auto& each : round) trials.push_back(each.second);
        const std::vector<RunResult> of_change = change_.run(trials, report);
        const std::vector<RunResult> of_base = base_.run(trials, report);
        for (std::size_t i = 0; i < std::min(of_change.size(), of_base.size()); ++i) {
            Contender& contender = *round[i].first;
            const std::uint64_t cost =
                of_change[i].figures.records + of_base[i].figures.records + 2 * overhead_of_a_run;
            contender.spent = contender.spent + cost - contender.cost;
            spent_ = spent_ + cost - contender.cost;
            board.add(*contender.suspect, trials[i].seeding, of_change[i], of_base[i]);
        }
    }
    board.close();
}

// Most altered runs tell the same, and then the comparisons need the time.
Alteration VersionComparison::count_altered(std::vector<PassedRun> runs) {
    constexpr std::size_t at_once = 64;
    const std::uint64_t enough_altered_events = events_to_compare(*options_.guest) / 16;
    const auto place = [](const PassedRun& each) {
        return std::pair(combine(each.run.seed, each.run.scenario), each.run);
    };
    std::sort(runs.begin(), runs.end(), [&](auto& a, auto& b) { return place(a) < place(b); });
    Alteration sum;
    std::uint64_t altered_events = 0;
    while (sum.repeated < runs.size() && altered_events < enough_altered_events &&
           !options_.is_interrupted()) {
        std::vector<Trial> trials;
        for (std::size_t i = sum.repeated; i < runs.size() && trials.size() < at_once; ++i)
            trials.push_back({runs[i].run, {}, runs[i].events + 1});
        const auto report = [&] {
            report_(static_cast<double>(sum.repeated) / static_cast<double>(runs.size()));
        };
        for (const RunResult& result : base_.run(trials, report)) {
            const PassedRun& original = runs[sum.repeated++];
            if (result.fingerprint == original.fingerprint) continue;
            ++sum.altered;
            altered_events += original.events;
        }
    }
    return sum;
}

}  // namespace whitewater::tools
