// Checks that what a scenario asks for really happened, so that a run can't pass without it.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "scenarios/run/faults/chaos_run.hpp"
#include "scenarios/run/faults/injector.hpp"
#include "scenarios/run/setup/step_inputs.hpp"
#include "scenarios/verdict/findings/verdict.hpp"

namespace whitewater::scenarios {

// How a run treats a fault that met nothing.
struct IdleRules {
    bool has_adapter = false;  // the Raft isn't ours
    bool fails = false;        // --fail-idle: what would be a warning makes the run vacuous
};

// A run is vacuous if a load got no answer, or if a check looked at nothing. If a fault step never
// took effect, its row in sim/faults/kinds.hpp says whether the run is vacuous or gets a warning.
//
// A chaos clause that injected faults gets a warning if none of them met anything. One that
// injected none makes the run vacuous if it was due many times, or could never be due.
class VacuityCheck {
  public:
    // A clause that was expected at least this often must take effect.
    static constexpr std::uint64_t expected_enough = 20;

    VacuityCheck(const Injector& faults, const std::vector<std::unique_ptr<ChaosRun>>& chaos_runs,
                 const std::vector<EmptyStep>& empty_steps, IdleRules rules);

    const std::vector<Finding>& vacuous() const { return vacuous_; }
    // Returns the warnings about idle faults. Each is the same text for every seed.
    const std::vector<std::string>& idle_faults() const { return idle_faults_; }

  private:
    void add(const EmptyStep& empty);
    void add_idle_clause(const ChaosRun::ClauseRecord& clause);

    IdleRules rules_;
    std::vector<Finding> vacuous_;
    std::vector<std::string> idle_faults_;
};

}  // namespace whitewater::scenarios
