// Decides whether a case has failed, and saves and describes its failure.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <whitewater/detail/property_search.hpp>

#include "scenarios/testing/case_source.hpp"
#include "scenarios/verdict/tally.hpp"

namespace whitewater::test::detail {

struct FailedCase {
    scenarios::Scenario recording;
    scenarios::RunResult result;   // its first finding is the failure
    std::set<std::string> behind;  // the IDs of known failures that would otherwise come first
    Objection objection;           // with the place in the test; with a message for an assertion
    std::string kind;              // the same for all cases that fail in one way
};

// Returns true unless the finding is that of a step, or of the test's own assertion.
bool is_built_in_check(const scenarios::Finding& finding);

// Applies the known failures, and adds the run to `runs`, unless it is discarded without a failure.
// REQUIRES: no other run is going on.
std::optional<FailedCase> judge(CaseEnd end, Author author, scenarios::Tally& runs);

// Describes a test for the report of its failure.
struct ReportedTest {
    const RunningTest& test;
    const CaseSource& cases;
    const SharedByCases& shared;
};

// Shrinks the failure further where that is safe, and saves it. Returns the test's message.
std::string save_and_describe(const FailedCase& failed, const ReportedTest& reported,
                              const SearchEnd& end);

}  // namespace whitewater::test::detail
