// Decides whether a case has failed, and saves and describes its failure.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <whitewater/detail/property_search.hpp>

#include "scenarios/testing/live/case.hpp"

namespace whitewater::test::detail {

struct FailedCase {
    scenarios::Scenario recording;
    scenarios::RunResult result;   // its first finding is the failure
    std::set<std::string> behind;  // the IDs of known failures that would otherwise come first
    Objection objection;           // with the place in the test; with a message for an assertion

    // Returns a text that is the same for all cases that fail in one way.
    std::string kind() const;
};

// Applies the known failures, and counts the run. REQUIRES: no other run is going on.
std::optional<FailedCase> judge(CaseEnd end);

// Saves the failure in the folder of this name. If a built-in check has failed, it first shrinks it
// further. Returns the message for GoogleTest.
std::string save_and_describe(const FailedCase& failed, const std::string& name,
                              const SmallestCase& smallest);

}  // namespace whitewater::test::detail
