// Decides whether a step has failed because the Raft couldn't meet an earlier step.
#pragma once

#include "scenarios/run/steps/fitted_scenario.hpp"
#include "scenarios/run/steps/step_runner.hpp"

namespace whitewater::scenarios {

// Most steps that need a lacking feature skip their scenario before it runs. For others, only the
// run shows the lack, such as for `drop request_vote` if the adapter names no kinds.
struct UnmetSteps {
    const FittedScenario& fitted;
    const StepRunner& steps;
    const kv::Cluster& cluster;
    bool has_seen_stall = false;

    // Gives the finding a fact for each unmet step that came before it and can explain it. The
    // others are only named in its sentence. REQUIRES: the finding is steps.failure(), or says
    // that a line had no effect.
    void explain(Finding& finding) const;
};

}  // namespace whitewater::scenarios
