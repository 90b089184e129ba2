// Holds the failed runs of a test back, until a comparison with the base has said whose they are.
#pragma once

#include <map>
#include <vector>

#include "tools/whitewater/campaign/base/comparison.hpp"
#include "tools/whitewater/campaign/runs.hpp"
#include "tools/whitewater/report/digest.hpp"

namespace whitewater::tools {

// The failures with the same ID and attribution.
struct AttributedFailures {
    scenarios::FailedRun example;
    std::string evidence;  // about the example
    ListedFailure entry;
};

class Blame {
  public:
    // Returns true if it keeps the record for now.
    bool holds_back(const RunRecord& record);

    // Returns the records that it has kept, with only their new failures.
    std::vector<RunRecord> decide(VersionComparison& comparison, std::uint64_t budget);

    // The rest is valid after that.

    // Returns those that are old or unattributed. Each example is the one to look at first.
    std::vector<AttributedFailures> excused() const;
    // Returns why the failures with this symptom are new; empty if they weren't compared.
    std::string evidence_against(const std::string& symptom) const;
    // Returns "the change altered 6 of 1000 runs".
    std::string alteration() const;

  private:
    struct Case {
        scenarios::FailedRun failure;
        Suspect suspect;
    };

    std::vector<std::pair<Suspect, Case*>> frequent_consequences();
    AlteredRuns alteration_of_failed() const;
    void take_out_excused(RunRecord& record) const;

    std::vector<RunRecord> held_;
    std::vector<PassedRun> passed_;
    std::map<std::pair<RunId, std::string>, Case> cases_;  // by run and symptom
    AlteredRuns of_passed_;
    std::uint64_t runs_ = 0;
    bool has_kept_causes_ = false;  // the base doesn't repeat those runs
};

}  // namespace whitewater::tools
