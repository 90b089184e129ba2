// Chooses the failed runs to compare, and repeats them in workers with each version alone.
#include "tools/whitewater/campaign/upgrade/upgrade_triage.hpp"

#include <algorithm>

#include "scenarios/failure/triage/change_triage.hpp"
#include "scenarios/language/step_queries.hpp"
#include "tools/whitewater/campaign/base/trials.hpp"
#include "tools/whitewater/campaign/upgrade/versions_alone.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

using scenarios::FailedRun;
using scenarios::UpgradeVerdict;

namespace {

constexpr std::size_t sampled_runs_of_a_kind = 4;
constexpr std::ptrdiff_t compared_runs_of_a_known_kind = 16;
// A brief comparison gets this fraction of the events that `test` has for all those with its base.
constexpr std::uint64_t comparisons_in_a_budget = 8;

}  // namespace

std::optional<UpgradeVerdict> UpgradeTriage::verdict_on(const FailedRun& failed) {
    const std::pair key(failed.run, failed.pattern.symptom);
    if (const auto known = verdicts_.find(key); known != verdicts_.end()) return known->second;
    const OriginalRun original = source_.original(failed.run);
    if (!mixes_versions(original.scenario) || !is_comparable(failed.finding.verdict))
        return std::nullopt;

    const SimulationOptions& options = original.options;
    const auto original_of = [&original](const RunId&) { return OriginalRun(original); };
    const std::string progress = "trying each version alone: " + failed.finding.id;
    const auto show_progress = [&] { line_.show(progress); };
    // With a whole server, that can take minutes, and a log has no progress line.
    if (effort_ == Effort::thorough && !ProgressLine::is_visible()) print_err("{}\n", progress);
    const auto trials_with = [&](Guest::Versions versions) {
        return Trials(options.guest->running(versions), original_of, options, show_progress);
    };
    Trials mixed = trials_with(Guest::Versions::both);
    Trials only_old = trials_with(Guest::Versions::only_old);
    Trials only_new = trials_with(Guest::Versions::only_new);
    std::uint64_t budget = events_to_compare(*options.guest);
    if (effort_ == Effort::brief) budget /= comparisons_in_a_budget;
    const UpgradeVerdict verdict =
        judge_upgrade(suspect_of(failed), {mixed, only_old, only_new}, budget);
    line_.clear();
    if (options.is_interrupted()) return std::nullopt;
    return verdicts_[key] = verdict;
}

void UpgradeTriage::sample(const scenarios::RunList& runs) {
    // Short runs are cheap to repeat, and have fewer other bugs.
    using ByLength = std::multimap<std::uint64_t, const FailedRun*>;
    std::map<std::string, ByLength> by_symptom;
    for (const FailedRun* failed : runs)
        if (failed->pattern.ingredients.contains("upgrade"))
            by_symptom[failed->pattern.symptom].emplace(failed->pattern.events, failed);
    for (const auto& [key, verdict] : verdicts_)
        if (verdict.blames_upgrade()) by_symptom.erase(key.second);
    for (const auto& [symptom, alike] : by_symptom) {
        std::size_t compared = 0;
        for (const auto& [events, failed] : alike) {
            const std::optional<UpgradeVerdict> verdict = verdict_on(*failed);
            if (!verdict || verdict->blames_upgrade() || ++compared == sampled_runs_of_a_kind)
                break;
        }
    }
}

bool UpgradeTriage::only_looks_known(const FailedRun& failed) {
    if (!failed.pattern.ingredients.contains("upgrade")) return false;
    const auto is_alike = [&](const auto& entry) {
        return entry.first.second == failed.pattern.symptom;
    };
    if (std::count_if(verdicts_.begin(), verdicts_.end(), is_alike) < compared_runs_of_a_known_kind)
        verdict_on(failed);
    return blames_upgrade(failed);
}

bool UpgradeTriage::blames_upgrade(const FailedRun& failed) const {
    const auto known = verdicts_.find({failed.run, failed.pattern.symptom});
    if (known != verdicts_.end()) return known->second.blames_upgrade();
    // `merge` has only what the shards have saved.
    if (source_.can_repeat() || !failed.pattern.ingredients.contains("upgrade")) return false;
    const auto saved = upgrade_verdict_in(scenarios::FailureFolder(failed.folder));
    return saved && saved->blames_upgrade();
}

}  // namespace whitewater::tools
