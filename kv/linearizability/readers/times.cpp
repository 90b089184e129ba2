// Converts times with whole numbers only, so that none is rounded past another.
#include "kv/linearizability/readers/times.hpp"

#include <algorithm>
#include <chrono>
#include <sstream>
#include <string>

#include "kv/linearizability/readers/log_builder.hpp"
#include "kv/linearizability/recorded/datum.hpp"

namespace whitewater::linearizability {

namespace {

using UtcMinute = std::chrono::sys_time<std::chrono::minutes>;

// Reads a minute such as "2026-03-01T10:00" with an offset such as "+01:00", "+0100", "+01", or "".
std::optional<UtcMinute> parse_minute(std::string_view minute, std::string_view zone) {
    std::string text(minute);
    std::ranges::replace(text, '/', '-');
    std::ranges::replace_if(text, [](char c) { return c == ' ' || c == 't'; }, 'T');
    static std::istringstream stream;
    stream.clear();
    stream.str(std::move(text.append(zone.empty() ? "+00" : zone)));
    UtcMinute time;
    std::chrono::minutes offset{};
    // Not %R, with which GCC 16 accepts the minute 60.
    stream >> std::chrono::parse(zone.contains(':') ? "%FT%H:%M%Ez" : "%FT%H:%M%z", time, offset);
    if (!stream || stream.peek() != std::istringstream::traits_type::eof()) return std::nullopt;
    // The parser accepts any offset, even +99:99. RFC 3339 allows up to 23:59.
    const bool has_too_many_minutes = zone.size() > 3 && zone[zone.size() - 2] > '5';
    if (has_too_many_minutes || abs(offset) >= std::chrono::days(1)) return std::nullopt;
    return time;
}

// Does the same, but remembers its latest answer. Streams are slow, and most times in a file have
// the minute of the time before them.
std::optional<UtcMinute> utc_minute(std::string_view minute, std::string_view zone) {
    static struct {
        std::string minute;
        std::string zone;
        std::optional<UtcMinute> time;
    } latest;
    if (minute != latest.minute || zone != latest.zone)
        latest = {std::string(minute), std::string(zone), parse_minute(minute, zone)};
    return latest.time;
}

// Removes seconds such as ":07.25" from the start of `text`, and returns them as microseconds.
// They are optional. The standard parser takes no comma, and only a fixed number of decimals.
std::optional<std::int64_t> take_seconds(std::string_view& text) {
    if (!text.starts_with(':')) return 0;
    const std::optional<unsigned> seconds = whole_number<unsigned>(text.substr(1, 2));
    // A leap second has the number 60.
    if (text.size() < 3 || !seconds || *seconds > 60) return std::nullopt;
    text.remove_prefix(3);
    std::int64_t time = std::int64_t{*seconds} * 1'000'000;
    if (!text.starts_with('.') && !text.starts_with(',')) return time;
    text.remove_prefix(1);
    for (std::int64_t unit = 100'000; !text.empty() && is_digit(text[0]); unit /= 10) {
        time += (text[0] - '0') * unit;
        text.remove_prefix(1);
    }
    return time;
}

// Removes the zone from the start of `text`, and returns its offset, or "" for UTC.
std::string_view take_zone(std::string_view& text) {
    if (text.starts_with(' ')) text.remove_prefix(1);
    if (!text.starts_with('+') && !text.starts_with('-')) {
        if (text.starts_with('Z') || text.starts_with('z')) text.remove_prefix(1);
        return "";
    }
    std::string_view zone = text.substr(0, std::string_view("+01:00").size());
    zone = zone.substr(0, zone.find_first_not_of("0123456789:", 1));
    if (zone.ends_with(':')) zone.remove_suffix(1);  // a log's message may follow after a colon
    text.remove_prefix(zone.size());
    return zone;
}

}  // namespace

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
    constexpr std::size_t up_to_minutes = std::string_view("2026-03-01T10:00").size();
    if (text.size() < up_to_minutes || (text[4] != '-' && text[4] != '/')) return std::nullopt;
    const std::string_view minute = text.substr(0, up_to_minutes);
    if (minute < "1970" || minute >= "2200") return std::nullopt;
    text.remove_prefix(up_to_minutes);
    const std::optional<std::int64_t> microseconds = take_seconds(text);
    const std::optional<UtcMinute> time = utc_minute(minute, take_zone(text));
    if (!time || !microseconds) return std::nullopt;
    return std::chrono::microseconds(time->time_since_epoch()).count() + *microseconds;
}

}  // namespace whitewater::linearizability
