// Splits and searches the log output of another Raft. It avoids iostreams, which would add 30 KB to
// the WebAssembly build.
#pragma once

#include <algorithm>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

namespace whitewater {

// Removes the first line and its line break from the text, and returns the line.
inline std::string_view take_line(std::string_view& text) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    return line;
}

// Returns views of `text`, without the line breaks.
inline std::vector<std::string_view> lines_of(std::string_view text) {
    std::vector<std::string_view> lines;
    while (!text.empty()) lines.push_back(take_line(text));
    return lines;
}

// Returns the line without its digits. A library that retries logs the same line again and again,
// and only its times and counters differ.
inline std::string without_digits(std::string_view line) {
    std::string form(line);
    std::erase_if(form, [](char c) { return c >= '0' && c <= '9'; });
    return form;
}

inline bool has_any(std::string_view text, std::initializer_list<std::string_view> parts) {
    return std::any_of(parts.begin(), parts.end(), [text](std::string_view part) {
        return text.find(part) != std::string_view::npos;
    });
}

inline bool starts_with_any(std::string_view text, std::initializer_list<std::string_view> parts) {
    return std::any_of(parts.begin(), parts.end(),
                       [text](std::string_view part) { return text.starts_with(part); });
}

}  // namespace whitewater
