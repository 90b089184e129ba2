// Asks whether there are old bugs, and whether the change has altered enough runs to move one.
#include "scenarios/verdict/rare_failures.hpp"

#include <fmt/format.h>

namespace whitewater::scenarios {

std::string why_no_old_bug_explains(const SignsOfOldBugs& signs) {
    constexpr std::uint64_t least_altered_percent = 2;
    if (!signs.has_old_failure) return "the test found no pre-existing or known failure";
    if (100 * signs.altered >= least_altered_percent * signs.repeated) return {};
    return fmt::format("the change altered only {} of {} passing runs", signs.altered,
                       signs.repeated);
}

}  // namespace whitewater::scenarios
