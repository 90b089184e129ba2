// Validates UTF-8, and makes text safe to print.
#include "sim/base/text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>

namespace whitewater {

namespace {

// The bytes that must follow a leading byte: their number, and the range of the first of them. The
// others must be in 80..BF.
struct Tail {
    std::size_t size = 0;
    std::uint8_t lowest = 0x80;
    std::uint8_t highest = 0xBF;
};

// Returns a size of 0 if no character starts with `lead`. REQUIRES: lead >= 0x80.
Tail tail_after(std::uint8_t lead) {
    if (lead < 0xC2) return {};
    if (lead < 0xE0) return {1};
    if (lead == 0xE0) return {2, 0xA0};
    if (lead == 0xED) return {2, 0x80, 0x9F};
    if (lead < 0xF0) return {2};
    if (lead == 0xF0) return {3, 0x90};
    if (lead < 0xF4) return {3};
    if (lead == 0xF4) return {3, 0x80, 0x8F};
    return {};
}

}  // namespace

std::size_t character_size(std::string_view text) {
    const auto byte = [&](std::size_t i) { return static_cast<std::uint8_t>(text[i]); };
    if (text.empty()) return 0;
    if (byte(0) < 0x80) return 1;
    const Tail tail = tail_after(byte(0));
    if (tail.size == 0 || text.size() <= tail.size) return 0;
    if (byte(1) < tail.lowest || byte(1) > tail.highest) return 0;
    for (std::size_t i = 2; i <= tail.size; ++i) {
        if (starts_character(text[i])) return 0;
    }
    return tail.size + 1;
}

bool is_utf8(std::string_view bytes) {
    while (!bytes.empty()) {
        const std::size_t size = character_size(bytes);
        if (size == 0) return false;
        bytes.remove_prefix(size);
    }
    return true;
}

std::uint32_t code_point(std::string_view character) {
    const auto byte = [&](std::size_t i) { return static_cast<unsigned char>(character[i]); };
    if (character.size() == 1) return byte(0);
    std::uint32_t point = byte(0) & (0x7FU >> character.size());
    for (std::size_t i = 1; i < character.size(); ++i) point = point << 6 | (byte(i) & 0x3FU);
    return point;
}

std::size_t count_characters(std::string_view text) {
    return static_cast<std::size_t>(std::count_if(text.begin(), text.end(), starts_character));
}

std::string_view first_characters(std::string_view text, std::size_t count) {
    std::size_t started = 0;
    for (std::size_t i = 0; i < text.size(); ++i) {
        if (starts_character(text[i]) && ++started > count) return text.substr(0, i);
    }
    return text;
}

std::string_view utf8_prefix(std::string_view text, std::size_t max_bytes) {
    if (text.size() <= max_bytes) return text;
    std::size_t size = max_bytes;
    while (size > 0 && !starts_character(text[size])) --size;
    return text.substr(0, size);
}

std::string_view utf8_suffix(std::string_view text, std::size_t max_bytes) {
    if (text.size() <= max_bytes) return text;
    std::size_t start = text.size() - max_bytes;
    while (start < text.size() && !starts_character(text[start])) ++start;
    return text.substr(start);
}

// Knows the characters that control a terminal, and how to show them.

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
