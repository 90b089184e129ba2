// Compares two rates with Fisher's exact test.
#include "scenarios/triage/causes/rate.hpp"

#include <algorithm>
#include <cmath>

namespace whitewater::scenarios {

namespace {

// Returns the logarithm of the number of ways to choose `chosen` of `total`.
double log_binomial(std::uint64_t total, std::uint64_t chosen) {
    const auto log_factorial = [](std::uint64_t n) {
        return std::lgamma(static_cast<double>(n) + 1);
    };
    return log_factorial(total) - log_factorial(chosen) - log_factorial(total - chosen);
}

double share_of(Rate rate) {
    return static_cast<double>(rate.runs) / static_cast<double>(rate.total);
}

}  // namespace

// If nothing has changed, the hits of both samples are spread at random over all their runs. This
// adds up the chances that at least as many as now fall into the second sample.
bool has_risen(Rate before, Rate now, RiseThreshold least) {
    if (before.total == 0 || now.total == 0) return false;
    if (share_of(now) <= least.factor * share_of(before)) return false;
    const std::uint64_t hits = before.runs + now.runs;
    const double log_of_all_spreads = log_binomial(before.total + now.total, hits);
    double chance = 0;
    for (std::uint64_t hits_now = now.runs; hits_now <= std::min(hits, now.total); ++hits_now)
        chance += std::exp(log_binomial(now.total, hits_now) +
                           log_binomial(before.total, hits - hits_now) - log_of_all_spreads);
    return chance < least.chance;
}

}  // namespace whitewater::scenarios
