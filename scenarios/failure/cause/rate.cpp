// Compares two rates with Fisher's exact test.
#include "scenarios/failure/cause/rate.hpp"

#include <algorithm>
#include <cmath>

namespace whitewater::scenarios {

namespace {

// Returns the logarithm of the number of ways to choose `some` of `all`.
double log_binomial(std::uint64_t all, std::uint64_t some) {
    const auto log_factorial = [](std::uint64_t n) {
        return std::lgamma(static_cast<double>(n) + 1);
    };
    return log_factorial(all) - log_factorial(some) - log_factorial(all - some);
}

double share_of(Rate rate) {
    return static_cast<double>(rate.runs) / static_cast<double>(rate.of);
}

}  // namespace

// If nothing has changed, the hits of both samples are spread at random over all their runs. This
// adds up the chances that at least as many as now fall into the second sample.
bool has_risen(Rate before, Rate now, RiseThreshold least) {
    if (before.of == 0 || now.of == 0) return false;
    if (share_of(now) <= least.factor * share_of(before)) return false;
    const std::uint64_t hits = before.runs + now.runs;
    const double all = log_binomial(before.of + now.of, hits);
    double chance = 0;
    for (std::uint64_t late = now.runs; late <= std::min(hits, now.of); ++late)
        chance += std::exp(log_binomial(now.of, late) + log_binomial(before.of, hits - late) - all);
    return chance < least.chance;
}

}  // namespace whitewater::scenarios
