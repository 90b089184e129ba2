// Reads decimal numbers exactly, without floating point.
#include "scenarios/language/quantity.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "sim/base/text.hpp"

namespace whitewater::scenarios {

namespace {

enum class Flaw { none, malformed, too_precise, too_large };

struct Decimal {
    std::int64_t value = 0;  // in units of 10^-places
    Flaw flaw = Flaw::none;
};

bool is_number(std::string_view text) {
    return !text.empty() && text.find_first_not_of("0123456789") == std::string_view::npos;
}

// Returns what precedes the unit, without the spaces between them.
std::string_view number_before(std::string_view unit, std::string_view word) {
    word.remove_suffix(unit.size());
    while (word.ends_with(' ')) word.remove_suffix(1);
    return word;
}

// Reads a decimal number in units of 10^-places. With 2 places, "12.5" is 1250.
// REQUIRES: places <= 6.
Decimal read_decimal(std::string_view text, std::size_t places) {
    const bool negative = text.starts_with('-');
    if (negative || text.starts_with('+')) text.remove_prefix(1);
    const std::size_t point = text.find('.');
    const std::string_view whole = text.substr(0, point);
    std::string fraction;
    if (point != std::string_view::npos) {
        fraction = text.substr(point + 1);
        if (!is_number(fraction)) return {0, Flaw::malformed};
    }
    if (!is_number(whole)) return {0, Flaw::malformed};
    while (fraction.size() > places && fraction.back() == '0') fraction.pop_back();
    if (fraction.size() > places) return {0, Flaw::too_precise};
    fraction.append(places - fraction.size(), '0');
    const auto value = whole_number<std::int64_t>(std::string(whole) + fraction);
    if (!value) return {0, Flaw::too_large};
    return {negative ? -*value : *value, Flaw::none};
}

struct Unit {
    std::string_view name;
    std::size_t places;     // the number of decimal places that it may have
    std::int64_t step = 1;  // the microseconds in the last of these places
};

// Longer names come first, because "ms" ends in "s".
constexpr Unit duration_units[] = {{"us", 0},      {"ms", 3},    {"s", 6},
                                   {"min", 6, 60}, {"m", 6, 60}, {"h", 6, 3600}};

constexpr struct SizeUnit {
    std::string_view name;
    std::uint64_t bytes;
} size_units[] = {{"MiB", std::uint64_t{1024} * 1024}, {"KiB", 1024}, {"B", 1}};

constexpr std::uint64_t largest_size = 1024ULL * 1024 * 1024;

}  // namespace

bool is_unit(std::string_view word) {
    return word == "%" || std::ranges::contains(duration_units, word, &Unit::name) ||
           std::ranges::contains(size_units, word, &SizeUnit::name);
}

Quantity<Duration> read_duration(std::string_view word) {
    for (const Unit& unit : duration_units) {
        if (!word.ends_with(unit.name)) continue;
        const Decimal number = read_decimal(number_before(unit.name, word), unit.places);
        const std::int64_t magnitude = number.value < 0 ? -number.value : number.value;
        if (number.flaw == Flaw::malformed) break;
        if (number.flaw == Flaw::too_precise) {
            return {{}, fmt::format("'{}' is too precise; microseconds must be whole", word)};
        }
        if (number.flaw == Flaw::too_large || magnitude > longest_duration.us / unit.step) {
            return {{},
                    fmt::format("'{}' is too long; the longest duration is {}", word,
                                to_text(longest_duration))};
        }
        return {Duration{number.value * unit.step}, ""};
    }
    if (is_number(word))
        return {{},
                fmt::format("'{0}' is not a duration without its unit; write {0}ms or {0}s", word)};
    return {{}, fmt::format("'{}' is not a duration; write 250us, 5ms, or 2s", word)};
}

Quantity<Ratio> read_ratio(std::string_view word) {
    if (word.ends_with('%')) {
        const Decimal number = read_decimal(number_before("%", word), 4);
        if (number.flaw == Flaw::too_precise) {
            return {{}, fmt::format("'{}' is too precise; the smallest step is 0.0001%", word)};
        }
        if (number.flaw == Flaw::too_large || number.value > Ratio::one) {
            return {{}, fmt::format("'{}' is more than 100%", word)};
        }
        if (number.flaw == Flaw::none && number.value < -Ratio::one) {
            return {{}, fmt::format("'{}' is less than -100%", word)};
        }
        if (number.flaw == Flaw::none) return {Ratio{number.value}, ""};
    }
    return {{}, fmt::format("'{}' is not a percentage; write 5% or 0.25%", word)};
}

Quantity<std::uint64_t> read_count(std::string_view word) {
    if (!is_number(word)) return {{}, fmt::format("'{}' is not a whole number", word)};
    if (const auto value = whole_number<std::uint64_t>(word)) return {value, ""};
    return {{}, fmt::format("'{}' is too large", word)};
}

Quantity<std::uint64_t> read_size(std::string_view word) {
    for (const auto& unit : size_units) {
        if (!word.ends_with(unit.name)) continue;
        const std::string_view digits = number_before(unit.name, word);
        if (!is_number(digits)) break;
        const auto count = read_count(digits).value;
        if (!count || *count > largest_size / unit.bytes) {
            return {{}, fmt::format("'{}' is too large; the largest size is 1024MiB", word)};
        }
        return {*count * unit.bytes, ""};
    }
    return {{}, fmt::format("'{}' is not a size; write 512B, 64KiB, or 1MiB", word)};
}

std::string size_to_text(std::uint64_t bytes) {
    for (const auto& unit : size_units) {
        if (bytes >= unit.bytes && bytes % unit.bytes == 0) {
            return fmt::format("{}{}", bytes / unit.bytes, unit.name);
        }
    }
    return "0B";
}

}  // namespace whitewater::scenarios
