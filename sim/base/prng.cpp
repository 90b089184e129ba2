// Computes the distributions in integer arithmetic.
#include "sim/base/prng.hpp"

#include <algorithm>
#include <array>
#include <bit>

#include "sim/base/check.hpp"

namespace whitewater {

namespace {

// Returns the high 64 bits of a * b.
std::uint64_t multiply_high(std::uint64_t a, std::uint64_t b) {
    __extension__ using Wide = unsigned __int128;
    return static_cast<std::uint64_t>((Wide{a} * b) >> 64);
}

// Returns log2(x / 2^31) * 2^28, by repeated squaring (Knuth, TAOCP 1.2.2, exercise 25).
// REQUIRES: 2^31 <= x < 2^32.
constexpr std::uint32_t slow_log2(std::uint64_t x) {
    std::uint32_t fraction = 0;
    for (int i = 0; i < 28; ++i) {
        x = (x * x) >> 31;
        const auto bit = static_cast<std::uint32_t>(x >> 32);
        x >>= bit;
        fraction = fraction << 1 | bit;
    }
    return fraction;
}

// The logarithms from 1 to 2. A straight line between two of them is off by less than 2^-20.
constexpr auto logarithms = [] {
    std::array<std::uint32_t, 513> table{};
    for (std::uint32_t i = 0; i < 512; ++i) table[i] = slow_log2((512 + i) << 22);
    table[512] = 1 << 28;
    return table;
}();

// Returns -log2(u / 2^64) in 16.16 fixed point. REQUIRES: u > 0.
std::uint64_t negative_log2(std::uint64_t u) {
    const int zeros = std::countl_zero(u);
    const auto mantissa = static_cast<std::uint32_t>((u << zeros) >> 32);  // 1 to 2, times 2^31
    const std::uint32_t row = (mantissa >> 22) - 512;
    const std::uint64_t rise = logarithms[row + 1] - logarithms[row];
    const std::uint64_t fraction = logarithms[row] + ((rise * (mantissa % (1U << 22))) >> 22);
    // log2(u / 2^64) = -(zeros + 1) + fraction / 2^28
    return (static_cast<std::uint64_t>(zeros + 1) << 16) - (fraction >> 12);
}

}  // namespace

std::uint64_t uniform(Key key, std::uint64_t lo, std::uint64_t hi) {
    CHECK(lo <= hi, "uniform over an empty range {}..{}", lo, hi);
    const std::uint64_t span = hi - lo + 1;
    if (span == 0) return key.bits();  // the whole range of 64 bits
    return lo + multiply_high(key.bits(), span);
}

Duration uniform(Key key, Duration lo, Duration hi) {
    CHECK(lo <= hi, "uniform over an empty range {}..{}", to_text(lo), to_text(hi));
    const auto span = static_cast<std::uint64_t>(hi.us - lo.us);
    return lo + Duration{static_cast<std::int64_t>(multiply_high(key.bits(), span + 1))};
}

bool chance(Key key, Ratio p) {
    if (p.ppm <= 0) return false;
    if (p.ppm >= Ratio::one) return true;
    return uniform(key, 0, Ratio::one - 1) < static_cast<std::uint64_t>(p.ppm);
}

Duration exponential(Key key, Duration mean, Duration cap) {
    constexpr std::int64_t ln2 = 45'426;  // ln 2 in 16.16 fixed point
    const auto log2 = static_cast<std::int64_t>(negative_log2(key.bits() | 1));
    const std::int64_t nats = (log2 * ln2) >> 16;  // 16.16; at most 45 << 16
    return std::min(cap, Duration{(mean.us * nats) >> 16});
}

}  // namespace whitewater
