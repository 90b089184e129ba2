// Ranges and percentages as a scenario writes them.
#include "sim/base/range.hpp"

#include <fmt/format.h>

namespace whitewater {

namespace {

template <class T>
std::string with_units(const Range<T>& range) {
    if (range.min == range.max) return to_text(range.max);
    return fmt::format("{}..{}", range.min == T{} ? "0" : to_text(range.min), to_text(range.max));
}

}  // namespace

std::string to_text(Ratio r) {
    const std::int64_t magnitude = r.ppm < 0 ? -r.ppm : r.ppm;
    std::string text = fmt::format("{}{}", r.ppm < 0 ? "-" : "", magnitude / 10'000);
    if (magnitude % 10'000 != 0) {
        std::string digits = fmt::format("{:04}", magnitude % 10'000);
        while (digits.back() == '0') digits.pop_back();
        text += "." + digits;
    }
    return text + "%";
}

std::string to_text(const Range<Duration>& range) {
    return with_units(range);
}

std::string to_text(const Range<Ratio>& range) {
    return with_units(range);
}

std::string to_text(const Range<std::uint32_t>& range) {
    if (range.min == range.max) return std::to_string(range.max);
    return fmt::format("{}..{}", range.min, range.max);
}

}  // namespace whitewater
