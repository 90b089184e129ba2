// Checks that a file is text and splits it into lines.
#include <algorithm>

#include "scenarios/language/parse/lexer.hpp"
#include "sim/base/utf8.hpp"

namespace whitewater::scenarios {

namespace {

constexpr std::size_t max_size = std::size_t{1024} * 1024;

// Returns the size of the text without white space. The canonical form aligns columns, which must
// not make a scenario too large.
std::size_t size_of(std::string_view text) {
    constexpr std::string_view white_space = " \t\r\n";
    return static_cast<std::size_t>(std::count_if(text.begin(), text.end(), [&](char c) {
        return white_space.find(c) == std::string_view::npos;
    }));
}

Diagnostic file_error(const std::string& file, int line, std::string message) {
    return Diagnostic{.place = {.file = file, .line = line, .column = 0},
                      .message = std::move(message),
                      .source_line = ""};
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

}  // namespace

int columns_of(std::string_view text) {
    return static_cast<int>(count_characters(text));
}

Result<std::vector<std::string>> split_lines(std::string_view text, const std::string& file) {
    if (const std::size_t size = size_of(text); size > max_size) {
        return file_error(file, 0,
                          fmt::format("this file has {} bytes without its white space, but a "
                                      "scenario can have at most {}",
                                      size, max_size));
    }
    if (text.starts_with("\xEF\xBB\xBF")) text.remove_prefix(3);
    if (text.find_first_not_of(" \t\r\n") == std::string_view::npos) {
        return file_error(file, 0, "this file is empty; a scenario needs at least one step");
    }
    if (const auto nul = text.find('\0'); nul != std::string_view::npos) {
        return file_error(file, line_of(text, nul), "this is a binary file, not a scenario");
    }
    if (const auto bad = first_malformed(text); bad != text.size()) {
        return file_error(file, line_of(text, bad),
                          fmt::format("this file is not UTF-8 text: byte {} is 0x{:02X}", bad + 1,
                                      static_cast<unsigned char>(text[bad])));
    }
    std::vector<std::string> lines;
    while (!text.empty()) {
        const std::size_t size = std::min(text.find('\n'), text.size());
        std::string_view line = text.substr(0, size);
        if (line.ends_with('\r')) line.remove_suffix(1);
        lines.emplace_back(line);
        text.remove_prefix(std::min(size + 1, text.size()));
    }
    return lines;
}

}  // namespace whitewater::scenarios
