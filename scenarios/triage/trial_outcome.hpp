// The answer to the one question of triage: does this version reproduce this failure in this run?
#pragma once

#include <cstdint>

#include "scenarios/run/run.hpp"

namespace whitewater::scenarios {

enum class TrialOutcome : std::uint8_t {
    reproduced,
    not_reproduced,
    inconclusive,  // another failure or a limit of ours ended the run before it could tell
};

// Returns what the run shows about `failure`, a finding from another run of the scenario.
TrialOutcome outcome_of(const RunResult& run, const Finding& failure);

// Returns true if a limit of ours has ended the run or one of its checks.
bool has_reached_a_limit(const RunResult& run);

}  // namespace whitewater::scenarios
