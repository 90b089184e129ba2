// The failed runs of a search, in memory that doesn't grow with its length.
#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "scenarios/triage/causes/failure_pattern.hpp"
#include "scenarios/verdict/tally.hpp"

namespace whitewater::scenarios {

// One failure of a run: a finding and those that follow from it. A run may have several.
struct FailedRun {
    RunId run{};
    Finding finding{};  // the worst finding of this failure
    FailurePattern pattern{};
    // The finding IDs that must be passed to --known before `finding` sets the run's verdict.
    std::set<std::string> behind{};
    bool is_drawn = true;     // the swarm generated the whole scenario
    bool is_kept = false;     // a project's folder already has an example of it
    std::string command{};    // the command line that repeats the run
    std::string folder{};     // where its files are, or would be saved; may be empty
    std::uint64_t count = 1;  // the number of similar runs that this one represents
    // The symptom of the run's first failure that isn't excused, if that is an earlier one. The
    // summary lists the run under that failure.
    std::string listed_under{};

    bool is_later() const { return !listed_under.empty(); }
};

// Returns RunOptions or SavedOptions with these IDs as further known findings.
template <class Options>
Options with_known_ids(Options options, const std::set<std::string>& ids) {
    options.known.insert_range(ids);
    return options;
}

// Returns the IDs of all findings that belong to the failure.
inline std::set<std::string> ids_of(const FailedRun& failed) {
    std::set<std::string> ids = failed.pattern.later;
    ids.insert({failed.finding.id, id_without_hash(failed.pattern.symptom)});
    return ids;
}

// A sample of the failed runs. It keeps the first 200 runs of each bucket, and only counts the
// rest. Two runs are in one bucket if they have the same scenario, finding IDs, and features.
class FailedRuns {
  public:
    // Counts the run in its bucket, and keeps it if it is among the first of that bucket.
    void add(FailedRun failed) {
        constexpr std::size_t runs_per_bucket = 200;
        std::string key = failed.finding.id + ' ' + beginning_of_pattern(failed.pattern);
        key += ' ' + failed.listed_under;
        for (const std::string& id : failed.pattern.later) key += ' ' + id;
        for (const std::string& name : failed.pattern.ingredients)
            if (kind_of_ingredient(name) == IngredientKind::feature) key += ' ' + name;
        const RunId run = failed.run;
        Bucket& bucket = buckets_[{run.scenario, key}];
        ++bucket.count;
        bucket.first.emplace(run, std::move(failed));
        // Shards deliver their runs in any order, so drop the highest seed, not the latest arrival.
        if (bucket.first.size() > runs_per_bucket)
            bucket.first.erase(std::prev(bucket.first.end()));
        // The counts of a bucket's kept runs add up to its total.
        std::uint64_t position = 0;
        for (auto& [id, kept] : bucket.first)
            kept.count = (bucket.count + position++) / bucket.first.size();
    }

    // Returns the kept runs. The pointers are valid until the next call of add().
    std::vector<const FailedRun*> all() const {
        std::vector<const FailedRun*> runs;
        for (const auto& [key, bucket] : buckets_)
            for (const auto& [id, run] : bucket.first) runs.push_back(&run);
        return runs;
    }

  private:
    struct Bucket {
        std::map<RunId, FailedRun> first;
        std::uint64_t count = 0;
    };

    std::map<std::pair<std::size_t, std::string>, Bucket> buckets_;
};

using RunList = std::vector<const FailedRun*>;

inline std::uint64_t count_of(const RunList& runs) {
    std::uint64_t count = 0;
    for (const FailedRun* run : runs) count += run->count;
    return count;
}

}  // namespace whitewater::scenarios
