// Takes words, names, and quantities from a line, and reports mistakes.
#include "scenarios/language/parse/cursor.hpp"

#include <fmt/ranges.h>

#include <algorithm>

#include "scenarios/language/parse/suggest.hpp"
#include "scenarios/language/print/print.hpp"
#include "sim/base/text.hpp"

namespace whitewater::scenarios {

namespace {

constexpr std::string_view name_letters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_";

bool is_letter(char c) {
    return name_letters.contains(c);
}

std::string_view words_of(Meaning meaning) {
    return name_in<Meaning::unknown>(
        std::array{"nodes", "a time", "a term", "an operation", "something else"}, meaning);
}

bool is_name(std::string_view word) {
    return is_letter(word[0]) && std::ranges::all_of(word, [](char c) {
               return is_letter(c) || is_digit(c) || c == '-';
           });
}

}  // namespace

Cursor::Cursor(const LexedLine& line, Scope& scope)
    : tokens_(line.tokens.data()), last_(line.tokens.size() - 1), scope_(scope) {
    if (!line.mistake.empty()) fail(line.mistake_at, line.mistake);
}

bool Cursor::is(std::string_view word, std::size_t ahead) const {
    const Token& token = peek(ahead);
    return token.text.size() == word.size() && token.kind != Token::Kind::quoted &&
           token.kind != Token::Kind::end && token.text == word;
}

const Token& Cursor::take() {
    const Token& token = peek();
    if (token.kind != Token::Kind::end) ++next_;
    return token;
}

bool Cursor::accept(std::string_view word) {
    if (!is(word)) return false;
    ++next_;
    return true;
}

void Cursor::expect(std::string_view word, std::string_view example) {
    if (accept(word)) return;
    const Token& token = peek();
    const bool is_plain = token.kind == Token::Kind::word || token.kind == Token::Kind::symbol;
    const std::string guess = is_plain ? did_you_mean(token.text, {word}) : "";
    fail_here(
        fmt::format("expected '{}', as in '{}', but found {}{}", word, example, here(), guess));
}

void Cursor::expect_end(Words options) {
    if (at_end()) return;
    const Token& token = peek();
    if (token.kind == Token::Kind::ordinal) {
        return fail_here(
            fmt::format("unexpected '{}'; to start a comment, put a space after '#', and put a "
                        "value with '#' in double quotes",
                        token.text));
    }
    if (is("just") && is("with", 1))
        return fail_here("'just with' is only for faults and conditions, once in a line");
    if (is("just"))
        return fail_here(
            "'just in case' is only for faults, clauses of chaos, and loads, before 'just with'");
    const std::string guess = did_you_mean(token.text, std::vector<std::string_view>(options));
    fail_here(fmt::format("unexpected {}{}", here(),
                          guess.empty() ? "; the line should end here" : guess));
}

void Cursor::fail(const Spot& at, std::string message) {
    if (!mistake_) mistake_ = Mistake{at, std::move(message)};
}

void Cursor::fail_choice(std::string_view what, const std::vector<std::string_view>& choices) {
    const Token& token = peek();
    std::string guess;
    if (token.kind != Token::Kind::end) guess = did_you_mean(token.text, choices);
    fail_here(fmt::format("expected {}, but found {}{} known: {}", what, here(),
                          guess.empty() ? ";" : guess, fmt::join(choices, " ")));
}

std::string Cursor::here() const {
    const Token& token = peek();
    if (token.kind == Token::Kind::end) return "the end of the line";
    if (token.kind == Token::Kind::quoted) return string_literal(token.text);
    return fmt::format("'{}'", token.text);
}

Spot Cursor::since(const Spot& first) const {
    if (next_ == 0) return first;
    const Spot& last = tokens_[next_ - 1].at;
    return {first.line, first.column, std::max(1, last.column + last.length - first.column)};
}

std::optional<Token> Cursor::take_word(std::string_view what) {
    if (peek().kind == Token::Kind::word) return take();
    fail_here(fmt::format("expected {}, but found {}", what, here()));
    return std::nullopt;
}

void Cursor::require_utf8() {
    if (!is_utf8(peek().text)) fail_here("these escapes are not valid UTF-8");
}

std::string Cursor::text(std::string_view what) {
    require_utf8();
    return bytes(what);
}

std::string Cursor::bytes(std::string_view what) {
    if (peek().kind == Token::Kind::quoted) return take().text;
    return take_word(what).value_or(Token()).text;
}

bool Cursor::name_starts() const {
    return peek().kind == Token::Kind::word && is_letter(peek().text[0]);
}

bool Cursor::number_starts() const {
    return peek().kind == Token::Kind::word && peek().text[0] >= '0' && peek().text[0] <= '9';
}

bool Cursor::is_defined(const Token& token, Meaning meaning) {
    const Scope::Binding* binding = scope_.find(token.text);
    if (binding == nullptr) {
        const int later = scope_.bound_later_on(token.text);
        if (later > 0)
            fail(token.at,
                 fmt::format("'{}' is used before it is defined on line {}", token.text, later));
        return later > 0;
    }
    if (binding->meaning != meaning && binding->meaning != Meaning::unknown) {
        fail(token.at, fmt::format("'{}' names {}, not {}", token.text, words_of(binding->meaning),
                                   words_of(meaning)));
    }
    return true;
}

std::string Cursor::defined_name(Meaning meaning) {
    const auto token = take_word("the name of " + std::string(words_of(meaning)));
    if (!token || is_defined(*token, meaning)) return token ? token->text : "";
    const std::vector<std::string> names = scope_.names_with(meaning);
    const std::string guess = did_you_mean(token->text, {names.begin(), names.end()});
    fail(token->at, fmt::format("no earlier line defines '{}' as {}{}", token->text,
                                words_of(meaning), guess));
    return "";
}

std::string Cursor::new_name(Meaning meaning) {
    const auto token = take_word("a name");
    if (!token) return "";
    const std::string& name = token->text;
    const bool is_value = meaning == Meaning::time || meaning == Meaning::term;
    if (!is_name(name)) {
        fail(token->at, fmt::format("'{}' is not a valid name; start with a letter, and use only "
                                    "letters, digits, '_', and '-'",
                                    name));
    } else if (is_reserved(name) && !(is_value && (name == "before" || name == "after"))) {
        fail(token->at, fmt::format("'{}' is a reserved word; choose another name", name));
    } else if (const Address address = read_address(name); address.letter != 0) {
        fail(token->at, fmt::format("'{}' can only be the name of a {}; choose another name", name,
                                    address.letter == 'n' ? "node" : "client"));
    } else if (const int line = scope_.bound_on(name); line > 0) {
        fail(token->at, fmt::format("'{}' is already defined on line {}", name, line));
    }
    return failed() ? "" : name;
}

NodeId Cursor::client_of(const Token& token) {
    const Address address = read_address(token.text);
    if (address.letter != 'c') {
        fail(token.at, fmt::format("expected a client, such as 'c1', but found '{}'", token.text));
        return nobody;
    }
    if (address.number == 0 || address.number > scope_.clients()) {
        fail(token.at, fmt::format("there is no {}: {}", token.text, scope_.known_clients()));
        return nobody;
    }
    return whitewater::client(address.number);
}

NodeId Cursor::client() {
    const auto token = take_word("a client, such as 'c1'");
    return token ? client_of(*token) : nobody;
}

Range<NodeId> Cursor::clients() {
    const auto token = take_word("a client, such as 'c1'");
    if (!token) return {};
    const auto [first, last] = ends_of(*token);
    const Range<NodeId> range{client_of(first), client_of(last)};
    if (!failed() && range.max < range.min) fail_backwards(*token);
    return range;
}

// Takes durations, percentages, counts, and ranges of them from a line.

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
