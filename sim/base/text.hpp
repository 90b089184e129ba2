// Functions for UTF-8 text that never split a character.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace whitewater {

// Returns whether `bytes` is well-formed UTF-8 (RFC 3629): no overlong forms, no surrogates, and
// nothing above U+10FFFF.
bool is_utf8(std::string_view bytes);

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

}  // namespace whitewater
