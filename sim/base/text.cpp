// Validates UTF-8, and makes text safe to print.
#include "sim/base/text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>

#include "sim/base/bytes.hpp"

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

// Returns the offset of the first byte that is zero or not valid UTF-8, or the size of the text.
std::size_t first_zero_or_malformed(std::string_view text) {
    // Most text is ASCII, so test eight bytes at once. Subtracting 1 sets the high bit of a zero.
    const auto is_plain = [](std::uint64_t word) {
        return ((word | (word - 0x0101'0101'0101'0101)) & 0x8080'8080'8080'8080) == 0;
    };
    const ByteView bytes = as_bytes(text);
    std::size_t offset = 0;
    while (true) {
        while (offset + 8 <= bytes.size() && is_plain(load_le64(&bytes[offset]))) offset += 8;
        const std::size_t size = character_size(text.substr(offset));
        if (size == 0 || text[offset] == '\0') return offset;
        offset += size;
    }
}

constexpr std::string_view white_space = " \t\r\n";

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
    while (true) {
        bytes.remove_prefix(first_zero_or_malformed(bytes));
        if (!bytes.starts_with('\0')) return bytes.empty();
        bytes.remove_prefix(1);
    }
}

Result<std::string_view> plain_text_in(std::string_view bytes, const std::string& file) {
    const std::size_t offset = first_zero_or_malformed(bytes);
    if (offset == bytes.size()) return without_byte_order_mark(bytes);
    if (starts_with_any(bytes, {"\xFF\xFE", "\xFE\xFF"}))
        return Diagnostic{{file, 1}, "this file is UTF-16 or UTF-32; save it as UTF-8", ""};
    const std::string_view before = bytes.substr(0, offset);
    const char* const advice =
        offset < bytes.find('\n') ? "unpack it if it is compressed, or " : "";
    return Diagnostic{{file, 1 + static_cast<int>(std::ranges::count(before, '\n'))},
                      fmt::format("this file is not UTF-8 text: byte {} is 0x{:02X}; {}save it as "
                                  "UTF-8",
                                  offset + 1, static_cast<unsigned char>(bytes[offset]), advice),
                      ""};
}

std::string in_lower_case(std::string_view text) {
    std::string lower(text);
    for (char& c : lower) c = in_lower_case(c);
    return lower;
}

std::string_view trimmed_left(std::string_view text) {
    return text.substr(std::min(text.find_first_not_of(white_space), text.size()));
}

std::string_view trimmed(std::string_view text) {
    return trimmed_left(text.substr(0, text.find_last_not_of(white_space) + 1));
}

std::vector<std::string_view> parts_between(std::string_view text, std::string_view separators) {
    std::vector<std::string_view> parts;
    while (!text.empty()) {
        const std::string_view part = text.substr(0, text.find_first_of(separators));
        if (!part.empty()) parts.push_back(part);
        text.remove_prefix(std::min(part.size() + 1, text.size()));
    }
    return parts;
}

std::string replace_all(std::string_view text, std::string_view from, std::string_view to) {
    std::string result;
    for (std::size_t found = 0; (found = text.find(from)) != std::string_view::npos;) {
        result.append(text.substr(0, found)).append(to);
        text.remove_prefix(found + from.size());
    }
    result += text;
    return result;
}

std::uint32_t code_point(std::string_view character) {
    const auto byte = [&](std::size_t i) { return static_cast<unsigned char>(character[i]); };
    if (character.size() == 1) return byte(0);
    std::uint32_t point = byte(0) & (0x7FU >> character.size());
    for (std::size_t i = 1; i < character.size(); ++i) point = point << 6 | (byte(i) & 0x3FU);
    return point;
}

std::size_t count_characters(std::string_view text) {
    return static_cast<std::size_t>(std::ranges::count_if(text, starts_character));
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
    constexpr std::string_view digits = "0123456789abcdef";  // fmt is slow for megabytes of these
    for (const char c : character) text += {'\\', 'x', digits[(c >> 4) & 15], digits[c & 15]};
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
    const bool is_plain = std::ranges::all_of(text, [](char c) { return c >= ' ' && c < '\x7F'; });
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

std::vector<std::string> split_at_each(std::string_view text, char separator) {
    std::vector<std::string> pieces;
    while (!text.empty()) {
        pieces.emplace_back(text.substr(0, text.find(separator)));
        text.remove_prefix(std::min(pieces.back().size() + 1, text.size()));
    }
    return pieces;
}

std::string counted(std::uint64_t count, const char* what) {
    return fmt::format("{} {}{}", count, what, count == 1 ? "" : "s");
}

}  // namespace whitewater
