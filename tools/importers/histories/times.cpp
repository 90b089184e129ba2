// Converts times with whole numbers only, so that none is rounded past another.
#include "tools/importers/histories/times.hpp"

#include <algorithm>
#include <chrono>
#include <string>

#include "kv/linearizability/recorded/datum.hpp"
#include "tools/importers/histories/log_builder.hpp"

namespace whitewater::linearizability {

// Splits a time into a whole number and the digits of its fraction, so that times of any precision
// can be compared without rounding. For a date, the whole number counts microseconds.
std::optional<ExactTime> exact_time(const Datum& datum) {
    if (const auto number = time_in(datum)) return ExactTime{*number, ""};
    const std::optional<std::int64_t> date = date_in(datum.text);
    const std::string text = date ? std::string(datum.text) : plain_number(datum.text);
    const std::size_t point = std::min(text.find_first_of(".,"), text.size());
    std::string fraction =
        text.substr(point, text.find_first_not_of("0123456789", point + 1) - point);
    // Remove the point and, in a date, the six digits that `date` already includes.
    constexpr std::size_t digits_of_microseconds = 6;
    fraction.erase(0, date ? 1 + digits_of_microseconds : 1);
    // Without trailing zeros, two fractions compare as strings just as they do as numbers.
    fraction.erase(fraction.find_last_not_of('0') + 1);
    if (date) return ExactTime{*date, fraction};
    const std::int64_t whole =
        whole_number<std::int64_t>(text.substr(0, point)).value_or(INT64_MIN);
    // INT64_MIN itself is refused, too, because `whole - 1` below would overflow.
    if (!is_json_number(text) || has_any(text, {"e", "E"}) || whole == INT64_MIN)
        return std::nullopt;
    if (!text.starts_with('-') || fraction.empty()) return ExactTime{whole, fraction};
    // Make the fraction of a negative time positive: -1.25 becomes -2 + 0.75.
    for (char& digit : fraction) digit = static_cast<char>('0' + '9' - digit);
    // The last digit wasn't 0, so it is now at most 8, and adding 1 can't carry.
    ++fraction.back();
    return ExactTime{whole - 1, fraction};
}

// Reads a date with a time of day, an optional fraction, and an optional zone from the start of
// `text`, and returns the microseconds since 1970 in UTC. Returns nullopt if there is no such date.
std::optional<std::int64_t> take_date(std::string_view& text) {
    const auto skip = [&text](std::string_view characters) {
        const bool is_there = !text.empty() && characters.find(text[0]) != std::string_view::npos;
        text.remove_prefix(is_there ? 1 : 0);
        return is_there;
    };
    const auto has_digit = [&text] { return !text.empty() && is_digit(text[0]); };
    const auto read = [&](unsigned& number, int digits) {
        for (number = 0; digits > 0 && has_digit(); --digits, text.remove_prefix(1))
            number = number * 10 + static_cast<unsigned>(text[0] - '0');
        return digits == 0;
    };
    unsigned year = 0, month = 0, day = 0, hour = 0, minute = 0, second = 0;
    if (!(read(year, 4) && skip("-/") && read(month, 2) && skip("-/") && read(day, 2) &&
          skip("Tt ") && read(hour, 2) && skip(":") && read(minute, 2) && skip(":") &&
          read(second, 2)))
        return std::nullopt;
    const auto date = std::chrono::year(static_cast<int>(year)) / std::chrono::month(month) /
                      std::chrono::day(day);
    // A leap second has the number 60.
    if (!date.ok() || year < 1970 || year > 2199 || hour > 23 || minute > 59 || second > 60)
        return std::nullopt;
    const std::int64_t days = std::chrono::sys_days(date).time_since_epoch().count();
    std::int64_t time = (((days * 24 + hour) * 60 + minute) * 60 + second) * 1'000'000;
    if (skip(".,"))
        for (std::int64_t unit = 100'000; has_digit(); unit /= 10, text.remove_prefix(1))
            time += (text[0] - '0') * unit;
    skip(" ");
    // A zone such as +01:00 is ahead of UTC, so its offset is subtracted.
    const std::int64_t minute_of_zone = text.starts_with('-') ? 60'000'000 : -60'000'000;
    if (skip("Zz") || !skip("+-")) return time;
    if (!read(hour, 2)) return std::nullopt;
    skip(":");
    // The minutes are optional: after "+01", read() sets them to 0.
    read(minute, 2);
    return time + (hour * 60 + minute) * minute_of_zone;
}

}  // namespace whitewater::linearizability
