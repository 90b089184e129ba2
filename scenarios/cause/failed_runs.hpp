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
    bool is_drawn = true;     // by the swarm alone
    std::string folder{};     // that it has, or would have as an example; may be empty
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
        Sort& alike = sorts_[{run.scenario, sort}];
        ++alike.count;
        alike.first.emplace(run, std::move(failed));
        // The runs of shards come in any order.
        if (alike.first.size() > enough) alike.first.erase(std::prev(alike.first.end()));
        return alike.first.contains(run);
    }

    // Returns the kept runs, of which each stands for an equal part of its sort.
    // The pointers are valid until the next call of add().
    std::vector<const FailedRun*> all() {
        std::vector<const FailedRun*> runs;
        for (auto& [key, sort] : sorts_) {
            std::uint64_t position = 0;
            for (auto& [id, run] : sort.first) {
                run.count = (sort.count + position++) / sort.first.size();
                runs.push_back(&run);
            }
        }
        return runs;
    }

  private:
    struct Sort {
        std::map<RunId, FailedRun> first;
        std::uint64_t count = 0;
    };

    Ingredients relevant_;
    std::map<std::pair<std::size_t, std::string>, Sort> sorts_;
};

using RunList = std::vector<const FailedRun*>;

inline std::uint64_t count_of(const RunList& runs) {
    std::uint64_t count = 0;
    for (const FailedRun* each : runs) count += each->count;
    return count;
}

// Only these have a rate that another search can compare with its own.
inline RunList drawn_among(RunList runs) {
    std::erase_if(runs, [](const FailedRun* run) { return !run->is_drawn; });
    return runs;
}

}  // namespace whitewater::scenarios
