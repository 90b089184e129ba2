// The rule for a failure that is too rare to attribute to a change or to its base.
//
// Every library has rare bugs, and any change of timing moves them to other seeds. So a harmless
// change may fail with seed 7 while the base passes, and neither fails again in 200 trials. A rare
// new bug looks just the same. Such a failure passes only if an old bug can explain it, which is
// the one excuse without evidence or consent.
#pragma once

#include <cstdint>
#include <string>

namespace whitewater::scenarios {

// The facts of a test that say whether the change can have moved an old bug to another seed.
struct SignsOfOldBugs {
    bool has_old_failure = false;  // the test has found a pre-existing or a known one
    std::uint64_t repeated = 0;    // the passing runs that the base has repeated
    std::uint64_t altered = 0;     // those of them that went differently
};

// Returns why that is implausible, to follow the word "because", or an empty string if it isn't.
std::string why_no_old_bug_explains(const SignsOfOldBugs& signs);

}  // namespace whitewater::scenarios
