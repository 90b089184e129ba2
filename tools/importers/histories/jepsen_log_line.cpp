// Skips what loggers and terminals put before an operation.
#include "tools/importers/histories/jepsen_log_line.hpp"

#include <algorithm>
#include <array>

#include "kv/linearizability/recorded/characters.hpp"
#include "tools/importers/histories/formats.hpp"

namespace whitewater::linearizability {
namespace {

constexpr std::size_t not_in_line = std::string_view::npos;

// Skips ": ", " - ", colors, and the time in brackets that some forks of Jepsen add.
std::size_t start_of_message(std::string_view line, std::size_t position) {
    constexpr char escape = '\x1B';  // begins a color, which ends with an m
    while (position < line.size()) {
        const char c = line[position];
        // In ":nemesis" and "-1", the first character belongs to the process.
        const std::size_t next = position + 1;
        const bool begins_word = next < line.size() && (is_digit(line[next]) || line[next] >= 'A');
        const bool is_separator = is_space(c) || ((c == ':' || c == '-') && !begins_word);
        if (c == escape || c == '[') {
            const char closing = c == '[' ? ']' : 'm';
            // Without the closing character, skip the rest of the line.
            position = std::min(line.find(closing, position), line.size() - 1);
        } else if (!is_separator) {
            break;
        }
        ++position;
    }
    return position;
}

// Returns true if a process and a keyword come first. They may still be malformed.
bool begins_like_operation(std::string_view message) {
    const std::size_t second = message.find_first_not_of(" \t", message.find_first_of(" \t"));
    return second != not_in_line && message[second] == ':' &&
           (message[0] == ':' || looks_like_a_number(message));
}

// Returns the start of the word before a type such as "\t:ok\t", or nullopt. Jepsen puts tabs
// around the type of an operation, which other log lines hardly do.
std::optional<std::size_t> start_by_tabs(std::string_view line) {
    constexpr std::array<std::string_view, 4> types = {"\t:invoke\t", "\t:ok\t", "\t:fail\t",
                                                       "\t:info\t"};
    for (std::size_t tab = line.find("\t:"); tab != not_in_line; tab = line.find("\t:", tab + 1))
        for (const std::string_view type : types)
            if (tab > 0 && line.substr(tab).starts_with(type))
                return line.find_last_of(" \t", tab - 1) + 1;
    return std::nullopt;
}

}  // namespace

// Returns true if the line begins with a process and the type of an event, as in "0 :invoke".
bool is_history_txt(std::string_view line) {
    constexpr std::string_view nemesis = ":nemesis";
    std::size_t position =
        is_same_word(line.substr(0, nemesis.size()), nemesis) ? nemesis.size() : 0;
    while (position < line.size() && is_digit(line[position])) ++position;
    if (position == 0) return false;
    while (position < line.size() && is_space(line[position])) ++position;
    const std::string rest = in_lower_case(line.substr(position, nemesis.size()));
    return rest.starts_with(":invoke") || rest.starts_with(":ok") || rest.starts_with(":fail") ||
           rest.starts_with(":info");
}

// Tries each layout in which Jepsen logs an operation: without a prefix, after the name of one of
// its loggers, after any prefix that ends with " - ", and with tabs around the type.
std::optional<std::size_t> start_of_operation(std::string_view written) {
    const std::string lower = in_lower_case(written);
    const std::string_view line = lower;
    const std::size_t indent = std::min(line.find_first_not_of(" \t"), line.size());
    if (is_history_txt(line.substr(indent))) return indent;
    for (const std::string_view logger : {"jepsen.util", "jepsen.print"}) {
        const std::size_t logger_start = line.find(logger);
        if (logger_start == not_in_line) continue;
        const std::size_t message = start_of_message(line, logger_start + logger.size());
        if (begins_like_operation(line.substr(message))) return message;
    }
    const std::size_t dash = line.find(" - ");
    if (dash != not_in_line && is_history_txt(line.substr(dash + 3))) return dash + 3;
    return start_by_tabs(line);
}

bool has_logged_call(std::string_view written) {
    const std::string text = in_lower_case(written);
    for (std::size_t keyword = text.find(":invoke"); keyword != not_in_line;) {
        const std::size_t start = text.rfind('\n', keyword) + 1;
        const std::size_t end = std::min(text.find('\n', keyword), text.size());
        if (start_of_operation(text.substr(start, end - start))) return true;
        keyword = text.find(":invoke", end);
    }
    return false;
}

}  // namespace whitewater::linearizability
