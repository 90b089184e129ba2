// Escapes text for Markdown.
#include "scenarios/report/markdown/markdown.hpp"

#include <fmt/format.h>

#include <cctype>

#include "sim/base/text.hpp"
#include "sim/base/words.hpp"

namespace whitewater::scenarios {

// Returns the text on one line, with a backslash before each character that could be markup. An
// underscore within a word is none. A zero-width space after "@" and "#" keeps GitHub from
// mentioning a user or linking an issue.
std::string markdown_escaped(std::string_view text) {
    constexpr std::size_t longest_prose = 1'200;
    const std::string plain = printable(text);
    const auto is_letter = [&plain](std::size_t i) {
        return i < plain.size() && std::isalnum(static_cast<unsigned char>(plain[i])) != 0;
    };
    std::string result;
    for (std::size_t i = 0; i < plain.size(); ++i) {
        const char c = plain[i];
        // For the first character, `i - 1` wraps around, and is_letter() returns false.
        const bool is_in_word = c == '_' && is_letter(i - 1) && is_letter(i + 1);
        if (!is_in_word && std::string_view("\\`*_[]<>#|&~$").contains(c)) result += '\\';
        result += c;
        if ((c == '@' || c == '#') && is_letter(i + 1)) result += "&#8203;";
    }
    return cut_to(result, longest_prose);
}

// Indents each line that begins with a backtick, so that it can't close the block.
std::string fenced(std::string_view language, std::string_view text, std::size_t most_bytes) {
    std::string lines;
    for (const char c : printable_lines(text)) {
        if (c == '`') {
            const bool begins_line = lines.find_last_not_of(' ') == lines.rfind('\n');
            if (begins_line) lines += "    ";
        }
        lines += c;
    }
    lines = cut_to(lines, most_bytes);
    return fmt::format("```{}\n{}{}```\n", language, lines, lines.ends_with('\n') ? "" : "\n");
}

}  // namespace whitewater::scenarios
