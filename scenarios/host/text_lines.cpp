// Splits, escapes, and compares lines of text.
#include "scenarios/host/text_lines.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "sim/base/text.hpp"

namespace whitewater::host {

std::string markup_of(std::string_view text, std::size_t max_bytes) {
    std::string html;
    for (const char c : text) {
        if (html.size() >= max_bytes && starts_character(c)) return html + " […]";
        if (c == '<' || c == '>' || c == '&' || c == '"')
            html += fmt::format("&#{};", static_cast<int>(c));
        else
            html += c;
    }
    return html;
}

std::string take_comment(std::string_view& scenario) {
    std::string words;
    while (scenario.starts_with("# ")) words += take_line(scenario).substr(words.empty() ? 2 : 1);
    return words;
}

std::vector<std::string> without_lines(std::vector<std::string> lines,
                                       const std::vector<std::string>& others) {
    for (const std::string& other : others)
        if (const auto found = std::ranges::find(lines, other); found != lines.end())
            lines.erase(found);
    return lines;
}

}  // namespace whitewater::host
