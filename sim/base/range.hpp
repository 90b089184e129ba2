// A range of values with both ends included, such as 5ms..20ms.
#pragma once

#include <cstdint>
#include <string>

#include "sim/base/check_failure.hpp"
#include "sim/base/ratio.hpp"
#include "sim/base/time.hpp"

namespace whitewater {

template <class T>
struct Range {
    T min{};
    T max{};

    constexpr Range() = default;
    // A single value converts to a range: 5ms is 5ms..5ms.
    constexpr Range(T value) : min(value), max(value) {}
    constexpr Range(T from, T to) : min(from), max(to) {}

    // Returns the only value in the range. REQUIRES: min == max.
    T value() const {
        if (min != max) check_failed("this range has several values");
        return min;
    }

    friend bool operator==(const Range&, const Range&) = default;
};

// Returns "5ms..20ms", or "5ms" if both ends are equal. A lower end of zero has no unit: "0..2%".
std::string to_text(const Range<Duration>& range);
std::string to_text(const Range<Ratio>& range);
std::string to_text(const Range<std::uint32_t>& range);

}  // namespace whitewater
