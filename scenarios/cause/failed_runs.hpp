// The failed runs of a search, in memory that doesn't grow with its length.
#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "scenarios/cause/signs.hpp"
#include "scenarios/runner/tally.hpp"

namespace whitewater::scenarios {

struct FailedRun {
    RunId run{};
    Finding finding{};  // that sets the verdict
    Signs signs{};
    std::string campaign{};   // its folder
    std::uint64_t count = 1;  // of the runs that it stands for
};

// Keeps the first runs of each sort, and only counts the others. Runs are of one sort if they agree
// in their scenario, ID, symptom, features, and the `relevant` ingredients.
class FailedRuns {
  public:
    explicit FailedRuns(Ingredients relevant = {}) : relevant_(std::move(relevant)) {}

    // Returns false if it has only counted the run.
    bool add(FailedRun failed) {
        constexpr std::size_t enough = 200;
        std::string sort = failed.finding.id + ' ' + failed.signs.symptom;
        for (const std::string& name : failed.signs.ingredients)
            if (relevant_.contains(name) || kind_of_ingredient(name) == IngredientKind::feature)
                sort += ' ' + name;
        const RunId run = failed.run;
        std::map<RunId, FailedRun>& alike = sorts_[{run.scenario, sort}];
        if (const auto [earlier, is_new] = alike.emplace(run, std::move(failed)); !is_new)
            ++earlier->second.count;
        if (alike.size() <= enough) return true;
        // The runs of shards come in any order.
        const auto last = alike.extract(std::prev(alike.end()));
        alike.rbegin()->second.count += last.mapped().count;
        return last.key() != run;
    }

    // The pointers are valid until the next call of add().
    std::vector<const FailedRun*> all() const {
        std::vector<const FailedRun*> runs;
        for (const auto& sort : sorts_)
            for (const auto& each : sort.second) runs.push_back(&each.second);
        return runs;
    }

  private:
    Ingredients relevant_;
    std::map<std::pair<std::size_t, std::string>, std::map<RunId, FailedRun>> sorts_;
};

using RunList = std::vector<const FailedRun*>;

inline std::uint64_t count_of(const RunList& runs) {
    std::uint64_t count = 0;
    for (const FailedRun* each : runs) count += each->count;
    return count;
}

}  // namespace whitewater::scenarios
