// The counts for each budget, a limit on how often a Raft may waste work or neglect a task.
#pragma once

#include <span>
#include <vector>

#include "scenarios/advice/budgets/budgets.hpp"
#include "sim/base/ids.hpp"
#include "sim/base/time.hpp"

namespace whitewater::scenarios {

// Returns the limits on wasted work (`budgets`), and then those on neglected tasks (duties/).
std::span<const Budget> all_budgets();

// The cases of one budget in one run.
struct Count {
    Cost cost;
    NodeId server{};  // where the first bad case occurred; nobody: unknown
    Time first_bad_time{};
};
// The counts of one run, in the order of all_budgets(). Empty if the run wasn't measured.
using BudgetCounts = std::vector<Count>;

// The sum of one budget over many runs. Their order doesn't matter.
struct BudgetSum {
    Cost total;
    Count worst;             // the count of the worst run
    std::uint64_t runs = 0;  // the number of runs that were measured
    std::uint64_t bad_runs = 0;

    // Adds the count of one run. Returns true if it is worse than all earlier ones.
    bool add(const Count& single_run);
    // Returns whether there are enough cases to judge.
    bool can_judge(const Budget& budget) const;

    // Returns whether the budget is exceeded by more than bad luck explains.
    bool is_over(const Budget& budget) const;
    // Returns whether the budget is exceeded so clearly that more runs would hardly change that.
    bool is_far_over(const Budget& budget) const;
};

}  // namespace whitewater::scenarios
