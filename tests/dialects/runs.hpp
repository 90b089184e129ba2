// Runs in a dialect. They take the same way as those of any other Raft in a property test.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/advice/budgets/counts.hpp"
#include "scenarios/language/scenario.hpp"
#include "scenarios/run/run.hpp"
#include "tests/dialects/dialect.hpp"

namespace whitewater::dialects {

// Chooses the dialect for the functions below.
void speak(Dialect dialect);

// Returns the scenario as a guest runs it; nullopt if it is skipped. Throws if it has a mistake.
std::optional<scenarios::Scenario> adapted(const std::string& text, const std::string& name);
// Returns the scenarios that `run @all` runs. If several differ only in their names, it keeps one.
std::vector<scenarios::Scenario> library();
scenarios::Scenario swarm_scenario(std::uint64_t seed);

// Runs the scenario with its own seed. A random one may be vacuous.
scenarios::RunResult run(const scenarios::Scenario& scenario);
// Returns a line with the finding's ID, the dialect, and the seed; empty if the run passed, or was
// not applicable.
std::string alarm_of(const scenarios::Scenario& scenario, const scenarios::RunResult& result);

// Adds up the budgets of the duties. The others are about needless work, which some habits do.
class DutySums {
  public:
    // Does what run() above does, and counts.
    scenarios::RunResult run(const scenarios::Scenario& scenario);
    // Returns a line for each budget that is exceeded.
    std::vector<std::string> alarms() const;

  private:
    std::vector<scenarios::BudgetSum> sums_{scenarios::all_budgets().size()};
    std::vector<std::uint64_t> worst_seeds_ = std::vector<std::uint64_t>(sums_.size());
};

}  // namespace whitewater::dialects
