// Takes the runs of a changed Raft as they arrive, and says which of their failures are new, old,
// or unattributed.
//
// A test should fail only for a bug that the change has brought. But every library has rare bugs,
// and any change of timing moves them to other seeds. So it proves little that the base, the
// version before the change, passes the one seed with which the change has failed. A failure is
// identified by the ID of its earliest finding, and all kinds of stalls count as one ID. The first
// of these steps that applies decides:
//
// 1. Known. The failure has the cause of one that the project lists as known, and that still fails
//    (known_causes.hpp). The caller takes such failures out, so the base never sees them. But a
//    cause doesn't cover random runs while they have it over 2.5 times as often as when it was
//    saved, if that rise is statistically significant.
// 2. New, without a comparison. It is a kept failure that had been fixed, or its verdict makes a
//    comparison meaningless, as `nondeterministic` and `internal_error` do.
// 3. Old. The base has a finding with that ID when it runs the same seed, at whatever event.
// 4. Otherwise, the failure is a suspect, and both versions run its scenario with other seeds.
//    - Each seed adds 1 to the suspect's score if the change has the failure, and subtracts 4 if
//      the base has it. If both have it, that makes -3. A seed adds nothing if the base ended in
//      another failure before the time of the change's finding, because it may have the bug, too.
//    - At -6, the suspect is old. A rare suspect is also old as soon as the base has it with the
//      original seed and slightly longer delays.
//    - The suspect is new when a seed adds to its score, and either that score or the sum for all
//      suspects with its ID has then reached the threshold. The other suspects with that ID get no
//      further seeds, and wait for step 5. A decision is final, whatever later seeds show.
//    - Many suspects mean many chances of a false alarm. So the threshold is 12 for one suspect, 13
//      for two or three, 14 for four to seven, and so on. finish() counts them once, when it
//      begins, and leaves out those that are new already.
//    - During the search, decide_blatant() can only make a suspect new. It demands at least 15,
//      because the number of suspects isn't known yet. If it gives up, its seeds don't count.
// 5. When the budget of events is spent, any undecided suspect is new if another suspect with its
//    ID is new, and the base has never had that ID. This requires that the base can run its
//    scenario. Otherwise, an undecided suspect with a negative score is old. All other suspects
//    stay unattributed, which by default doesn't fail the test.
//
// The base's failures weigh four times as much, because blaming a correct change is the worse
// mistake. The price is that a change which makes an old bug three times as frequent mostly passes.
//
// For example, a change fails with four seeds, each time with another ID. With seed 7, n2 sends an
// unsaved vote, and so does the base's n3: that is old. The base passes the other three seeds, so
// there are three suspects, and the threshold is 13. The lost write of seed 9 returns with 13 of
// the next 200 seeds, and never in the base: it is new. The stall of seed 20 returns three times,
// and once in the base. Its score ends at -1, so it is old. The stale read of seed 31 returns
// twice, and never in the base. Its score ends at 2, so it is unattributed.
//
// A new bug may begin like an old one, and then do more harm. So if a finding has followed three or
// more failures that aren't new, it becomes a suspect, too, in each of the three shortest of those
// runs. Where it proves new, the failure that it followed becomes new. But that failure keeps its
// verdict if any failure that steps 2 to 5 have made new already has that finding.
//
// The caller takes these steps:
//
//     triage.add(run, failures);          for each run
//     if (triage.is_due()) {
//         triage.repeat_with_base();      most old failures are now old; the others are suspects
//         triage.decide_blatant();        a bug that most seeds repeat is now new
//     }
//     triage.finish();                    the rare suspects share the rest of the budget
#pragma once

#include <map>
#include <set>
#include <vector>

#include "scenarios/failure/cause/failed_runs.hpp"
#include "scenarios/failure/triage/change_effects.hpp"
#include "scenarios/failure/triage/comparison.hpp"

namespace whitewater::scenarios {

struct SuspectedFailure {
    FailedRun failure;
    Suspect suspect;
};

class ChangeTriage {
  public:
    // A failure is identified by its run and its symptom.
    using Failures = std::map<std::pair<RunId, std::string>, SuspectedFailure>;

    // The arguments are those of VersionComparison.
    ChangeTriage(RaftVersion& change, RaftVersion& base, std::uint64_t budget)
        : comparison_(change, base, budget), effects_(change, base), budget_(budget) {}

    // `failures` are those of the run that aren't known.
    void add(const RunOfChange& run, const std::vector<FailedRun>& failures);
    // Returns true if the latest failures have waited long enough for repeat_with_base().
    bool is_due() const;
    void repeat_with_base();
    void decide_blatant() { comparison_.decide_blatant(); }
    void finish();
    // Fills effects(). REQUIRES: finish() has run.
    void find_effects();

    // Returns the verdict so far. REQUIRES: the failure was added.
    Attribution attribution_of(const FailedRun& failed) const;
    // Returns false if later runs may still show that the failure is new.
    bool is_settled(const FailedRun& failed) const;
    // Returns true if a failure of the change has a finding with the same group_id_of().
    bool has_failure_like(const std::string& id) const;

    const Failures& failures() const { return failures_; }
    const ChangeEffects& effects() const { return effects_; }
    // Returns about how much of the budget is used, from 0 to 1.
    double progress() const;

  private:
    std::vector<std::pair<Suspect, SuspectedFailure*>> frequent_consequences();

    VersionComparison comparison_;
    ChangeEffects effects_;
    std::uint64_t budget_;
    Failures failures_;
    std::vector<Suspect*> waiting_;
    std::uint64_t runs_waited_ = 0;  // since the first of `waiting_` came
    std::set<std::string> seen_ids_;
    bool has_unseen_id_ = false;  // among `waiting_`
    bool is_finished_ = false;
};

// Returns the failure as a comparison takes it, by the finding with which it began.
Suspect suspect_of(const FailedRun& failed);

}  // namespace whitewater::scenarios
