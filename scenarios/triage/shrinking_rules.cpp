// Keeps the shrinker from slipping to a failure that has the same ID, but another classification.
//
// After an upgrade, n1 and n2 can't elect each other, so `await leader` times out although the
// network has healed. Without the `heal`, it still times out, but then with each version alone,
// too. One trial doesn't show that: with a lucky seed, a stale leader satisfies the `await`. So the
// shorter scenario is classified by the same rules as the original one, with a smaller budget.
#include "scenarios/triage/failure_classifier.hpp"

namespace whitewater::scenarios {

// Few failures slip, and classifying each step would cost more than the shrinking itself. So only
// the result is classified at first.
std::optional<Shrunk> FailureClassifier::shrink(const FailedRun& failed,
                                                const Shrink& shrink_with) {
    std::optional<Shrunk> shrunk = shrink_with({});
    if (!shrunk || !has_slipped(failed, *shrunk) || variants_.is_interrupted()) return shrunk;
    return shrink_with([&](const Shrunk& candidate) {
        return !has_slipped(failed, candidate) && !variants_.is_interrupted();
    });
}

// Returns true if a new failure has become an old one, or that of an upgrade has become that of a
// version alone.
bool FailureClassifier::has_slipped(const FailedRun& failed, const Shrunk& shrunk) {
    const auto compared = compared_.find(key_of(failed));
    const bool is_new =
        compared != compared_.end() && attribution_of(failed) == Attribution::is_new;
    // A failure may be new only because of a consequence, and then that has to stay new.
    const std::string id = is_new ? compared->second.suspect.id : suspect_of(failed).id;
    const Suspect shorter{.run = failed.run,
                          .id = id,
                          .event = id == shrunk.finding.id ? shrunk.finding.event : 0,
                          .time = shrunk.finding.at,
                          .known = failed.behind,
                          .events = shrunk.events,
                          .scenario = print(shrunk.scenario)};
    if (is_new) {
        const BaseVariants& both = base_->versions;
        Suspect with_base = shorter;
        VersionComparison comparison(both.change, both.base, brief_share_of(both.budget));
        comparison.add({&with_base});
        comparison.decide_rest();
        if (with_base.attribution == Attribution::old) return true;
    }
    const auto upgrade = blames_upgrade(failed) ? variants_.for_upgrade(failed) : std::nullopt;
    if (!upgrade) return false;
    const UpgradeVerdict verdict =
        judge_upgrade(shorter, *upgrade, brief_share_of(upgrade->budget));
    return !verdict.blames_upgrade() && verdict.owner != UpgradeVerdict::Owner::undecided;
}

}  // namespace whitewater::scenarios
