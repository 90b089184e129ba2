// Finds signs that the times of a history were rounded, or come from clocks that differ.
#pragma once

#include <string>
#include <vector>

#include "kv/linearizability/recorded/log.hpp"

namespace whitewater::tools {

struct TimeDefects {
    // If the times say nothing about the order of the operations, a sentence that says why. Any
    // answers would then pass.
    std::string why_orderless;
    // Rounded times among exact ones, and mixed units or zones. Either verdict may then be wrong.
    std::vector<linearizability::Omission> doubts;
    std::vector<std::string> notes;  // sentences that change no verdict
};

// Examines the times of the log. `ignore` has the values of --ignore.
TimeDefects time_defects_of(const linearizability::Log& log,
                            const std::vector<std::string>& ignore);

}  // namespace whitewater::tools
