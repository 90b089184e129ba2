// The table of excuses: the only ways in which a command passes although a run has failed, or
// wasn't checked completely.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace whitewater::scenarios {

struct ExcuseRow {
    enum class Ground : std::uint8_t { evidence, consent, neither };

    // The IDs of the exemptions under which a result lists it, separated by spaces. A final '*'
    // stands for any text. Advice and warnings have none.
    std::string_view ids;
    Ground ground{};
    // These two complete the sentence "If ..., then ...".
    std::string_view when;
    std::string_view then;
    std::string_view remedy{};
    std::string_view test_of_broken_raft;   // shows that the excuse doesn't cover that
    std::string_view test_of_correct_raft;  // shows that it is needed

    std::vector<std::string_view> patterns() const;  // splits `ids`
};

std::span<const ExcuseRow> excuses();

// Returns true if the table has a row for the exemption with this ID.
bool is_listed_excuse(std::string_view id);

// The rule for a failure that is too rare to attribute to a change or to its base.
//
// Every library has rare bugs, and any change of timing moves them to other seeds. So a harmless
// change may fail with seed 7 while the base passes, and neither fails again in 200 trials. A rare
// new bug looks just the same. Such a failure passes only if an old bug can explain it, which is
// the one excuse without evidence or consent.

// The facts of a test that say whether the change can have moved an old bug to another seed.
struct SignsOfOldBugs {
    bool has_old_failure = false;  // the test has found a pre-existing or a known one
    std::uint64_t repeated = 0;    // the passing runs that the base has repeated
    std::uint64_t altered = 0;     // those of them that went differently
};

// Returns why that is implausible, to follow the word "because", or an empty string if it isn't.
std::string why_no_old_bug_explains(const SignsOfOldBugs& signs);

}  // namespace whitewater::scenarios
