// Parses the strings of EDN and JSON, with their escapes.
#include <charconv>

#include "kv/linearizability/readers/characters.hpp"
#include "kv/linearizability/readers/parse_data.hpp"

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
    take();
    datum.text = store_.keep(text);
    return true;
}

bool DataParser::read_escape(std::string& text) {
    if (is_at_end()) return fail("the file ends within a string");
    constexpr std::string_view names = "nrtbf";
    constexpr std::string_view meant = "\n\r\t\b\f";
    constexpr std::string_view themselves = "\"\\/";
    if (const std::size_t at = names.find(peek()); at != std::string_view::npos) {
        take();
        text += meant[at];
        return true;
    }
    if (peek() != 'u') {
        const bool is_known = themselves.find(peek()) != std::string_view::npos;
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
    std::uint32_t point = 0;
    if (!read_hex(point)) return false;
    const bool is_half = point >= 0xD800 && point <= 0xDFFF;
    if (is_half) {
        constexpr std::string_view missing = "the other half of this character is missing";
        if (point >= 0xDC00 || text_.substr(at_, 2) != "\\u") return fail(missing);
        at_ += 2;
        std::uint32_t low = 0;
        if (!read_hex(low)) return false;
        if (low < 0xDC00 || low > 0xDFFF) return fail(missing);
        point = 0x10000 + ((point - 0xD800) << 10) + (low - 0xDC00);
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
