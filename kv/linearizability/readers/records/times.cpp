// Converts times with whole numbers only, so that none is rounded past another.
#include "kv/linearizability/readers/records/times.hpp"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <string>

#include "kv/linearizability/readers/characters.hpp"
#include "kv/linearizability/readers/log_builder.hpp"

namespace whitewater::linearizability {

std::optional<ExactTime> exact_time(const Datum& datum) {
    if (const auto number = time_in(datum)) return ExactTime{*number, ""};
    const std::optional<std::int64_t> date = date_in(datum.text);
    const std::string text = date ? std::string(datum.text) : plain_number(datum.text);
    const std::size_t point = std::min(text.find_first_of(".,"), text.size());
    std::string rest = text.substr(point, text.find_first_not_of("0123456789", point + 1) - point);
    rest.erase(0, date ? 7 : 1);
    rest.erase(rest.find_last_not_of('0') + 1);
    if (date) return ExactTime{*date, rest};
    std::int64_t whole = 0;
    if (!is_json_number(text) || text.find_first_of("eE") != std::string::npos ||
        std::from_chars(text.data(), text.data() + point, whole).ec != std::errc() ||
        whole == INT64_MIN)
        return std::nullopt;
    if (!text.starts_with('-') || rest.empty()) return ExactTime{whole, rest};
    // Make the fraction of a negative time positive: -1.25 becomes -2 + 0.75.
    for (char& digit : rest) digit = static_cast<char>('0' + '9' - digit);
    ++rest.back();
    return ExactTime{whole - 1, rest};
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
