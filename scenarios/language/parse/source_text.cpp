// Checks that a file is text, splits it into lines, and points at places in it.
#include <algorithm>
#include <optional>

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
    return static_cast<std::size_t>(std::count_if(text.begin(), text.end(), [&](char c) {
        return white_space.find(c) == std::string_view::npos;
    }));
}

Diagnostic file_error(const std::string& file, int line, std::string message) {
    return {{file, line}, std::move(message), ""};
}

int line_of(std::string_view text, std::size_t offset) {
    const auto newlines = std::count(text.begin(), text.begin() + static_cast<long>(offset), '\n');
    return 1 + static_cast<int>(newlines);
}

// Returns the offset of the first byte that is not valid UTF-8, or the size of the text.
std::size_t first_malformed(std::string_view text) {
    std::size_t at = 0;
    while (at < text.size()) {
        const std::size_t length = character_size(text.substr(at));
        if (length == 0) break;
        at += length;
    }
    return at;
}

// Returns "UTF-16" or "UTF-32" if the text begins with their byte order mark, or with two ASCII
// characters in them. Otherwise returns "".
std::string_view wide_encoding_of(std::string_view text) {
    std::string start;  // '0' for a zero, 'a' for ASCII text, 'm' for a byte of a mark
    for (const char c : text.substr(0, 4)) {
        const bool is_text = (c >= ' ' && c <= '~') || c == '\t' || c == '\r' || c == '\n';
        start += c == '\0' ? '0' : is_text ? 'a' : c == '\xFE' || c == '\xFF' ? 'm' : '?';
    }
    if (start == "mm00" || start == "00mm" || start == "a000" || start == "000a") return "UTF-32";
    const bool has_mark = text.starts_with("\xFF\xFE") || text.starts_with("\xFE\xFF");
    return has_mark || start == "a0a0" || start == "0a0a" ? "UTF-16" : "";
}

// Returns why the bytes can't be a scenario at all, or nullopt.
std::optional<Diagnostic> wrong_kind_or_size(std::string_view text, const std::string& file) {
    if (const std::string_view encoding = wide_encoding_of(text); !encoding.empty())
        return file_error(file, 0, fmt::format("this file is {}; save it as UTF-8", encoding));
    if (text.starts_with("\x1F\x8B"))
        return file_error(file, 0, "this file is compressed with gzip; unpack it first");
    if (const auto nul = text.find('\0'); nul != std::string_view::npos)
        return file_error(file, line_of(text, nul), "this is a binary file, not a scenario");
    if (text.size() > max_scenario_bytes)
        return file_error(file, 0, "this file is larger than 16 MiB, the limit for a scenario");
    if (const std::size_t size = size_of(text); size > max_size)
        return file_error(file, 0,
                          fmt::format("this file has {} bytes without its white space, but a "
                                      "scenario can have at most {}",
                                      size, max_size));
    return std::nullopt;
}

}  // namespace

int columns_of(std::string_view text) {
    return static_cast<int>(count_characters(text));
}

Result<std::vector<std::string>> split_lines(std::string_view text, const std::string& file) {
    if (const auto error = wrong_kind_or_size(text, file)) return *error;
    if (text.starts_with("\xEF\xBB\xBF")) text.remove_prefix(3);
    if (text.find_first_not_of(" \t\r\n") == std::string_view::npos) {
        return file_error(file, 0, "this file is empty; a scenario needs at least one step");
    }
    if (const auto bad = first_malformed(text); bad != text.size()) {
        return file_error(
            file, line_of(text, bad),
            fmt::format("this file is not UTF-8 text: byte {} is 0x{:02X}; save it as UTF-8",
                        bad + 1, static_cast<unsigned char>(text[bad])));
    }
    std::vector<std::string> lines;
    while (!text.empty()) {
        if (lines.size() == max_lines)
            return file_error(file, 0,
                              fmt::format("a scenario can have at most {} lines", max_lines));
        const std::size_t size = std::min(text.find_first_of("\r\n"), text.size());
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
