// Counts durations in buckets that are at most 3% wide, in constant memory.
#pragma once

#include <algorithm>
#include <array>
#include <bit>
#include <cstdint>

#include "sim/base/ratio.hpp"
#include "sim/base/time.hpp"

namespace whitewater::server {

class Histogram {
  public:
    void add(Duration duration) {
        ++counts_[bucket_of(duration)];
        ++count_;
        sum_ = sum_ + duration;
        max_ = std::max(max_, duration);
    }

    std::uint64_t count() const { return count_; }
    Duration sum() const { return sum_; }
    Duration max() const { return max_; }

    // Returns how many are shorter than `limit`. That is exact if it is a power of two.
    std::uint64_t count_below(Duration limit) const {
        std::uint64_t count = 0;
        for (std::size_t i = 0; i < bucket_of(limit); ++i) count += counts_[i];
        return count;
    }

    // Returns a duration that at least this share doesn't exceed. It is at most 3% too long.
    Duration percentile(Ratio share) const {
        std::uint64_t seen = 0;
        for (std::size_t i = 0; i + 1 < counts_.size(); ++i) {
            seen += counts_[i];
            if (seen * Ratio::one >= count_ * static_cast<std::uint64_t>(share.ppm))
                return std::min(start_of(i + 1) - microseconds(1), max_);
        }
        return max_;
    }

  private:
    static constexpr std::size_t steps = 32;  // buckets from one power of two to the next

    static std::size_t bucket_of(Duration duration) {
        const auto us = static_cast<std::uint64_t>(std::max<std::int64_t>(duration.us, 0));
        const auto shift = static_cast<std::size_t>(std::bit_width(us / (2 * steps)));
        return shift * steps + (us >> shift);
    }
    static Duration start_of(std::size_t bucket) {
        const std::size_t shift = bucket < 2 * steps ? 0 : bucket / steps - 1;
        return {static_cast<std::int64_t>((bucket - shift * steps) << shift)};
    }

    std::array<std::uint64_t, 59 * steps> counts_{};
    std::uint64_t count_ = 0;
    Duration sum_;
    Duration max_;
};

}  // namespace whitewater::server
