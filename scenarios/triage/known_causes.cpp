// Matches a failure with the causes that a project has recorded, and watches their rates.
#include "scenarios/triage/known_causes.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <utility>

namespace whitewater::scenarios {

KeptStatus& KnownCauses::status_of(const KeptFailure& kept) {
    for (KeptStatus& status : statuses_)
        if (status.kept == &kept) return status;
    return statuses_.emplace_back(KeptStatus{&kept});
}

void KnownCauses::add(const KeptFailure& kept, const KeptExample& example,
                      const RetryResult& rerun) {
    KeptStatus& status = status_of(kept);
    if (rerun.cause || !rerun.has_passed) status.is_gone = false;
    if (!rerun.cause && example.cause && kept.entry)
        not_reproduced_.push_back({&kept, *example.cause});
    if (!rerun.cause) return;
    if (!status.failing) status.failing = {example.folder, rerun.finding, *rerun.cause};
    add_cause(kept, *rerun.cause);
}

void KnownCauses::add_untried(const KeptFailure& kept, const KeptExample& example) {
    status_of(kept).is_gone = false;
    if (example.cause) add_cause(kept, *example.cause);
}

void KnownCauses::add_cause(const KeptFailure& kept, const FailureCause& cause) {
    const auto is_wider = [&cause](const StillFailing& other) {
        return other.cause.needs.size() < cause.needs.size();
    };
    still_failing_.insert(std::ranges::find_if(still_failing_, is_wider), {&kept, cause});
}

void KnownCauses::count_random_run(const std::vector<FailedRun>& failures) {
    ++random_runs_;
    for (StillFailing& example : not_reproduced_)
        for (const FailedRun& failed : failures)
            if (has_cause(failed.pattern, example.cause)) ++example.random_runs;
}

std::string KnownCauses::evidence_of_fix(const KeptFailure& kept) const {
    std::string evidence;
    for (const StillFailing& example : not_reproduced_) {
        if (example.kept != &kept) continue;
        if (example.random_runs > 0) return {};
        if (evidence.empty())
            evidence = scenarios::evidence_of_fix(example.cause.rate, {0, random_runs_});
    }
    return evidence;
}

// Returns the kept failure whose cause this failure has, or null. The most specific cause is tried
// first. A cause no longer covers random runs while they fail far more often than when it was
// saved, because a new bug may look just like a known one.
const KeptFailure* KnownCauses::owner_of(const FailedRun& failed, const std::string& scenario,
                                         const std::function<bool()>& is_of_upgrade) {
    // A rerun of a saved failure belongs to that failure first. Otherwise, a known failure with a
    // similar cause could hide a regression.
    for (const StillFailing& example : still_failing_)
        if (example.kept->folder == scenario && has_cause(failed.pattern, example.cause))
            return example.kept;
    // add_cause() keeps the causes with the most ingredients first.
    for (StillFailing& example : still_failing_) {
        if (!has_cause(failed.pattern, example.cause)) continue;
        if (!example.cause.needs.contains("upgrade") && is_of_upgrade && is_of_upgrade()) continue;
        // Only runs of random scenarios count toward a cause's rate.
        if (!failed.is_drawn) return example.kept;
        if (has_risen(example.cause.rate, {example.random_runs + 1, random_runs_}, rise_of_known))
            continue;
        ++example.random_runs;
        return example.kept;
    }
    return nullptr;
}

const KeptFailure* KnownCauses::owner_of_later(const FailedRun& failed,
                                               const std::set<std::string>& earlier) const {
    // A failure that was kept as fixed must fail the test, even behind a known one.
    for (const StillFailing& example : still_failing_)
        if (!example.kept->entry && has_cause(failed.pattern, example.cause)) return nullptr;
    for (const StillFailing& example : still_failing_)
        if (earlier.contains(example.kept->folder) && may_come_later(failed.pattern, example.cause))
            return example.kept;
    return nullptr;
}

void KnownCauses::count_for(const KeptFailure& owner, const FailedRun& failed, std::uint64_t run) {
    KeptStatus& status = status_of(owner);
    // Several failures of a run may have the same owner, but the run counts once.
    if (std::exchange(status.last_run, run) != run) ++status.runs;
    status.ids.merge(ids_of(failed));
    status.scenarios.insert(failed.run.scenario);
}

// Returns a sentence on why a failure isn't covered by the most similar kept one with the same
// symptom: it lacks an ingredient, or it has become more frequent. Returns "" if there is no such
// kept failure.
std::string KnownCauses::difference_from_kept(const FailurePattern& pattern) const {
    const StillFailing* nearest = nullptr;
    for (const StillFailing& example : still_failing_)
        if (has_id_like(example.cause.symptoms, pattern.symptom) &&
            (nearest == nullptr ||
             lacking(pattern, example.cause).size() < lacking(pattern, nearest->cause).size()))
            nearest = &example;
    // A person may have given a known bug a need that even its own run lacks.
    for (const StillFailing& example : not_reproduced_)
        if (nearest == nullptr && has_id_like(example.cause.symptoms, pattern.symptom) &&
            !has_cause(pattern, example.cause))
            nearest = &example;
    if (nearest == nullptr) return {};
    const std::string name = std::filesystem::path(nearest->kept->folder).filename();
    const Ingredients missing = lacking(pattern, nearest->cause);
    // The failure has all ingredients of the cause, so only its frequency sets it apart.
    if (missing.empty())
        return fmt::format("It resembles {}, which had only {} of {} runs.", name,
                           nearest->cause.rate.runs, nearest->cause.rate.total);
    // The lower the kind of an ingredient, the more it tells. Many runs have a mere circumstance by
    // chance.
    const auto telling = std::ranges::min_element(missing, {}, kind_of_ingredient);
    return fmt::format("Unlike {}, it happens without {}.", name, ingredient_words(*telling));
}

}  // namespace whitewater::scenarios
