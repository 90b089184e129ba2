// Reads numbers with units, as a scenario writes them: durations, percentages, counts, and sizes.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "sim/base/ratio.hpp"
#include "sim/base/time.hpp"

namespace whitewater::scenarios {

// The value of a word, or a message for the user if the word can't be read.
template <class T>
struct Quantity {
    std::optional<T> value;
    std::string problem;  // the message; empty if there is a value
};

// The longest duration in a scenario, about 11 days. The limit keeps sums and small multiples of
// durations from overflowing.
inline constexpr Duration longest_duration = seconds(1'000'000);

// Returns true for the unit of a duration, percentage, or size. Spaces may precede it: "5 s".
bool is_unit(std::string_view word);

// Reads "250us", "5ms", "2s", or "2.500s", with or without a sign. Microseconds must be whole.
Quantity<Duration> read_duration(std::string_view word);

// Reads "5%", "0.25%", or "-1%": from -100% to 100%, in steps of 0.0001%.
Quantity<Ratio> read_ratio(std::string_view word);

// Reads a whole number up to 2^64 - 1.
Quantity<std::uint64_t> read_count(std::string_view word);

// Reads "512B", "64KiB", or "1MiB", up to 1024MiB.
Quantity<std::uint64_t> read_size(std::string_view word);

// Returns the shortest text that read_size() turns back into `bytes`: "64KiB".
std::string size_to_text(std::uint64_t bytes);

}  // namespace whitewater::scenarios
