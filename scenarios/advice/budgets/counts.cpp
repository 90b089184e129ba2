// Lists all budgets (limits on how often a Raft may waste work), and judges their sums.
#include "scenarios/advice/budgets/counts.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "scenarios/advice/budgets/duty_table.hpp"

namespace whitewater::scenarios {

std::span<const Budget> all_budgets() {
    static constexpr auto joined = [] {
        std::array<Budget, budgets.size() + duties::table.size()> both{};
        std::ranges::copy(duties::table, std::ranges::copy(budgets, both.begin()).out);
        return both;
    }();
    return joined;
}

// The number of bad runs that even a budget of 0% allows.
constexpr std::uint64_t tolerated_bad_runs = 3;

bool BudgetSum::add(const Count& single_run) {
    ++runs;
    if (single_run.cost.needless > 0) ++bad_runs;
    total.needless += single_run.cost.needless;
    total.all += single_run.cost.all;
    if (single_run.cost.needless <= worst.cost.needless) return false;
    worst = single_run;
    return true;
}

bool BudgetSum::can_judge(const Budget& budget) const {
    return is_significant(total) || is_over(budget);
}

// One bad run is never enough. Even a budget of 0% allows three bad runs, and one more per 1,000,
// because a long campaign meets every coincidence.
bool BudgetSum::is_over(const Budget& budget) const {
    if (budget.percent == 0) return bad_runs > tolerated_bad_runs + runs / 1'000;
    return exceeds({total.needless - worst.cost.needless, total.all}, budget);
}

bool BudgetSum::is_far_over(const Budget& budget) const {
    BudgetSum half = *this;
    half.bad_runs /= 2;
    half.total.needless -= (total.needless - worst.cost.needless) / 2;
    return half.bad_runs > tolerated_bad_runs && half.is_over(budget);
}

// Compares costs with their budgets.

bool is_significant(const Cost& cost) {
    return cost.all >= 100;
}

bool exceeds(const Cost& cost, const Budget& budget) {
    constexpr std::uint64_t bad_luck = 20;
    return is_significant(cost) && cost.needless > cost.all * budget.percent / 100 + bad_luck;
}

std::string to_text(const Cost& cost, const Budget& budget) {
    return fmt::format("{} of {} {}; the budget is {}%", cost.needless, cost.all, budget.what,
                       budget.percent);
}

}  // namespace whitewater::scenarios
