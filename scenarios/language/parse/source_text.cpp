// Checks that a file is text, splits it into lines, and points at places in it.
#include <algorithm>
#include <optional>
#include <ranges>

#include "scenarios/language/parse/lexer.hpp"
#include "scenarios/language/scenario.hpp"
#include "sim/base/text.hpp"

namespace whitewater::scenarios {

namespace {

constexpr std::size_t max_size = std::size_t{1024} * 1024;
constexpr std::size_t max_lines = max_size;

// Returns the size of the text without white space. The canonical form aligns columns, which must
// not make a scenario too large.
std::size_t size_of(std::string_view text) {
    constexpr std::string_view white_space = " \t\r\n";
    return static_cast<std::size_t>(
        std::ranges::count_if(text, [&](char c) { return !white_space.contains(c); }));
}

std::size_t line_size(std::string_view text) {
    std::size_t size = 0;
    while (size < text.size() && text[size] != '\n' && text[size] != '\r') ++size;
    return size;
}

// Returns an error if the text is too large even without its white space.
std::optional<Diagnostic> size_error(std::string_view text, const std::string& file) {
    if (text.size() <= max_size) return std::nullopt;
    if (const std::size_t size = size_of(text); size > max_size)
        return about(file, fmt::format("this file has {} bytes without its white space, but a "
                                       "scenario can have at most {}",
                                       size, max_size));
    return std::nullopt;
}

}  // namespace

// The caller may have read only a part of the last character.
Diagnostic oversized_scenario(std::string_view text, const std::string& file) {
    const auto plain = plain_text_in(utf8_prefix(text, max_scenario_bytes), file);
    if (!plain) return plain.errors().front();
    return about(file, "this file is larger than 16 MiB, the limit for a scenario");
}

int columns_of(std::string_view text) {
    return static_cast<int>(count_characters(text));
}

Result<std::vector<std::string>> split_lines(std::string_view text, const std::string& file) {
    // The test of a service records each call as a step, however large its command is.
    const bool has_limits = !text.starts_with("application ") && !text.contains("\napplication ");
    if (has_limits && text.size() > max_scenario_bytes) return oversized_scenario(text, file);
    const Result<std::string_view> plain = plain_text_in(text, file);
    if (!plain) return plain.errors();
    if (const auto error = has_limits ? size_error(text, file) : std::nullopt) return *error;
    text = *plain;
    if (trimmed(text).empty())
        return about(file, "this file is empty; a scenario needs at least one step");
    std::vector<std::string> lines;
    while (!text.empty()) {
        if (lines.size() == max_lines)
            return about(file, fmt::format("a scenario can have at most {} lines", max_lines));
        const std::size_t size = line_size(text);
        lines.emplace_back(text.substr(0, size));
        text.remove_prefix(size);
        // A file that was converted to Windows twice has "\r\r\n".
        const std::size_t end = text.starts_with("\r\r\n") ? 3 : text.starts_with("\r\n") ? 2 : 1;
        text.remove_prefix(std::min(end, text.size()));
    }
    return lines;
}

// Points at a place in a scenario's source text.

namespace {

constexpr int max_shown_line = 400;  // characters

}  // namespace

Place place_of(const Scenario& scenario, const Spot& spot) {
    return {.file = scenario.source.file,
            .line = spot.line,
            .column = spot.column,
            .length = spot.length};
}

Spot spot_of(const Scenario& scenario, Setting setting) {
    for (const SetupLine& line : std::views::reverse(scenario.source.setup))
        if (line.settings.contains(setting)) return line.at;
    return {};
}

Diagnostic diagnostic_at(const Scenario& scenario, const Spot& spot, std::string message) {
    const std::vector<std::string>& lines = scenario.source.lines;
    Diagnostic diagnostic{place_of(scenario, spot), std::move(message), ""};
    const bool is_known = spot.line >= 1 && static_cast<std::size_t>(spot.line) <= lines.size();
    if (!is_known) return diagnostic;
    const std::string& line = lines[static_cast<std::size_t>(spot.line) - 1];
    if (columns_of(line) <= max_shown_line) diagnostic.source_line = line;
    return diagnostic;
}

}  // namespace whitewater::scenarios
