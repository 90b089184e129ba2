// Characters and numbers as EDN and JSON write them.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

namespace whitewater::linearizability {

inline bool is_space(char c) {
    return c == ' ' || c == '\t' || c == '\n' || c == '\r' || c == '\f' || c == '\v';
}
inline bool is_digit(char c) {
    return c >= '0' && c <= '9';
}
inline bool is_control(char c) {
    return c >= 0 && c < ' ';
}
// Returns true if a string may contain the character as it is.
inline bool is_plain_in_string(char c) {
    static constexpr std::array<bool, 256> is_plain = [] {
        std::array<bool, 256> all{};
        for (std::size_t each = ' '; each < all.size(); ++each)
            all[each] = each != '"' && each != '\\';
        return all;
    }();
    return is_plain[static_cast<unsigned char>(c)];
}
// Returns true for words that were meant as numbers: 12, -3, 1.0, and even 1x.
inline bool looks_like_a_number(std::string_view word) {
    const bool is_signed = word.size() > 1 && (word.front() == '-' || word.front() == '+');
    return !word.empty() && is_digit(is_signed ? word[1] : word.front());
}

// Returns true if all of `text` is one number in JSON's syntax.
bool is_json_number(std::string_view text);

// Returns the same text for 1.5, 1.50, 15e-1, and 1.5M. Other words remain as they are.
std::string plain_number(std::string_view word);

// Appends the UTF-8 encoding of the code point.
//
// REQUIRES: `point` is below 0x110000 and is not a surrogate (0xD800 to 0xDFFF).
void append_utf8(std::string& text, std::uint32_t point);

}  // namespace whitewater::linearizability
