// Sets the known failures of each run aside, and holds the run until its others are settled.
#include "scenarios/triage/failure_classifier.hpp"

#include <algorithm>
#include <span>

namespace whitewater::scenarios {

namespace {

Exemption excuse_for(const FailedRun& failed, const Suspect& suspect) {
    if (suspect.attribution == Attribution::old)
        return {"base.old", failed.finding.id, "the base has it, too"};
    return {"base.unattributed", failed.finding.id,
            suspect.was_skipped ? "--fail-fast stopped the test before the comparison with the base"
                                : "the comparison with the base was inconclusive"};
}

// Lists all failures after the one at this position under it. A kept failure has its own entry in
// the summary, whatever came before it, and no others are listed under it.
void list_rest_under(std::size_t position, std::vector<FailedRun>& failures) {
    const FailedRun& first = failures[position];
    if (first.is_kept || first.is_later()) return;
    for (FailedRun& later : std::span(failures).subspan(position + 1))
        if (!later.is_kept) later.listed_under = first.pattern.symptom;
}

}  // namespace

FailureClassifier::FailureClassifier(Variants& variants) : variants_(variants) {
    if (const std::optional<BaseVariants> both = variants.for_base())
        base_.emplace(WithBase{*both});
}

void FailureClassifier::add(const FinishedRun& run, Receiver& receiver) {
    BugMatches bundled;
    HeldRun held{without_known(run, bundled)};
    if (!base_) open_release_for(held.run.failures);
    if (base_) add_suspects(run, held.run.failures, bundled);
    pass_on(held, receiver);
    if (!held.run.failures.empty()) held_.push_back(std::move(held));
    if (!base_ || !is_batch_due()) return;
    repeat_with_base();
    receiver.save_progress();
    base_->comparison.decide_blatant();
    pass_on_held_runs(receiver);
}

void FailureClassifier::finish(Receiver& receiver) {
    if (!base_) return;
    repeat_with_base();
    receiver.save_progress();
    decide_rest();
    end_comparison(receiver);
    if (!base_->is_release) find_effects();
}

void FailureClassifier::stop(Receiver& receiver) {
    if (!base_) return;
    repeat_with_base();
    for (auto& [key, compared] : compared_) {
        Suspect& suspect = compared.suspect;
        suspect.was_skipped =
            suspect.attribution == Attribution::unattributed && suspect.can_be_compared;
    }
    end_comparison(receiver);
}

void FailureClassifier::end_comparison(Receiver& receiver) {
    is_finished_ = true;
    for (const auto& [key, compared] : compared_)
        if (compared.bugs && compared.suspect.attribution != Attribution::is_new)
            listed_bugs_.add_sighting(compared.failure, *compared.bugs);
    pass_on_held_runs(receiver);
}

// Counts each of the run's failures for the kept failure with the same cause, if there is one. If
// that has a [[known]] entry, the failure becomes an exemption. Otherwise it still fails the run,
// because a bug that was kept as fixed is back. Only a failure that no kept one owns may be a
// listed bug. If only bundled bugs fit it, it stays, and `bundled` gets those.
ClassifiedRun FailureClassifier::without_known(const FinishedRun& run, BugMatches& bundled) {
    if (run.is_of_search) {
        known_.count_random_run(run.failures);
        listed_bugs_.count_random_run(run.failures);
    }
    ClassifiedRun rest{run.number};
    const auto excuse = [&rest](Exemption exemption, const std::string& name) {
        rest.exemptions.push_back(std::move(exemption));
        if (rest.excused.empty()) rest.excused = name;
    };
    std::set<std::string> earlier_owners;
    for (FailedRun failed : run.failures) {
        const auto is_of_upgrade = [&] { return only_looks_known(failed); };
        // A later failure goes first, or it would count toward a rate that was measured without it.
        const KeptFailure* owner = known_.owner_of_later(failed, earlier_owners);
        if (owner == nullptr) owner = known_.owner_of(failed, run.scenario, is_of_upgrade);
        failed.is_kept = owner != nullptr;
        if (failed.is_kept) known_.count_for(*owner, failed, run.number);
        const auto bugs = failed.is_kept ? std::nullopt : listed_bugs_.match(failed, is_of_upgrade);
        if (failed.is_kept && owner->entry) {
            earlier_owners.insert(owner->folder);
            excuse(exemption_for(failed.finding, *owner), "the known failure " + owner->folder);
        } else if (bugs && bugs->is_consent) {
            listed_bugs_.add_sighting(failed, *bugs);
            excuse({id_of(ExemptionKind::known_bug), failed.finding.id,
                    "it fits a bug that known-bugs lists"},
                   "a known bug");
        } else {
            if (bugs) bundled.emplace(failed.pattern.symptom, *bugs);
            rest.failures.push_back(std::move(failed));
        }
    }
    return rest;
}

// Passes the run on if one of its failures is new, or none can become new. A run counts only once,
// so a failure that proves new later is passed on by itself. Only the unsettled ones stay in
// `held`.
void FailureClassifier::pass_on(HeldRun& held, Receiver& receiver) const {
    std::vector<FailedRun>& failures = held.run.failures;
    const auto is_done = [this](const FailedRun& failed) { return is_settled(failed); };
    ClassifiedRun run{held.run.number, {}, held.run.exemptions, held.run.excused};
    for (std::size_t position = 0; position < failures.size(); ++position) {
        const FailedRun& failed = failures[position];
        const Attribution attribution = attribution_of(failed);
        if (attribution == Attribution::is_new) {
            list_rest_under(position, failures);
            run.failures.push_back(failed);
        } else if (attribution == Attribution::old || is_settled(failed)) {
            run.exemptions.push_back(excuse_for(failed, compared_.at(key_of(failed)).suspect));
            run.excused = "a failure that isn't new";
        }
    }
    if (run.failures.empty() && !std::ranges::all_of(failures, is_done)) return;

    if (held.is_counted)
        for (const FailedRun& failed : run.failures) receiver.count_failure(failed);
    else
        receiver.count_run(std::move(run));
    held.is_counted = true;
    std::erase_if(failures, is_done);
}

void FailureClassifier::pass_on_held_runs(Receiver& receiver) {
    for (HeldRun& held : held_) pass_on(held, receiver);
    held_.remove_if([](const HeldRun& held) { return held.run.failures.empty(); });
    receiver.save_progress();
}

// Keeps the shrinker from slipping to a failure that has the same ID, but another classification.
//
// After an upgrade, n1 and n2 can't elect each other, so `await leader` times out although the
// network has healed. Without the `heal`, it still times out, but then with each version alone,
// too. One trial doesn't show that: with a lucky seed, a stale leader satisfies the `await`. So the
// shorter scenario is classified by the same rules as the original one, with a smaller budget.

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
