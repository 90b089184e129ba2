// Parses the strings of EDN and JSON, with their escapes.
#include <charconv>

#include "kv/linearizability/recorded/characters.hpp"
#include "tools/importers/histories/parse_data.hpp"

namespace whitewater::linearizability {

bool DataParser::read_string(Datum& datum) {
    datum.kind = Datum::Kind::text;
    const std::size_t start = at_;
    while (!is_at_end() && is_plain_in_string(text_[at_])) ++at_;
    if (peek() != '"') return read_escapes(datum, start);
    datum.text = text_.substr(start, at_ - start);
    ++at_;
    return true;
}

// Reads the rest of a string that needs unescaping. Its characters from `start` on were plain.
bool DataParser::read_escapes(Datum& datum, std::size_t start) {
    std::string text(text_.substr(start, at_ - start));
    while (!is_at_end() && peek() != '"') {
        if (syntax_ == Syntax::json && is_control(peek()))
            return fail(
                "a JSON string cannot contain control characters: write \\n, \\u001b, and so on");
        const char c = take();
        if (c != '\\')
            text += c;
        else if (!read_escape(text))
            return false;
    }
    if (is_at_end()) return fail_at(datum, "this string is never closed");
    take();  // the closing quote
    // The unescaped text isn't part of the file, so the store must own it.
    datum.text = store_.keep(text);
    return true;
}

// Reads what follows a backslash in a string, and appends the character that it stands for to
// `text`. Returns false, and records the mistake, if the escape is invalid.
bool DataParser::read_escape(std::string& text) {
    if (is_at_end()) return fail("the file ends within a string");
    constexpr std::string_view letters = "nrtbf";
    constexpr std::string_view control_characters = "\n\r\t\b\f";
    constexpr std::string_view literal_characters = "\"\\/";
    if (const std::size_t index = letters.find(peek()); index != std::string_view::npos) {
        take();
        text += control_characters[index];
        return true;
    }
    if (peek() != 'u') {
        const bool is_known = literal_characters.find(peek()) != std::string_view::npos;
        if (!is_known && syntax_ == Syntax::json)
            return fail("only these characters may follow a backslash: \"\\/bfnrtu");
        // EDN keeps an unknown escape, such as a regular expression's \d.
        if (!is_known) text += '\\';
        text += take();
        return true;
    }
    take();
    return read_code_point(text);
}

// Reads the digits after \u. A character above U+FFFF is written as a surrogate pair.
bool DataParser::read_code_point(std::string& text) {
    constexpr std::uint32_t first_high_surrogate = 0xD800;
    constexpr std::uint32_t first_low_surrogate = 0xDC00;
    constexpr std::uint32_t last_low_surrogate = 0xDFFF;
    std::uint32_t point = 0;
    if (!read_hex(point)) return false;
    const bool is_half = point >= first_high_surrogate && point <= last_low_surrogate;
    if (is_half) {
        constexpr std::string_view missing = "the other half of this character is missing";
        if (point >= first_low_surrogate || text_.substr(at_, 2) != "\\u") return fail(missing);
        at_ += 2;
        std::uint32_t low = 0;
        if (!read_hex(low)) return false;
        if (low < first_low_surrogate || low > last_low_surrogate) return fail(missing);
        // Each half has 10 bits of the character's distance from U+10000.
        point = 0x10000 + ((point - first_high_surrogate) << 10) + (low - first_low_surrogate);
    }
    append_utf8(text, point);
    return true;
}

bool DataParser::read_hex(std::uint32_t& point) {
    const std::string_view digits = text_.substr(at_, 4);
    const auto [end, error] =
        std::from_chars(digits.data(), digits.data() + digits.size(), point, 16);
    if (error != std::errc() || end != digits.data() + 4)
        return fail("four hexadecimal digits should follow \\u");
    at_ += 4;
    return true;
}

}  // namespace whitewater::linearizability
