// The counts for each budget, a limit on how often a Raft may waste work or neglect a task.
#pragma once

#include <array>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/ids.hpp"
#include "sim/base/time.hpp"

namespace whitewater::scenarios {

// Budgets for needless work, which only many runs together can judge.
//
// A leader that never pipelines breaks no rule of Raft, and any single slow answer may be bad luck.
// So each run only counts how often something happened and how often it was needless. A campaign
// adds the counts up and compares them with the budgets.

enum class Waste : std::uint8_t {
    early_elections,
    disruptions,
    lost_leaders,
    stale_leaders,
    traffic,
    repeated_entries,
    disk_writes,
    slow_writes,
    slow_reads,
};

struct Budget {
    std::string_view name;
    std::uint64_t percent;  // of all cases may be needless
    std::string_view what;  // follows "12 of 100"
};

// In the order of Waste. A cluster is healthy if it has had no fault for three election timeouts.
inline constexpr std::array budgets = {
    Budget{"early_elections", 1, "elections started before the election timeout had elapsed"},
    Budget{"disruptions", 1,
           "vote requests disrupted a server that had a leader and used CheckQuorum"},
    Budget{"lost_leaders", 1, "leaders stepped down although the cluster was healthy"},
    Budget{"stale_leaders", 1,
           "leaders with CheckQuorum kept leading for three election timeouts without a quorum"},
    Budget{"traffic", 10,
           "messages in a healthy cluster exceeded one round per heartbeat and two per request"},
    Budget{"repeated_entries", 2,
           "retransmissions resent half of what the follower had already committed"},
    Budget{"disk_writes", 5, "writes and syncs changed nothing"},
    Budget{"slow_writes", 1,
           "commands took a healthy leader longer than one round trip and two syncs"},
    Budget{"slow_reads", 1, "reads took a healthy leader longer than two round trips and syncs"},
};

struct Cost {
    std::uint64_t needless = 0;
    std::uint64_t all = 0;
};
using Costs = std::array<Cost, budgets.size()>;

// Returns whether there are enough cases to judge.
bool is_significant(const Cost& cost);
// Returns whether the cost is above the budget by more than chance explains.
bool exceeds(const Cost& cost, const Budget& budget);
// Returns "120 of 400 writes and syncs changed nothing; the budget is 5%".
std::string to_text(const Cost& cost, const Budget& budget);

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
