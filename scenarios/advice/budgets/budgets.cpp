// Compares costs with their budgets.
#include "scenarios/advice/budgets/budgets.hpp"

#include <fmt/format.h>

namespace whitewater::scenarios {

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
