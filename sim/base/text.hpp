// Functions for text from outside: UTF-8, control characters, lines, and numbers.
#pragma once

#include <algorithm>
#include <array>
#include <charconv>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/result.hpp"

namespace whitewater {

// Returns whether `bytes` is well-formed UTF-8 (RFC 3629): no overlong forms, no surrogates, and
// nothing above U+10FFFF.
bool is_utf8(std::string_view bytes);

constexpr std::string_view without_byte_order_mark(std::string_view text) {
    constexpr std::string_view mark = "\xEF\xBB\xBF";
    return text.substr(text.starts_with(mark) ? mark.size() : 0);
}

// Returns the contents of a file without a byte order mark. Returns an error with its place at the
// first byte that is malformed UTF-8 or zero. UTF-16 and compressed files have such bytes, too.
Result<std::string_view> plain_text_in(std::string_view bytes, const std::string& file);

// Returns the size in bytes of the character that `text` starts with, or 0 if `text` is empty or
// doesn't start with a well-formed character.
std::size_t character_size(std::string_view text);

// Returns the code point of one well-formed character, or the value of a single byte.
std::uint32_t code_point(std::string_view character);

// Returns false for the second and later bytes of a character.
constexpr bool starts_character(char byte) {
    return (static_cast<unsigned char>(byte) & 0xC0) != 0x80;
}

// The functions below also accept malformed text. They count each byte that starts a character.

std::size_t count_characters(std::string_view text);

// Returns the first `count` characters of `text`, or all of it if it has fewer.
std::string_view first_characters(std::string_view text, std::size_t count);

// Return the longest prefix or suffix of `text` that has at most `max_bytes` bytes and splits no
// character.
std::string_view utf8_prefix(std::string_view text, std::size_t max_bytes);
std::string_view utf8_suffix(std::string_view text, std::size_t max_bytes);

// Returns `text` with everything escaped that could control a terminal. Newlines, tabs, and
// carriage returns become \n, \t, and \r. Other control characters (ASCII and U+0080 to U+009F)
// and those that change the writing direction become \xNN. So do all bytes above 0x7E if `text`
// isn't UTF-8.
std::string printable(std::string_view text);

// Does the same, but keeps newlines and tabs. Use it for text that has several lines on purpose.
std::string printable_lines(std::string_view text);

// Returns whether `character` could control a terminal or change the writing direction. REQUIRES:
// it is one UTF-8 character, or one byte.
bool controls_terminal(std::string_view character);

// Returns the name of an enum's value. `names` has the order of the enum, which ends with `last`.
// Returns "?" for any other number, which a damaged trace may contain.
template <auto last, std::size_t count>
constexpr const char* name_in(const std::array<const char*, count>& names, decltype(last) value) {
    static_assert(count == static_cast<std::size_t>(last) + 1, "each value needs one name");
    return value <= last ? names[static_cast<std::size_t>(value)] : "?";
}

// The functions below split and search text. They avoid iostreams, which would add 30 KB to the
// WebAssembly build.

constexpr bool is_digit(char c) {
    return c >= '0' && c <= '9';
}

// Only the letters of ASCII have a case here.
constexpr char in_lower_case(char c) {
    return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
}
std::string in_lower_case(std::string_view text);

// Returns the number that all of `digits` spells, or nullopt if there is none or it doesn't fit.
template <class Number>
std::optional<Number> whole_number(std::string_view digits, int base = 10) {
    Number number = 0;
    const char* const end = digits.data() + digits.size();
    const auto read = std::from_chars(digits.data(), end, number, base);
    return read.ec == std::errc() && read.ptr == end ? std::optional(number) : std::nullopt;
}

// Returns the text without spaces, tabs, and line breaks at its start, or at both ends.
std::string_view trimmed_left(std::string_view text);
std::string_view trimmed(std::string_view text);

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

// Returns views of the nonempty parts of `text` between any of the separators.
std::vector<std::string_view> parts_between(std::string_view text,
                                            std::string_view separators = " \t\n\v\f\r");

// Returns `text` with `to` in place of each `from`. REQUIRES: `from` isn't empty.
std::string replace_all(std::string_view text, std::string_view from, std::string_view to);

// Returns the line without its digits. A library that retries logs the same line again and again,
// and only its times and counters differ.
inline std::string without_digits(std::string_view line) {
    std::string form(line);
    std::erase_if(form, [](char c) { return c >= '0' && c <= '9'; });
    return form;
}

inline bool has_any(std::string_view text, std::initializer_list<std::string_view> parts) {
    return std::ranges::any_of(parts,
                               [text](std::string_view part) { return text.contains(part); });
}

inline bool starts_with_any(std::string_view text, std::initializer_list<std::string_view> parts) {
    return std::ranges::any_of(parts,
                               [text](std::string_view part) { return text.starts_with(part); });
}

// Splits the text at each separator. A separator at its end adds no empty piece.
std::vector<std::string> split_at_each(std::string_view text, char separator);

// Returns "1 event" or "2 events".
std::string counted(std::uint64_t count, const char* what);

// The words of a command line.
using Words = std::vector<std::string>;

}  // namespace whitewater
