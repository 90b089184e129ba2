// The table of excuses: the only ways in which a command passes although a run has failed, or
// wasn't checked completely.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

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
};

std::span<const ExcuseRow> excuses();

// Returns true if the table has a row for the exemption with this ID.
bool is_listed_excuse(std::string_view id);

}  // namespace whitewater::scenarios
