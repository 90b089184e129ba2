// The rules by which the classifier calls a failure that of an upgrade: neither version shows it
// alone.
//
// It means little that one version passes the run, because another timing moves a rare bug to
// another seed. So the mixed cluster is compared with each version as a change is with its base;
// suspect.hpp has the rule.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <ranges>
#include <tuple>
#include <utility>
#include <vector>

#include "scenarios/triage/failure_classifier.hpp"

namespace whitewater::scenarios {

namespace {

constexpr std::ptrdiff_t sampled_runs_of_a_kind = 4;
constexpr std::ptrdiff_t compared_runs_of_a_known_kind = 16;

// Runs each trial of one failure only once. Both comparisons ask the mixed cluster for the same
// seeds, and its runs cost the most if they stall. Their limits of events may differ, which matters
// only if a trial is repeated without one.
class SharedTrials final : public RaftVersion {
  public:
    explicit SharedTrials(RaftVersion& version) : version_(version) {}

    std::vector<RunResult> run(const std::vector<Trial>& trials) override {
        std::vector<Trial> new_trials = trials;
        std::erase_if(new_trials, [&](const Trial& trial) { return done_.contains(key(trial)); });
        std::vector<RunResult> new_results = version_.run(new_trials);
        if (new_results.size() < new_trials.size()) return {};  // after Ctrl-C
        for (auto&& [trial, result] : std::views::zip(new_trials, new_results))
            done_.emplace(key(trial), std::move(result));

        std::vector<RunResult> results;
        for (const Trial& trial : trials) results.push_back(done_.at(key(trial)));
        return results;
    }

    std::string lack_in(const RunId& run) const override { return version_.lack_in(run); }

  private:
    using TrialKey = std::tuple<SeedChoice, std::uint64_t, bool>;
    static TrialKey key(const Trial& trial) {
        return {trial.seeding, trial.number, trial.most_events == no_tighter_limit};
    }

    RaftVersion& version_;
    std::map<TrialKey, RunResult> done_;
};

// The comparison of the mixed cluster with one version.
struct VersionAlone {
    const char* name;
    Suspect failure;
    VersionComparison comparison;

    bool has_failure() const { return failure.attribution == Attribution::old; }
    std::string evidence() const { return evidence_for(failure, "the mixed cluster", name); }
};

}  // namespace

// Repeats the failure's run with each variant. Each of the two comparisons gets `budget` events.
UpgradeVerdict FailureClassifier::judge_upgrade(const Suspect& failure,
                                                const UpgradeVariants& variants,
                                                std::uint64_t budget) {
    using enum UpgradeVerdict::Owner;
    SharedTrials mixed(*variants.mixed);
    VersionAlone older{"the old version alone", failure, {mixed, *variants.old_alone, budget}};
    VersionAlone newer{"the new version alone", failure, {mixed, *variants.new_alone, budget}};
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
    const PairedRunCounts& with_old = older.failure.pairs;
    const PairedRunCounts& with_new = newer.failure.pairs;
    return {upgrade, fmt::format("With more seeds, the mixed cluster had it in {} of {} runs, the "
                                 "old version in {} of {}, and the new one in {} of {}.",
                                 with_old.with_change, with_old.count, with_old.with_base,
                                 with_old.count, with_new.with_base, with_new.count)};
}

std::optional<UpgradeVerdict> FailureClassifier::classify_upgrade(const FailedRun& failed) {
    if (const auto known = upgrade_verdicts_.find(key_of(failed)); known != upgrade_verdicts_.end())
        return known->second;
    if (!is_comparable(failed.finding.verdict)) return std::nullopt;
    const std::optional<UpgradeVariants> variants = variants_.for_upgrade(failed);
    if (!variants) return std::nullopt;
    const std::uint64_t budget =
        variants->is_brief ? brief_share_of(variants->budget) : variants->budget;
    const UpgradeVerdict verdict = judge_upgrade(suspect_of(failed), *variants, budget);
    if (variants_.is_interrupted()) return std::nullopt;
    return upgrade_verdicts_[key_of(failed)] = verdict;
}

void FailureClassifier::sample_upgrades(const RunList& runs) {
    // Short runs are cheap to repeat, and have fewer other bugs.
    using ByLength = std::multimap<std::uint64_t, const FailedRun*>;
    std::map<std::string, ByLength> by_symptom;
    for (const FailedRun* failed : runs)
        if (failed->pattern.ingredients.contains("upgrade"))
            by_symptom[failed->pattern.symptom].emplace(failed->pattern.events, failed);
    for (const auto& [key, verdict] : upgrade_verdicts_)
        if (verdict.blames_upgrade()) by_symptom.erase(key.second);
    for (const auto& [symptom, alike] : by_symptom)
        for (const auto& [events, failed] : std::views::take(alike, sampled_runs_of_a_kind)) {
            const std::optional<UpgradeVerdict> verdict = classify_upgrade(*failed);
            if (!verdict || verdict->blames_upgrade()) break;
        }
}

// Returns true if a failure with the symptom of a known bug belongs to the upgrade. Known bugs can
// be frequent, so it compares only the first runs with each symptom.
bool FailureClassifier::only_looks_known(const FailedRun& failed) {
    if (!failed.pattern.ingredients.contains("upgrade")) return false;
    const auto is_alike = [&](const auto& entry) {
        return entry.first.second == failed.pattern.symptom;
    };
    if (std::ranges::count_if(upgrade_verdicts_, is_alike) < compared_runs_of_a_known_kind)
        classify_upgrade(failed);
    return blames_upgrade(failed);
}

void FailureClassifier::recall(const FailedRun& failed, const UpgradeVerdict& verdict) {
    upgrade_verdicts_.emplace(key_of(failed), verdict);
}

bool FailureClassifier::blames_upgrade(const FailedRun& failed) const {
    const auto known = upgrade_verdicts_.find(key_of(failed));
    return known != upgrade_verdicts_.end() && known->second.blames_upgrade();
}

}  // namespace whitewater::scenarios
