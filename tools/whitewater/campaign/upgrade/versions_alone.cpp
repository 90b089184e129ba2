// Compares a mixed cluster with each version alone.
#include "tools/whitewater/campaign/upgrade/versions_alone.hpp"

#include <fmt/format.h>

#include <map>
#include <tuple>
#include <utility>
#include <vector>

#include "scenarios/failure/triage/comparison.hpp"

namespace whitewater::tools {

using scenarios::Attribution;
using scenarios::RunResult;
using scenarios::Trial;
using scenarios::UpgradeVerdict;

namespace {

// Runs each trial of one failure only once. Both comparisons ask the mixed cluster for the same
// seeds, and its runs cost the most if they stall. Their limits of events may differ, which matters
// only if a trial is repeated without one.
class SharedTrials final : public scenarios::RaftVersion {
  public:
    explicit SharedTrials(scenarios::RaftVersion& version) : version_(version) {}

    std::vector<RunResult> run(const std::vector<Trial>& trials) override {
        std::vector<Trial> new_trials = trials;
        std::erase_if(new_trials, [&](const Trial& trial) { return done_.contains(key(trial)); });
        std::vector<RunResult> new_results = version_.run(new_trials);
        if (new_results.size() < new_trials.size()) return {};  // after Ctrl-C
        for (std::size_t i = 0; i < new_trials.size(); ++i)
            done_.emplace(key(new_trials[i]), std::move(new_results[i]));

        std::vector<RunResult> results;
        results.reserve(trials.size());
        for (const Trial& trial : trials) results.push_back(done_.at(key(trial)));
        return results;
    }

    std::string lack_in(const scenarios::RunId& run) const override {
        return version_.lack_in(run);
    }

  private:
    using TrialKey = std::tuple<scenarios::SeedChoice, std::uint64_t, bool>;
    static TrialKey key(const Trial& trial) {
        return {trial.seeding, trial.number, trial.most_events == scenarios::no_tighter_limit};
    }

    scenarios::RaftVersion& version_;
    std::map<TrialKey, RunResult> done_;
};

// The comparison of the mixed cluster with one version.
struct VersionAlone {
    const char* name;
    scenarios::Suspect failure;
    scenarios::VersionComparison comparison;

    bool has_failure() const { return failure.attribution == Attribution::old; }
    std::string evidence() const { return evidence_for(failure, "the mixed cluster", name); }
};

}  // namespace

UpgradeVerdict judge_upgrade(const scenarios::Suspect& failure, const UpgradeRuns& runs,
                             std::uint64_t budget) {
    using enum UpgradeVerdict::Owner;
    SharedTrials mixed(runs.mixed);
    VersionAlone older{"the old version alone", failure, {mixed, runs.only_old, budget}};
    VersionAlone newer{"the new version alone", failure, {mixed, runs.only_new, budget}};
    for (VersionAlone* version : {&older, &newer}) {
        version->comparison.add({&version->failure});
        if (!version->has_failure()) version->comparison.decide_rest();
    }
    if (older.has_failure() && newer.has_failure())
        return {both_versions, "Each version also fails on its own."};
    // The evidence says how sure it is that the other version lacks the failure.
    if (older.has_failure()) return {old_version, newer.evidence()};
    if (newer.has_failure()) return {new_version, older.evidence()};
    for (const VersionAlone* version : {&older, &newer})
        if (version->failure.attribution != Attribution::is_new)
            return {undecided, version->evidence()};
    const scenarios::PairedRunCounts& with_old = older.failure.pairs;
    const scenarios::PairedRunCounts& with_new = newer.failure.pairs;
    return {upgrade, fmt::format("With more seeds, the mixed cluster had it in {} of {} runs, the "
                                 "old version in {} of {}, and the new one in {} of {}.",
                                 with_old.with_change, with_old.count, with_old.with_base,
                                 with_old.count, with_new.with_base, with_new.count)};
}

}  // namespace whitewater::tools
