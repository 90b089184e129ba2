// Wraps prose at spaces, and commands so that they can still be pasted.
#include "tools/whitewater/support/output/wrap.hpp"

#include <fmt/format.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include <algorithm>
#include <vector>

#include "scenarios/host/text_lines.hpp"
#include "sim/base/text.hpp"

namespace whitewater::tools {

namespace {

// Returns the size of the first word of a command, as a shell reads it.
std::size_t size_of_shell_word(std::string_view command) {
    char quote = 0;  // the open quote: ', ", or $ for $'
    std::size_t size = 0;
    for (; size < command.size() && (quote != 0 || command[size] != ' '); ++size) {
        const char c = command[size];
        const char closing_quote = quote == '$' ? '\'' : quote;
        if (c == '\\' && quote != '\'') {
            ++size;  // skips the escaped character
        } else if (quote == 0 && (c == '\'' || c == '"')) {
            const bool follows_dollar = size > 0 && command[size - 1] == '$';
            quote = c == '\'' && follows_dollar ? '$' : c;
        } else if (c == closing_quote) {
            quote = 0;
        }
    }
    // A backslash at the very end has moved `size` past the text.
    return std::min(size, command.size());
}

// Splits a command where its line may end. An option stays with its value if both fit in `room`.
std::vector<std::string> parts_of_command(std::string_view command, std::size_t room) {
    std::vector<std::string> parts;
    for (bool follows_option = false; !command.empty();) {
        // A comment is one part up to the end, because a backslash can't continue it.
        const bool is_comment = command.starts_with('#');
        const std::string word(
            command.substr(0, is_comment ? std::string_view::npos : size_of_shell_word(command)));
        command.remove_prefix(word.size());
        command.remove_prefix(std::min(command.find_first_not_of(' '), command.size()));
        if (follows_option && !is_comment && !word.starts_with('-') &&
            parts.back().size() + 1 + count_characters(word) <= room)
            parts.back() += ' ' + word;
        else
            parts.push_back(word);
        follows_option = word.starts_with('-');
    }
    return parts;
}

// Wraps a command with backslashes, so that it can still be pasted into a shell. The line begins
// with `indent` spaces. A long word stays whole, and is indented less if it then fits. A comment
// gets its own line without a backslash.
std::string wrapped_command(std::string_view line, std::size_t width, std::size_t indent) {
    constexpr std::size_t extra_indent = 2;  // of each further line
    constexpr std::size_t continuation = 2;  // the space and the backslash that end a line
    const std::size_t margins = indent + extra_indent + continuation;
    if (count_characters(line) <= width || width < margins) return std::string(line);
    std::string result(indent, ' ');
    std::size_t column = 0;
    for (const std::string& part : parts_of_command(line.substr(indent), width - margins)) {
        const std::size_t size = count_characters(part);
        const std::size_t needed = size + continuation;
        // `column` is 0 only before the first part, whose indentation is already in `result`.
        if (column == 0) {
            column = indent;
        } else if (column + 1 + needed <= width) {
            result += ' ';
            ++column;
        } else {
            const std::size_t largest_indent = needed <= width ? width - needed : width;
            column = std::min(indent + extra_indent, largest_indent);
            result += (part.starts_with('#') ? "\n" : " \\\n") + std::string(column, ' ');
        }
        result += part;
        column += size;
    }
    return result;
}

bool starts_with_carets(std::string_view text) {
    const std::string_view line = take_line(text);
    return line.ends_with('^') && line.find_first_not_of(" \t^") == std::string_view::npos;
}

}  // namespace

std::size_t terminal_width(int descriptor) {
    constexpr std::size_t usual_width = 80;
    winsize size{};
    if (isatty(descriptor) == 0) return 0;
    const bool is_known = ioctl(descriptor, TIOCGWINSZ, &size) == 0 && size.ws_col > 0;
    return is_known ? size.ws_col : usual_width;
}

std::string wrapped_lines(std::string_view text, std::size_t width, std::size_t extra_indent,
                          std::string (*decorate)(std::string_view)) {
    if (width == 0 && decorate == nullptr) return std::string(text);
    std::string result;
    for (std::string_view rest = text; !rest.empty();) {
        const std::string_view line = take_line(rest);
        const std::size_t indent = std::min(line.find_first_not_of(' '), line.size());
        const bool is_command = indent > 0 && line.substr(indent).starts_with("whitewater ");
        // A line also stays whole if its indentation leaves no room, as with a `width` of 0.
        const bool stays_whole = indent + extra_indent >= width || starts_with_carets(rest);
        std::string lines;
        if (stays_whole)
            lines = line;
        else if (is_command)
            lines = wrapped_command(line, width, indent);
        else
            lines = wrapped(line, width, indent + extra_indent);
        result += decorate == nullptr ? lines : decorate(lines);
        if (!rest.empty() || text.ends_with('\n')) result += '\n';
    }
    return result;
}

std::string with_wrapped_comment(std::string_view scenario, std::size_t width) {
    if (width <= 2) return std::string(scenario);
    std::string result;
    if (scenario.starts_with("# found with: "))  // programs read this line
        result = fmt::format("{}\n", take_line(scenario));
    const std::string lines = wrapped(host::take_comment(scenario), width - 2, 0);
    for (std::string_view rest = lines; !rest.empty();)
        result += fmt::format("# {}\n", take_line(rest));
    return result.append(scenario);
}

}  // namespace whitewater::tools
