// Prints a mistake in the user's input, without anything that could control a terminal.
#include "sim/base/result.hpp"

#include <algorithm>

#include "sim/base/text.hpp"

namespace whitewater {

namespace {

// Returns the white space that puts a caret under `column`. Tabs stay tabs, so the caret lines up.
// REQUIRES: column > 0.
std::string indent_to(const std::string& line, int column) {
    const auto size = static_cast<std::size_t>(column - 1);
    std::string indent;
    for (const char c : first_characters(line, size)) {
        if (starts_character(c)) indent += c == '\t' ? '\t' : ' ';
    }
    indent.append(size - indent.size(), ' ');
    return indent;
}

// Replaces characters that could control a terminal, except tabs. Each stays one column wide.
std::string shown(std::string_view line) {
    std::string text;
    while (!line.empty()) {
        const std::string_view character =
            line.substr(0, std::max<std::size_t>(1, character_size(line)));
        const bool is_harmless = character == "\t" || !controls_terminal(character);
        text += is_harmless ? character : "?";
        line.remove_prefix(character.size());
    }
    return text;
}

}  // namespace

std::string to_text(const Diagnostic& diagnostic) {
    const Place& place = diagnostic.place;
    std::string text = printable(place.file);
    if (place.line > 0) {
        text += fmt::format(":{}", place.line);
        if (place.column > 0) text += fmt::format(":{}", place.column);
    }
    text += fmt::format(": {}\n", printable(diagnostic.message));
    if (!diagnostic.source_line.empty() && place.column > 0) {
        text += fmt::format("    {}\n", shown(diagnostic.source_line));
        text += fmt::format("    {}{:^>{}}\n", indent_to(diagnostic.source_line, place.column), "",
                            std::max(1, place.length));
    }
    for (const std::string& hint : diagnostic.hints) text += fmt::format("  {}\n", shown(hint));
    return text;
}

}  // namespace whitewater
