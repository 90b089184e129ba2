// Quotes the words of a command for a shell.
#include "tools/whitewater/support/words.hpp"

#include <string_view>

#include "sim/base/printable.hpp"

namespace whitewater::tools {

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

}  // namespace whitewater::tools
