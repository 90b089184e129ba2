// Explains the run in a failure's folder from its trace, without running the Raft again.
#pragma once

#include <optional>
#include <string>

#include "scenarios/report/result/short_explanation.hpp"
#include "scenarios/report/saved/files.hpp"

namespace whitewater::scenarios {

// All fields describe one run: the shrunk one if the folder has it, or else the original.
struct SavedExplanation {
    std::string shrunk_scenario;  // without its first comment; empty for the original
    // Empty if the trace is missing, damaged, or too large to explain in a moment.
    std::optional<ShortExplanation> opening;
    explain::Explanation story;
};

SavedExplanation explanation_in(const FailureFolder& folder);

}  // namespace whitewater::scenarios
