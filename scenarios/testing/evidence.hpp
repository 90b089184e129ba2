// Decides whether the cases of a test have shown enough, if none has failed.
#pragma once

#include <string>

#include "scenarios/verdict/tally.hpp"
#include "scenarios/testing/case_source.hpp"

namespace whitewater::test::detail {

// Returns a failure or a skip if the runs prove too little. `command` repeats them.
Objection lack_of_evidence(const scenarios::Tally& runs, Author author, const SharedByCases& shared,
                           const std::string& command);

// Returns the lines about known failures, so a plain pass has none. With WHITEWATER_VERBOSE=1, or
// if no run has passed, it adds the other exemptions, the checks that ran, and advice.
std::string remarks_on(scenarios::Tally runs);

// Returns true if a known failure or a lacking feature has ended each run.
inline bool have_all_ended(const scenarios::Tally& runs) {
    return runs.ended + runs.inapplicable > 0 && runs.passed == 0 && runs.failed == 0;
}

}  // namespace whitewater::test::detail
