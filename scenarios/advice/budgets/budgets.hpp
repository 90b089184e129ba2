// Budgets for needless work, which only many runs together can judge.
//
// A leader that never pipelines breaks no rule of Raft, and any single slow answer may be bad luck.
// So each run only counts how often something happened and how often it was needless. A campaign
// adds the counts up and compares them with the budgets.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

namespace whitewater::scenarios {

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

}  // namespace whitewater::scenarios
