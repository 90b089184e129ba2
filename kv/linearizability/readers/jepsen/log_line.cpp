// Skips what loggers and terminals put before an operation.
#include "kv/linearizability/readers/jepsen/log_line.hpp"

#include <algorithm>
#include <array>

#include "kv/linearizability/readers/characters.hpp"
#include "kv/linearizability/readers/formats.hpp"

namespace whitewater::linearizability {
namespace {

constexpr std::size_t not_in_line = std::string_view::npos;

// Skips ": ", " - ", colors, and the time in brackets that some forks of Jepsen add.
std::size_t start_of_message(std::string_view line, std::size_t at) {
    while (at < line.size()) {
        const char c = line[at];
        const bool is_alone =
            at + 1 == line.size() || !(is_digit(line[at + 1]) || line[at + 1] > '@');
        if (c == '\x1B' || c == '[')
            at = std::min(line.find(c == '[' ? ']' : 'm', at), line.size() - 1);
        else if (!is_space(c) && !((c == ':' || c == '-') && is_alone))
            break;
        ++at;
    }
    return at;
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
    for (std::size_t at = line.find("\t:"); at != not_in_line; at = line.find("\t:", at + 1))
        for (const std::string_view type : types)
            if (at > 0 && line.substr(at).starts_with(type))
                return line.find_last_of(" \t", at - 1) + 1;
    return std::nullopt;
}

}  // namespace

bool is_history_txt(std::string_view line) {
    constexpr std::string_view nemesis = ":nemesis";
    std::size_t at = is_same_word(line.substr(0, nemesis.size()), nemesis) ? nemesis.size() : 0;
    while (at < line.size() && is_digit(line[at])) ++at;
    if (at == 0) return false;
    while (at < line.size() && is_space(line[at])) ++at;
    const std::string rest = in_lower_case(line.substr(at, nemesis.size()));
    return rest.starts_with(":invoke") || rest.starts_with(":ok") || rest.starts_with(":fail") ||
           rest.starts_with(":info");
}

std::optional<std::size_t> start_of_operation(std::string_view written) {
    const std::string lower = in_lower_case(written);
    const std::string_view line = lower;
    const std::size_t indent = std::min(line.find_first_not_of(" \t"), line.size());
    if (is_history_txt(line.substr(indent))) return indent;
    for (const std::string_view logger : {"jepsen.util", "jepsen.print"}) {
        const std::size_t at = line.find(logger);
        if (at == not_in_line) continue;
        const std::size_t message = start_of_message(line, at + logger.size());
        if (begins_like_operation(line.substr(message))) return message;
    }
    const std::size_t dash = line.find(" - ");
    if (dash != not_in_line && is_history_txt(line.substr(dash + 3))) return dash + 3;
    return start_by_tabs(line);
}

bool has_logged_call(std::string_view written) {
    const std::string text = in_lower_case(written);
    for (std::size_t at = text.find(":invoke"); at != not_in_line;) {
        const std::size_t start = text.rfind('\n', at) + 1;
        const std::size_t end = std::min(text.find('\n', at), text.size());
        if (start_of_operation(text.substr(start, end - start))) return true;
        at = text.find(":invoke", end);
    }
    return false;
}

}  // namespace whitewater::linearizability
