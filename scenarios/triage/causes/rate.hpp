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

// A new bug may look just like a known one, and only make it more frequent. So runs with a known
// cause fail again once they are this much more frequent than when it was saved. That is tested at
// each run, so the chance of a false alarm has to be small.
inline constexpr RiseThreshold rise_of_known{.factor = 2.5, .chance = 1e-5};

// Returns true if `now` is significantly higher than `before`, by Fisher's exact test. Returns
// false if either rate is unknown.
bool has_risen(Rate before, Rate now, RiseThreshold least);

}  // namespace whitewater::scenarios
