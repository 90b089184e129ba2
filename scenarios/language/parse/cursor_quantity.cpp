// Takes durations, percentages, counts, and ranges of them from a line.
#include <algorithm>

#include "scenarios/language/parse/cursor.hpp"

namespace whitewater::scenarios {

namespace {

// Returns true for the "0" of "0..5ms", which needs no unit.
bool is_bare_zero(const Token& end, const Token& range) {
    return end.text == "0" && range.text.starts_with("0..");
}

// Returns true if `next` belongs to the quantity that begins with `text`.
bool continues(std::string_view text, std::string_view next) {
    if (text.ends_with("..")) return next.find_first_of("0123456789+-") == 0;
    if (next.starts_with("..")) return true;
    return text.back() >= '0' && text.back() <= '9' && is_unit(next.substr(0, next.find("..")));
}

}  // namespace

std::optional<Token> Cursor::take_quantity(std::string_view what) {
    std::optional<Token> token = take_word(what);
    while (token && peek().kind == Token::Kind::word && continues(token->text, peek().text)) {
        token->text += take().text;
        token->at = since(token->at);
    }
    return token;
}

template <class T>
T Cursor::accepted(const Token& token, const Quantity<T>& quantity) {
    if (quantity.value) return *quantity.value;
    fail(token.at, quantity.problem);
    return T{};
}

std::pair<Token, Token> Cursor::ends_of(const Token& token) {
    const std::size_t dots = token.text.find("..");
    if (dots == std::string::npos) return {token, token};
    const auto part = [&](std::size_t begin, std::size_t size) {
        Token end = token;
        end.text = token.text.substr(begin, size);
        const std::string_view before = std::string_view(token.text).substr(0, begin);
        end.at.column += columns_of(before);
        end.at.length = std::max(1, columns_of(end.text));
        return end;
    };
    return {part(0, dots), part(dots + 2, std::string::npos)};
}

void Cursor::fail_backwards(const Token& range) {
    fail(range.at,
         fmt::format("the range '{}' is backwards; write the lower end first", range.text));
}

Duration Cursor::duration_of(const Token& token, Sign sign) {
    const Duration value = accepted(token, read_duration(token.text));
    if (!failed() && sign == Sign::positive && token.text[0] == '-') {
        fail(token.at,
             fmt::format("'{}' is negative; only clock offsets can be negative", token.text));
    }
    return value;
}

Ratio Cursor::ratio_of(const Token& token, Sign sign) {
    const Ratio value = accepted(token, read_ratio(token.text));
    if (!failed() && sign == Sign::positive && token.text[0] == '-') {
        fail(token.at,
             fmt::format("'{}' is negative; only clock drift can be negative", token.text));
    }
    return value;
}

std::uint64_t Cursor::count_of(const Token& token, std::string_view what,
                               Range<std::uint64_t> range) {
    const std::uint64_t value = accepted(token, read_count(token.text));
    if (failed()) return range.min;
    if (value < range.min) {
        fail(token.at, fmt::format("{} must be at least {}, not {}", what, range.min, value));
    } else if (value > range.max) {
        fail(token.at, fmt::format("{} must be at most {}, not {}", what, range.max, value));
    }
    return failed() ? range.min : value;
}

Duration Cursor::duration(Sign sign) {
    const auto token = take_quantity("a duration, such as 5ms");
    return token ? duration_of(*token, sign) : Duration{};
}

template <class T>
Range<T> Cursor::range_of(std::string_view what, T (Cursor::*read)(const Token&, Sign), Sign sign) {
    const auto token = take_quantity(what);
    if (!token) return {};
    const auto [first, last] = ends_of(*token);
    Range<T> range;
    if (!is_bare_zero(first, *token)) range.min = (this->*read)(first, sign);
    range.max = (this->*read)(last, sign);
    if (!failed() && range.max < range.min) fail_backwards(*token);
    return range;
}

Range<Duration> Cursor::durations(Sign sign) {
    return range_of("a duration or a range, such as 5ms..20ms", &Cursor::duration_of, sign);
}

Ratio Cursor::ratio(Sign sign) {
    const auto token = take_quantity("a percentage, such as 5%");
    return token ? ratio_of(*token, sign) : Ratio{};
}

Range<Ratio> Cursor::ratios(Sign sign) {
    return range_of("a percentage or a range, such as 0..2%", &Cursor::ratio_of, sign);
}

std::uint64_t Cursor::ordinal() {
    const Token& token = take();
    const auto number = read_count(std::string_view(token.text).substr(1));
    const std::uint64_t value = accepted(token, number);
    if (!failed() && value == 0) fail(token.at, "there is no '#0'; the first one is '#1'");
    return value;
}

Time Cursor::time() {
    const auto token = take_quantity("a time, such as 2.500s");
    return token ? Time{duration_of(*token, Sign::positive).us} : Time{};
}

std::uint64_t Cursor::count(std::string_view what, Range<std::uint64_t> range) {
    const auto token = take_word(what);
    return token ? count_of(*token, what, range) : range.min;
}

Range<std::uint32_t> Cursor::counts(std::string_view what, Range<std::uint32_t> range) {
    const auto token = take_quantity(what);
    if (!token) return {range.min, range.min};
    const auto [first, last] = ends_of(*token);
    const Range<std::uint64_t> bounds{range.min, range.max};
    const std::uint64_t min = count_of(first, what, bounds);
    const std::uint64_t max = count_of(last, what, bounds);
    if (!failed() && max < min) {
        fail_backwards(*token);
    }
    return {static_cast<std::uint32_t>(min), static_cast<std::uint32_t>(max)};
}

std::uint64_t Cursor::size(std::string_view what) {
    const auto token = take_quantity(what);
    return token ? accepted(*token, read_size(token->text)) : 0;
}

}  // namespace whitewater::scenarios
