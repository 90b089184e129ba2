// Lets each known cause take the runs that are the same, and then those that are similar.
#include "scenarios/cause/attribution.hpp"

#include <algorithm>
#include <numeric>

namespace whitewater::scenarios {

namespace {

constexpr Rise rise_of_same{.factor = 2.5, .chance = 1e-4};
constexpr Rise rise_of_similar{.factor = 1, .chance = 2e-3};
constexpr Rise rise_of_extra{.factor = 2, .chance = 1e-4};

// Removes the runs with an ingredient that has become common. A known bug counts a majority
// wrongly, and 3 of its 60 runs happened to have a joint configuration. Now 30 of 90 have one, so
// there is a second bug, which needs it.
void remove_unusual(RunList& runs, const Cause& cause) {
    std::map<std::string, std::uint64_t> extras;
    for (const FailedRun* run : drawn_among(runs))
        for (const std::string& name : extras_of(run->signs, cause)) extras[name] += run->count;
    const std::uint64_t all = count_of(drawn_among(runs));
    for (const auto& each : extras) {
        const std::string& name = each.first;
        const Rate before{cause.extras.contains(name) ? cause.extras.at(name) : 0, cause.rate.runs};
        if (has_risen(before, {each.second, all}, rise_of_extra))
            std::erase_if(runs,
                          [&](const auto* run) { return run->signs.ingredients.contains(name); });
    }
}

}  // namespace

std::map<const FailedRun*, std::size_t> attribute(const RunList& runs,
                                                  const std::vector<Cause>& known,
                                                  std::uint64_t total) {
    std::vector<std::size_t> order(known.size());  // the most specific cause chooses first
    std::iota(order.begin(), order.end(), 0);
    std::stable_sort(order.begin(), order.end(), [&known](std::size_t a, std::size_t b) {
        return known[a].needs.size() > known[b].needs.size();
    });
    std::map<const FailedRun*, std::size_t> owners;
    const auto free_runs = [&](const Cause& cause, Likeness likeness) {
        RunList found;
        for (const FailedRun* run : runs)
            if (!owners.contains(run) && likeness_of(run->signs, cause) == likeness)
                found.push_back(run);
        return found;
    };
    // A rare cause may seem frequent until another one has taken its own runs. So each chooses
    // twice.
    for (int round = 0; round < 2; ++round)
        for (const std::size_t i : order) {
            std::erase_if(owners, [i](const auto& each) { return each.second == i; });
            RunList same = free_runs(known[i], Likeness::same);
            remove_unusual(same, known[i]);
            if (has_risen(known[i].rate, {count_of(drawn_among(same)), total}, rise_of_same))
                continue;
            for (const FailedRun* run : same) owners[run] = i;
        }
    for (const std::size_t i : order) {
        const RunList similar = free_runs(known[i], Likeness::similar);
        const std::uint64_t count = count_of(drawn_among(similar));
        std::uint64_t same = 0;
        for (const auto& [run, owner] : owners)
            if (owner == i && run->is_drawn) same += run->count;
        // They may be too many among all runs, or among those of the cause.
        if (has_risen({0, known[i].rate.of}, {count, total}, rise_of_similar) ||
            has_risen({0, known[i].rate.runs}, {count, count + same}, rise_of_similar))
            continue;
        for (const FailedRun* run : similar) owners[run] = i;
    }
    return owners;
}

}  // namespace whitewater::scenarios
