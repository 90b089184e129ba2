// Quotes, cuts, and formats words.
#include "sim/base/words.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <string_view>

#include "sim/base/text.hpp"

namespace whitewater {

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
    return printable(word) == word ? single_quoted(word) : escaped_word(word);
}

std::string single_quoted(std::string_view text) {
    return "'" + replace_all(text, "'", "'\\''") + "'";
}

std::string time_with_six_decimals(Time time) {
    return fmt::format("{}.{:06}s", time.us / 1'000'000, time.us % 1'000'000);
}

std::string cut_to(std::string_view text, std::size_t most_bytes) {
    if (text.size() <= most_bytes) return std::string(text);
    return std::string(utf8_prefix(text, most_bytes)) + "...";
}

std::string capitalized(std::string text) {
    if (text.size() > 1 && std::isdigit(static_cast<unsigned char>(text[1])) == 0)
        text[0] = static_cast<char>(std::toupper(static_cast<unsigned char>(text[0])));
    return text;
}

// Wraps the text at spaces into lines of at most `width` characters. All but the first begin with
// `indent` spaces, or fewer if a word wouldn't fit otherwise. A word that is longer than a line
// stays whole, because it may be a path.
std::string wrapped(std::string_view text, std::size_t width, std::size_t indent) {
    if (count_characters(text) <= width) return std::string(text);
    std::string result;
    std::size_t used = 0;
    // `gap` counts the spaces before the next word, and `used` the characters on the last line.
    for (std::size_t gap = 0; (gap = text.find_first_not_of(' ')) != std::string_view::npos;) {
        const std::string_view word = text.substr(gap, text.find(' ', gap) - gap);
        const std::size_t size = count_characters(word);
        text.remove_prefix(gap + word.size());
        if (used > 0 && used + gap + size > width) {
            result += '\n';
            used = 0;
            gap = indent;
        }
        // Indent a word less if that makes it fit on its line.
        if (used == 0 && size <= width) gap = std::min(gap, width - size);
        result.append(gap, ' ').append(word);
        used += gap + size;
    }
    return result;
}

std::string without_first_comment(std::string_view scenario) {
    while (scenario.starts_with('#') || scenario.starts_with('\n')) take_line(scenario);
    return std::string(scenario);
}

}  // namespace whitewater
