// Owns the classification of each failure, from its first run to the summary.
//
// It asks only one kind of question, a trial: does this variant of the Raft reproduce this failure
// in this scenario (same_failure.hpp)? The classifications are rules over the answers:
//
//     known                              known_causes.hpp; without a base, also bug_list.hpp
//     new, old, or unattributed          base_rules.cpp; without a base or a release that stands in
//                                        for one, all others are new
//     fixed                              change_effects.hpp
//     of the upgrade, or of one version  upgrade_rules.cpp; that labels a failure, and excuses none
//
// Only a new failure fails its run, and the others become exemptions. A summary can't take a count
// back, so a run is held until one of its failures is new, or none can become new. Later runs go
// past it. Yet a blatant bug should be announced within seconds, so the base repeats the waiting
// failures in batches: at once if one has an ID that comes up for the first time, and otherwise at
// the 24th run, counted from the first that waits.
//
// For example, a change lets n2 vote twice, and both versions have a rare panic:
//
//   seed 3    The first panic, so the base runs seed 3 at once, and panics, too. The failure is
//             old, and the run counts as not failed.
//   seed 7    Two leaders. The base passes seed 7, so the failure is a suspect. With a few other
//             seeds, only the change keeps failing, so it is new, and the run counts as failed.
//   seed 40   The panic again, so the run waits. Seeds 41 to 62 pass, and are counted before it.
//             After seed 63, the base runs seed 40, and passes. The failure is a suspect.
//   the end   The remaining budget goes to seed 40. If the base panics in its scenario as often as
//             the change, it is old, and otherwise it may stay unattributed.
#pragma once

#include <functional>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "scenarios/report/saved/upgrade_verdict.hpp"
#include "scenarios/shrink/shrinker.hpp"
#include "scenarios/triage/bug_list.hpp"
#include "scenarios/triage/change_effects.hpp"
#include "scenarios/triage/comparison.hpp"
#include "scenarios/triage/known_causes.hpp"
#include "scenarios/triage/version.hpp"

namespace whitewater::scenarios {

struct FinishedRun {
    std::uint64_t number = 0;  // the caller's name for it; two reruns may have the same RunId
    RunId run{};
    const RunResult& result;
    std::vector<FailedRun> failures{};
    std::string scenario{};  // its name; for the rerun of a kept failure, that failure's folder
    bool is_of_search = false;
};

struct ClassifiedRun {
    std::uint64_t number = 0;
    std::vector<FailedRun> failures{};    // the new ones
    std::vector<Exemption> exemptions{};  // for the others
    std::string excused{};                // names one of the others, for a message
};

struct SuspectedFailure {
    FailedRun failure;
    Suspect suspect;
    std::optional<BugMatch> bugs{};  // the bundled ones that fit it
};

class FailureClassifier {
  public:
    // A failure is identified by its run and its symptom.
    using FailureKey = std::pair<RunId, std::string>;

    // The stage after the classifier.
    class Receiver {
      public:
        virtual ~Receiver() = default;
        // Gets each run exactly once.
        virtual void count_run(ClassifiedRun run) = 0;
        // Gets a failure that has proved new after its run was counted for another one.
        virtual void count_failure(const FailedRun& failed) = 0;
        // Comes before and after slow trials, so that a kill loses no failure.
        virtual void save_progress() = 0;
    };

    // `variants` must outlive this object.
    explicit FailureClassifier(Variants& variants);

    // The caller adds each kept example here before the first run.
    KnownCauses& known() { return known_; }
    const KnownCauses& known() const { return known_; }
    // The caller sets the list before the first run. With a base, the comparison decides instead,
    // and the list only explains unattributed failures, so listed_bugs() stays empty.
    void list_bugs(const BugList& bugs) { (base_ ? base_->listed_bugs : listed_bugs_) = bugs; }
    const BugList& listed_bugs() const { return listed_bugs_; }

    // Takes the next run. The receiver gets it now or, if it has failures to compare, later.
    void add(const FinishedRun& run, Receiver& receiver);
    // Adopts the verdict of another comparison on a failure, before add() gets its run.
    void adopt(const FailedRun& failed, const Suspect& suspect) {
        compared_.insert({key_of(failed), {failed, suspect}});
    }
    // Spends the rest of the budget on the open failures, and passes all remaining runs on. Then it
    // looks for what the change has fixed.
    void finish(Receiver& receiver);
    // Passes the remaining runs on after only their first trial, for a test that has failed anyway.
    void stop(Receiver& receiver);

    // Compares the failure with each version alone, unless that was done before. Returns nullopt if
    // its run has only one version, or after Ctrl-C.
    std::optional<UpgradeVerdict> classify_upgrade(const FailedRun& failed);
    // Does so for a few runs of each kind, until one belongs to the upgrade. An old bug and the
    // upgrade may both cause stale reads, and the old bug must not stand for both.
    void sample_upgrades(const RunList& runs);
    // Adopts a verdict that an earlier command has saved.
    void recall(const FailedRun& failed, const UpgradeVerdict& verdict);
    // Returns true if the failure is known to belong to the upgrade. It starts no trial.
    bool blames_upgrade(const FailedRun& failed) const;

    // Shrinks the failure with `shrink_with`, and returns a result that has the same
    // classification.
    using Shrink = std::function<std::optional<Shrunk>(Shrinker::Guard)>;
    std::optional<Shrunk> shrink(const FailedRun& failed, const Shrink& shrink_with);

    // Returns the failures that were compared with the base, with the evidence so far.
    const std::map<FailureKey, SuspectedFailure>& compared() const { return compared_; }
    // Returns the verdict so far. REQUIRES: the failure was added, and isn't known.
    Attribution attribution_of(const FailedRun& failed) const;
    // Returns true if the failure isn't new so far, but nothing explains it either.
    static bool is_unexplained(const SuspectedFailure& compared) {
        return compared.suspect.attribution == Attribution::unattributed && !compared.bugs;
    }
    // Returns why the failures that stay unattributed can't pass, to follow the word "because", or
    // an empty string.
    std::string objection_to_unattributed() const;
    bool has_unattributed() const;
    // REQUIRES, for these two: there is a base, or a failure was compared with the release.
    const ChangeEffects& effects() const { return base_->effects; }
    double progress() const;  // about how much of the budget is used, from 0 to 1

  private:
    // A run with the failures that aren't settled yet.
    struct HeldRun {
        ClassifiedRun run;
        bool is_counted = false;  // because another of its failures was new
    };
    struct WithBase {
        BaseVariants versions;
        bool is_release = false;
        std::unique_ptr<ObservedVersion> base = std::make_unique<ObservedVersion>(versions.base);
        VersionComparison comparison{versions.change, *base, versions.budget};
        ChangeEffects effects{versions.change, *base};
        BugList listed_bugs = BugList();
        std::vector<Suspect*> waiting{};  // for the base to repeat their runs
        std::uint64_t runs_waited = 0;    // since the first of those came
        std::set<std::string> seen_ids{};
        bool has_unseen_id = false;  // among those
    };

    static FailureKey key_of(const FailedRun& failed) {
        return {failed.run, failed.pattern.symptom};
    }
    using BugMatches = std::map<std::string, BugMatch>;  // by the symptoms of a run's failures
    ClassifiedRun without_known(const FinishedRun& run, BugMatches& bundled);
    void end_comparison(Receiver& receiver);
    void pass_on(HeldRun& held, Receiver& receiver) const;
    void pass_on_held_runs(Receiver& receiver);

    // In base_rules.cpp
    bool needs_comparison(const FailedRun& failed) const;
    void open_release_for(const std::vector<FailedRun>& failures);
    void add_suspects(const FinishedRun& run, const std::vector<FailedRun>& failures,
                      const BugMatches& bundled);
    bool is_batch_due() const;
    void repeat_with_base();
    void decide_rest();
    std::vector<std::pair<Suspect, SuspectedFailure*>> frequent_consequences();
    bool resembles_old_bug(const SuspectedFailure& compared) const;
    bool is_settled(const FailedRun& failed) const;
    void find_effects();

    // In upgrade_rules.cpp
    static UpgradeVerdict judge_upgrade(const Suspect& failure, const UpgradeVariants& variants,
                                        std::uint64_t budget);
    bool only_looks_known(const FailedRun& failed);

    // For the shrinker
    bool has_slipped(const FailedRun& failed, const Shrunk& shrunk);

    Variants& variants_;
    KnownCauses known_;
    BugList listed_bugs_;
    std::optional<WithBase> base_;
    std::map<FailureKey, SuspectedFailure> compared_;
    std::map<FailureKey, UpgradeVerdict> upgrade_verdicts_;
    std::list<HeldRun> held_;
    bool has_asked_for_release_ = false;
    bool is_finished_ = false;
};

// Returns the failure as a comparison takes it, by the finding with which it began.
Suspect suspect_of(const FailedRun& failed);

}  // namespace whitewater::scenarios
