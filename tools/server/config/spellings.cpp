// The units, words, and prefixes that settings and options may have.
#include "tools/server/config/spellings.hpp"

#include <fmt/format.h>
#include <pwd.h>
#include <unistd.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <string>
#include <string_view>

#include "scenarios/language/quantity.hpp"
#include "sim/base/text.hpp"
#include "sim/base/time.hpp"
#include "tools/server/net/address.hpp"

namespace whitewater::server {

namespace {

struct Amount {
    std::string number;
    std::string unit;
};

Amount split(std::string_view text) {
    text = trimmed(text);
    const std::size_t end = std::min(text.find_first_not_of("0123456789."), text.size());
    return {std::string(text.substr(0, end)), std::string(trimmed(text.substr(end)))};
}

// Returns the bytes in a lowercase unit such as "kb" or "mi", or 0 if there is no such unit.
std::uint64_t bytes_in(std::string_view unit) {
    if (unit.ends_with('b')) unit.remove_suffix(1);
    if (unit.empty()) return 1;
    const std::size_t rank = std::string_view("kmgt").find(unit.front());
    if (rank == std::string_view::npos || (unit.size() > 1 && unit.substr(1) != "i")) return 0;
    std::uint64_t bytes = 1;
    for (std::size_t i = 0; i <= rank; ++i) bytes *= unit.size() > 1 ? 1'024U : 1'000U;
    return bytes;
}

}  // namespace

scenarios::Quantity<std::uint64_t> read_bytes(std::string_view text) {
    const auto [number, name] = split(text);
    const std::uint64_t unit = bytes_in(in_lower_case(name));
    const std::size_t point = number.find('.');
    const std::string digits = point == std::string::npos ? "0" : number.substr(point + 1);
    const auto whole = scenarios::read_count(number.substr(0, point)).value;
    const auto millionths = scenarios::read_count((digits + "00000").substr(0, 6)).value;
    if (unit == 0 || !whole || !millionths || !scenarios::read_count(digits).value)
        return {{}, fmt::format("'{}' is not a size; write 512B, 64KiB, 100MB, or 1GiB", text)};
    if (*whole >= UINT64_MAX / unit) return {{}, fmt::format("'{}' is too large", text)};
    return {*whole * unit + *millionths * unit / 1'000'000, ""};
}

scenarios::Quantity<Duration> read_time(std::string_view text) {
    const auto [number, unit] = split(text);
    if (unit == "us" || unit == "ms" || unit == "s") return scenarios::read_duration(number + unit);
    // The language of scenarios has no minutes, so read the number as seconds, and multiply.
    constexpr int seconds_per_minute = 60;
    const auto as_seconds = scenarios::read_duration(number + "s").value;
    const bool is_minutes = unit == "m" || unit == "min";
    if (!is_minutes || !as_seconds ||
        *as_seconds * seconds_per_minute > scenarios::longest_duration)
        return scenarios::read_duration(text);
    return {*as_seconds * seconds_per_minute, ""};
}

scenarios::Quantity<std::uint64_t> read_number(std::string_view text) {
    std::string digits(text);
    std::erase(digits, '_');
    return scenarios::read_count(digits);
}

bool is_on(std::string_view text) {
    const std::string word = in_lower_case(text);
    return word == "on" || word == "true" || word == "yes";
}

bool is_off(std::string_view text) {
    const std::string word = in_lower_case(text);
    return word == "off" || word == "false" || word == "no" || word == "none" || word == "0";
}

Endpoint read_url(std::string_view text) {
    text = trimmed(text);
    const std::string lower = in_lower_case(text);
    Scheme scheme = Scheme::none;
    if (lower.starts_with("http://")) scheme = Scheme::http;
    if (lower.starts_with("https://")) scheme = Scheme::https;
    if (scheme != Scheme::none) text.remove_prefix(text.find("//") + 2);
    if (text.ends_with('/')) text.remove_suffix(1);
    return {scheme, parse_address(text)};
}

std::string with_home(const std::string& path) {
    if (!path.starts_with('~')) return path;
    const std::size_t end = std::min(path.find('/'), path.size());
    const std::string user = path.substr(1, end - 1);
    const char* const home = std::getenv("HOME");
    if (user.empty() && home != nullptr && *home != '\0') return home + path.substr(end);
    const passwd* const account = user.empty() ? getpwuid(getuid()) : getpwnam(user.c_str());
    return account == nullptr ? path : account->pw_dir + path.substr(end);
}

}  // namespace whitewater::server
