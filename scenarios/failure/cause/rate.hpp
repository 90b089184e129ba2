// How often something happens, and whether it happens more often than it did.
#pragma once

#include <cstdint>

namespace whitewater::scenarios {

struct Rate {
    std::uint64_t runs = 0;
    std::uint64_t total = 0;  // the number of all runs, of which `runs` were hits; 0: unknown
    friend bool operator==(const Rate&, const Rate&) = default;
};

// The thresholds above which a higher failure rate counts as a real increase.
struct RiseThreshold {
    double factor = 1;  // the new rate must exceed the old one by this factor
    double chance = 0;  // the significance level: the p-value must be below it
};

// Returns true if `now` is significantly higher than `before`, by Fisher's exact test. Returns
// false if either rate is unknown.
bool has_risen(Rate before, Rate now, RiseThreshold least);

}  // namespace whitewater::scenarios
