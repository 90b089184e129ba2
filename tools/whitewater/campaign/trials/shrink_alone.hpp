// Shrinks a failure outside a campaign, which would have classified it.
#pragma once

#include <optional>

#include "scenarios/triage/failure_classifier.hpp"
#include "tools/whitewater/campaign/options/simulation_options.hpp"
#include "tools/whitewater/support/progress.hpp"

namespace whitewater::tools {

struct FailureToShrink {
    const scenarios::Scenario& scenario;
    const SimulationOptions& options;
    std::string folder{};  // may be empty
};

// Calls `shrink_with`. With two versions, it first finds out whether the failure needs the upgrade,
// unless its folder says so already, and keeps the shrinker from losing that.
std::optional<scenarios::Shrunk> shrink_alone(
    const FailureToShrink& failure, ProgressLine& progress,
    const scenarios::FailureClassifier::Shrink& shrink_with);

}  // namespace whitewater::tools
