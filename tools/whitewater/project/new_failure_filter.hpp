// Holds back the failed runs of `whitewater test`, until a comparison with the version before the
// change has shown which failures are new.
#pragma once

#include <map>
#include <vector>

#include "tools/whitewater/campaign/base/comparison.hpp"
#include "tools/whitewater/campaign/runs.hpp"
#include "tools/whitewater/report/digest.hpp"

namespace whitewater::tools {

// The failures with the same ID, and the same verdict on whether the change has brought them.
struct AttributedFailures {
    scenarios::FailedRun example;
    std::string evidence;  // a sentence on why the example is new, old, or undecided
    ListedFailure entry;
};

class NewFailureFilter {
  public:
    // Notes a run. Returns true if it has a failure to compare; decide() then returns the record
    // later.
    bool should_defer(const RunRecord& record);

    // Compares the failures within `budget` events. Returns the records that were held back, with
    // only their new failures.
    std::vector<RunRecord> decide(VersionComparison& comparison, std::uint64_t budget);

    // The functions below need decide() to have run.

    // Returns the failures that the change isn't shown to have brought, grouped by ID. Each group's
    // example is its most urgent failure.
    std::vector<AttributedFailures> excused() const;
    // Returns why the failures that began with the ID `symptom` are new; empty if they weren't
    // compared.
    std::string evidence_that_new(const std::string& symptom) const;
    // Returns "the change altered 6 of 1000 runs".
    std::string changed_runs_text() const;

  private:
    struct SuspectedFailure {
        scenarios::FailedRun failure;
        Suspect suspect;
    };

    std::vector<std::pair<Suspect, SuspectedFailure*>> frequent_consequences();
    ChangedRunCount count_changed_failed_runs() const;
    void remove_excused(RunRecord& record) const;

    std::vector<RunRecord> held_;
    std::vector<PassedRun> passed_;
    // By run, and the ID with which the failure began.
    std::map<std::pair<RunId, std::string>, SuspectedFailure> failures_;
    ChangedRunCount changed_passed_runs_;
    std::uint64_t runs_ = 0;
    bool has_kept_causes_ = false;  // a run had a known failure, so its fingerprint wasn't compared
};

}  // namespace whitewater::tools
