// How many cases a test tries. WHITEWATER_TEST_SCALE multiplies them, and may be a fraction.
#pragma once

#include <cmath>
#include <cstdint>
#include <cstdlib>

namespace whitewater::testing {

// Returns `count` times the scale, rounded up. Scale both the number of cases and the number of
// them that must have a certain outcome.
inline std::uint64_t scaled(std::uint64_t count) {
    static const char* const text = std::getenv("WHITEWATER_TEST_SCALE");
    static const double scale = text == nullptr ? 1 : std::strtod(text, nullptr);
    if (scale <= 0) return count;  // a typo must not turn the tests off
    return static_cast<std::uint64_t>(std::ceil(static_cast<double>(count) * scale));
}

// Returns true if a test that could try all cases should try this one. With a scale of 0.25, that
// is every fourth. With 1 or more, it is each.
inline bool is_sampled(std::uint64_t number) {
    return scaled(number + 1) > scaled(number);
}

}  // namespace whitewater::testing
