// Formats counts and times, and wraps lines of text.
#include "tools/whitewater/support/text_lines.hpp"

#include <fmt/format.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include <algorithm>
#include <vector>

#include "sim/base/utf8.hpp"

namespace whitewater::tools {

namespace {

// Returns the size of the first word of a command, as a shell reads it.
std::size_t size_of_shell_word(std::string_view command) {
    char quote = 0;  // the open quote: ', ", or $ for $'
    std::size_t at = 0;
    for (; at < command.size() && (quote != 0 || command[at] != ' '); ++at) {
        const char c = command[at];
        if (c == '\\' && quote != '\'')
            ++at;
        else if (quote == 0 && (c == '\'' || c == '"'))
            quote = c == '\'' && at > 0 && command[at - 1] == '$' ? '$' : c;
        else if (c == (quote == '$' ? '\'' : quote))
            quote = 0;
    }
    return std::min(at, command.size());
}

// Splits a command where its line may end. An option stays with its value if both fit in `room`.
std::vector<std::string> parts_of_command(std::string_view command, std::size_t room) {
    std::vector<std::string> parts;
    for (bool follows_option = false; !command.empty();) {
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

std::string wrapped_command(std::string_view line, std::size_t width, std::size_t indent) {
    if (count_characters(line) <= width || width < indent + 4) return std::string(line);
    std::string result(indent, ' ');
    std::size_t used = 0;
    for (const std::string& part : parts_of_command(line.substr(indent), width - indent - 4)) {
        const std::size_t size = count_characters(part);
        if (used == 0) {
            used = indent;
        } else if (used + 1 + size + 2 <= width) {
            result += ' ';
            ++used;
        } else {
            used = std::min(indent + 2, size + 2 <= width ? width - size - 2 : width);
            result += (part.starts_with('#') ? "\n" : " \\\n") + std::string(used, ' ');
        }
        result += part;
        used += size;
    }
    return result;
}

bool starts_with_carets(std::string_view text) {
    const std::string_view line = take_line(text);
    return line.ends_with('^') && line.find_first_not_of(" \t^") == std::string_view::npos;
}

}  // namespace

std::string_view take_line(std::string_view& text) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    return line;
}

Words split_at_each(std::string_view text, char separator) {
    Words pieces;
    while (!text.empty()) {
        pieces.emplace_back(text.substr(0, text.find(separator)));
        text.remove_prefix(std::min(pieces.back().size() + 1, text.size()));
    }
    return pieces;
}

std::string counted(std::uint64_t count, const char* what) {
    return fmt::format("{} {}{}", count, what, count == 1 ? "" : "s");
}

std::string wrapped_lines(std::string_view text, std::size_t width, std::size_t more,
                          std::string (*decorate)(std::string_view)) {
    if (width == 0 && decorate == nullptr) return std::string(text);
    std::string result;
    for (std::string_view rest = text; !rest.empty();) {
        const std::string_view line = take_line(rest);
        const std::size_t indent = std::min(line.find_first_not_of(' '), line.size());
        const bool is_command = indent > 0 && line.substr(indent).starts_with("whitewater ");
        const bool stays = indent + more >= width || starts_with_carets(rest);
        const std::string lines = stays        ? std::string(line)
                                  : is_command ? wrapped_command(line, width, indent)
                                               : wrapped(line, width, indent + more);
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
    std::string words;
    while (scenario.starts_with("# ")) words += take_line(scenario).substr(words.empty() ? 2 : 1);
    const std::string lines = wrapped(words, width - 2, 0);
    for (std::string_view rest = lines; !rest.empty();)
        result += fmt::format("# {}\n", take_line(rest));
    return result.append(scenario);
}

Words without_lines(Words all, const Words& others) {
    for (const std::string& each : others)
        if (const auto found = std::find(all.begin(), all.end(), each); found != all.end())
            all.erase(found);
    return all;
}

std::size_t terminal_width(int descriptor) {
    winsize size{};
    if (isatty(descriptor) == 0) return 0;
    return ioctl(descriptor, TIOCGWINSZ, &size) == 0 && size.ws_col > 0 ? size.ws_col : 80;
}

}  // namespace whitewater::tools
