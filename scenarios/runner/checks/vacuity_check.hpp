// Checks that what a scenario asks for really happened, so that a run can't pass without it.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "scenarios/runner/faults/chaos_run.hpp"
#include "scenarios/runner/faults/counts.hpp"
#include "scenarios/runner/step_inputs.hpp"
#include "scenarios/runner/verdict.hpp"

namespace whitewater::scenarios {

// A run is vacuous if a fault step never took effect, or if a chaos clause never did although it
// was due many times or could never be due. For a clause that was due only a few times, this is a
// warning. A run is also vacuous if a load got no answer or if a check looked at nothing.
class VacuityCheck {
  public:
    // A clause that was expected at least this often must take effect.
    static constexpr std::uint64_t expected_enough = 20;

    VacuityCheck(const FaultCounts& faults,
                 const std::vector<std::unique_ptr<ChaosRun>>& chaos_runs,
                 const std::vector<EmptyStep>& empty_steps);

    const std::vector<Finding>& vacuous() const { return vacuous_; }
    const std::vector<std::string>& warnings() const { return warnings_; }

  private:
    void add(const EmptyStep& empty);

    std::vector<Finding> vacuous_;
    std::vector<std::string> warnings_;
};

}  // namespace whitewater::scenarios
