// Takes words and names from a line, and reports mistakes.
#include "scenarios/language/parse/cursor.hpp"

#include <fmt/ranges.h>

#include <algorithm>

#include "scenarios/language/parse/suggest.hpp"
#include "scenarios/language/print/print.hpp"
#include "sim/base/printable.hpp"

namespace whitewater::scenarios {

namespace {

constexpr std::string_view name_letters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_";

bool is_letter(char c) {
    return name_letters.find(c) != std::string_view::npos;
}

std::string_view words_of(Meaning meaning) {
    return name_in<Meaning::unknown>(
        std::array{"nodes", "a time", "a term", "an operation", "something else"}, meaning);
}

bool is_name(std::string_view word) {
    return is_letter(word[0]) && std::all_of(word.begin(), word.end(), [](char c) {
               return is_letter(c) || (c >= '0' && c <= '9') || c == '-';
           });
}

}  // namespace

Cursor::Cursor(const LexedLine& line, Scope& scope) : tokens_(line.tokens), scope_(scope) {
    if (!line.mistake.empty()) fail(line.mistake_at, line.mistake);
}

const Token& Cursor::peek(std::size_t ahead) const {
    const std::size_t last = tokens_.size() - 1;
    return tokens_[failed() ? last : std::min(next_ + ahead, last)];
}

bool Cursor::is(std::string_view word, std::size_t ahead) const {
    const Token& token = peek(ahead);
    return token.kind != Token::Kind::quoted && token.kind != Token::Kind::end &&
           token.text == word;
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
    if (token.kind == Token::Kind::quoted) return quoted(token.text);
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

std::string Cursor::text(std::string_view what) {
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
    if (binding == nullptr) return false;
    if (binding->meaning != meaning && binding->meaning != Meaning::unknown) {
        fail(token.at, fmt::format("'{}' names {}, not {}", token.text, words_of(binding->meaning),
                                   words_of(meaning)));
    }
    return true;
}

std::string Cursor::defined_name(Meaning meaning) {
    const auto token = take_word("the name of " + std::string(words_of(meaning)));
    if (!token || is_defined(*token, meaning)) return token ? token->text : "";
    if (const int later = scope_.bound_later_on(token->text); later > 0) {
        fail(token->at,
             fmt::format("'{}' is used before it is defined on line {}", token->text, later));
        return "";
    }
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

}  // namespace whitewater::scenarios
