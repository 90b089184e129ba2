// Converts times with whole numbers only, so that none is rounded past another.
#include "kv/linearizability/readers/records/times.hpp"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <string>

#include "kv/linearizability/readers/characters.hpp"

namespace whitewater::linearizability {

std::optional<std::int64_t> millionths_in(std::string_view number) {
    if (!is_json_number(number)) return std::nullopt;
    std::string digits = plain_number(number);
    const std::size_t point = std::min(digits.find('.'), digits.size());
    if (digits.find_first_of("eE") != std::string::npos) return std::nullopt;
    digits.erase(point, 1).resize(point + 6, '0');
    std::int64_t value = 0;
    const auto parsed = std::from_chars(digits.data(), digits.data() + digits.size(), value);
    return parsed.ec == std::errc() ? std::optional(value) : std::nullopt;
}

std::optional<std::int64_t> take_date(std::string_view& text) {
    const auto skip = [&text](std::string_view any) {
        const bool is_there = !text.empty() && any.find(text[0]) != std::string_view::npos;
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
    if (!date.ok() || year < 1970 || year > 2199 || hour > 23 || minute > 59 || second > 60)
        return std::nullopt;
    const std::int64_t days = std::chrono::sys_days(date).time_since_epoch().count();
    std::int64_t time = (((days * 24 + hour) * 60 + minute) * 60 + second) * 1'000'000;
    if (skip(".,"))
        for (std::int64_t unit = 100'000; has_digit(); unit /= 10, text.remove_prefix(1))
            time += (text[0] - '0') * unit;
    skip(" ");
    const std::int64_t minute_of_zone = text.starts_with('-') ? 60'000'000 : -60'000'000;
    if (skip("Zz") || !skip("+-")) return time;
    if (!read(hour, 2)) return std::nullopt;
    skip(":");
    read(minute, 2);
    return time + (hour * 60 + minute) * minute_of_zone;
}

}  // namespace whitewater::linearizability
