// Takes the runs of a changed Raft as they arrive, and says which of their failures are new, old,
// or unattributed.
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

}  // namespace whitewater::scenarios
