// Formats counts and times, and wraps lines of text.
#include "tools/whitewater/support/text_lines.hpp"

#include <fmt/format.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include <algorithm>

#include "sim/base/utf8.hpp"

namespace whitewater::tools {

std::string counted(std::uint64_t count, const char* what) {
    return fmt::format("{} {}{}", count, what, count == 1 ? "" : "s");
}

std::string wrapped(std::string_view text, std::size_t width, std::size_t indent) {
    std::string result;
    std::size_t room = width;
    while (count_characters(text) > room) {
        std::string line(first_characters(text, room));
        // If the line ends right before a space, no word is split.
        const std::size_t space = text[line.size()] == ' ' ? line.size() : line.rfind(' ');
        const bool has_words = space != std::string::npos &&
                               line.substr(0, space).find_first_not_of(' ') != std::string::npos;
        if (has_words) line.resize(space);
        text.remove_prefix(line.size());
        text.remove_prefix(std::min(text.find_first_not_of(' '), text.size()));
        result += line;
        if (text.empty()) return result;
        result += '\n' + std::string(indent, ' ');
        room = width - indent;
    }
    return result.append(text);
}

std::string wrapped_lines(std::string_view text, std::size_t width, std::size_t more) {
    if (width == 0) return std::string(text);
    std::string result;
    while (!text.empty()) {
        const std::string_view line = text.substr(0, text.find('\n'));
        const std::size_t indent = std::min(line.find_first_not_of(' '), line.size());
        const bool is_command = line.substr(indent).starts_with("whitewater ");
        const bool has_room = indent + more < width;
        result += is_command || !has_room ? std::string(line) : wrapped(line, width, indent + more);
        text.remove_prefix(line.size());
        if (text.empty()) break;
        result += '\n';
        text.remove_prefix(1);
    }
    return result;
}

std::size_t terminal_width(int descriptor) {
    winsize size{};
    const bool is_terminal = isatty(descriptor) != 0 && ioctl(descriptor, TIOCGWINSZ, &size) == 0;
    return is_terminal ? size.ws_col : 0;
}

}  // namespace whitewater::tools
