// Puts the comparison of a change with its base into the words of a test's summary.
#pragma once

#include <string>
#include <vector>

#include "scenarios/campaign/pipeline.hpp"
#include "tools/whitewater/project/test/test_plan.hpp"

namespace whitewater::tools {

class ChangeSummary {
  public:
    // Both arguments must outlive this object. REQUIRES: the test has run.
    ChangeSummary(const TestPlan& plan, campaign::Pipeline& pipeline)
        : plan_(plan), pipeline_(pipeline) {}

    // Adds to the entry of a new failure why it is new.
    void explain_new(const scenarios::FailedRun& example, campaign::ListedFailure& entry) const;
    // Returns the entries for the failures that are old, or may be, unless a listed bug names them.
    // Saves those that may be.
    std::vector<campaign::ListedFailure> list_excused();
    // Returns a finding if the inconclusive failures keep the test from passing.
    std::optional<scenarios::Finding> objection_to_inconclusive() const;
    // Adds what the change has fixed and altered. REQUIRES: there is a base, and the digest has its
    // totals.
    void add_effects(campaign::Digest& digest) const;

  private:
    using Alike = std::vector<const scenarios::SuspectedFailure*>;

    campaign::ListedFailure entry_for(const Alike& failures);
    void add_scenario_file(const scenarios::RunId& run, campaign::ListedFailure& entry) const;
    scenarios::ChangedRunCount failed_runs() const;
    std::string changed_runs_text(const campaign::Digest& digest) const;
    bool has_failure_like(const std::string& id) const;
    std::set<std::string> likely_harm() const;

    const TestPlan& plan_;
    campaign::Pipeline& pipeline_;
    const scenarios::FailureClassifier& classifier_ = pipeline_.classifier();
    const campaign::Summary& summary_ = pipeline_.summary();
};

}  // namespace whitewater::tools
