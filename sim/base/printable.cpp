// Knows the characters that control a terminal, and how to show them.
#include "sim/base/printable.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>

#include "sim/base/text.hpp"

namespace whitewater {

namespace {

std::string escaped(std::string_view character) {
    if (character == "\n") return "\\n";
    if (character == "\t") return "\\t";
    if (character == "\r") return "\\r";
    std::string text;
    for (const char c : character) text += fmt::format("\\x{:02x}", static_cast<unsigned char>(c));
    return text;
}

}  // namespace

bool controls_terminal(std::string_view character) {
    const auto byte = [&](std::size_t i) { return static_cast<unsigned char>(character[i]); };
    if (character.size() == 1) return byte(0) < 0x20 || byte(0) >= 0x7F;
    if (character.size() == 2) return byte(0) == 0xC2 && byte(1) < 0xA0;
    if (character.size() != 3 || byte(0) != 0xE2) return false;
    return (byte(1) == 0x80 && byte(2) >= 0xAA && byte(2) <= 0xAE) ||
           (byte(1) == 0x81 && byte(2) >= 0xA6 && byte(2) <= 0xA9);
}

std::string printable(std::string_view text) {
    const bool is_plain =
        std::all_of(text.begin(), text.end(), [](char c) { return c >= ' ' && c < '\x7F'; });
    if (is_plain) return std::string(text);
    const bool is_text = is_utf8(text);
    std::string result;
    while (!text.empty()) {
        const std::size_t size = is_text ? character_size(text) : 1;
        const std::string_view character = text.substr(0, size);
        text.remove_prefix(size);
        if (controls_terminal(character))
            result += escaped(character);
        else
            result += character;
    }
    return result;
}

std::string printable_lines(std::string_view text) {
    std::string result;
    while (true) {
        const std::size_t end = text.find_first_of("\n\t");
        result += printable(text.substr(0, end));
        if (end == std::string_view::npos) return result;
        result += text[end];
        text.remove_prefix(end + 1);
    }
}

}  // namespace whitewater
