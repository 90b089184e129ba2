// Quotes, cuts, and formats words.
#include "scenarios/failure/words.hpp"

#include <fmt/format.h>

#include <string_view>

#include "sim/base/printable.hpp"
#include "sim/base/utf8.hpp"

namespace whitewater::scenarios {

namespace {

// Quotes a word with control characters, which only the quotes $'...' of newer shells can express.
std::string escaped_word(const std::string& word) {
    std::string quoted = "$'";
    for (const char c : word) {
        if (c == '\'' || c == '\\') quoted += '\\';
        quoted += printable(std::string_view(&c, 1));
    }
    return quoted + "'";
}

}  // namespace

std::string shell_word(const std::string& word) {
    constexpr std::string_view plain =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-./=%:,+@";
    if (!word.empty() && word.find_first_not_of(plain) == std::string::npos) return word;
    if (printable(word) != word) return escaped_word(word);
    std::string quoted = "'";
    for (const char c : word) quoted += c == '\'' ? std::string("'\\''") : std::string(1, c);
    return quoted + "'";
}

std::string time_with_six_decimals(Time time) {
    return fmt::format("{}.{:06}s", time.us / 1'000'000, time.us % 1'000'000);
}

std::string cut_to(std::string_view text, std::size_t most_bytes) {
    if (text.size() <= most_bytes) return std::string(text);
    return std::string(utf8_prefix(text, most_bytes)) + "...";
}

}  // namespace whitewater::scenarios
