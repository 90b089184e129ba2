// Splits lines into words, and joins them again.
#include "scenarios/language/hints/phrase.hpp"

#include <fmt/ranges.h>

#include <algorithm>

#include "scenarios/language/parse/lexer.hpp"
#include "scenarios/language/print/print.hpp"

namespace whitewater::scenarios {

namespace {

LineWords without_punctuation(std::string word) {
    constexpr std::string_view punctuation = ",;()[]{}";
    if (word.ends_with(':')) word.pop_back();
    for (char& character : word)
        if (punctuation.find(character) != std::string_view::npos) character = ' ';
    return pieces_of(word, ' ');
}

}  // namespace

LineWords pieces_of(std::string_view text, char separator) {
    LineWords pieces;
    while (!text.empty()) {
        const std::size_t end = std::min(text.find(separator), text.size());
        if (end > 0) pieces.emplace_back(text.substr(0, end));
        text.remove_prefix(std::min(end + 1, text.size()));
    }
    return pieces;
}

LineWords phrase_of(std::string_view line) {
    LineWords phrase;
    bool follows_group = false;
    for (const Token& token : lex_line(line, 1).tokens) {
        if (token.kind == Token::Kind::quoted) {
            phrase.push_back(scenarios::quoted(token.text));
            continue;
        }
        if (token.text.starts_with("//")) break;
        if (follows_group && token.text.find_first_of("([{") == 0) phrase.emplace_back("|");
        follows_group = token.text.find_first_of(")]}") != std::string::npos;
        for (const std::string& word : without_punctuation(token.text)) phrase.push_back(word);
    }
    return phrase;
}

std::string line_of(const LineWords& phrase) {
    return fmt::format("{}", fmt::join(phrase, " "));
}

std::string folded(std::string_view word) {
    std::string form;
    for (const char character : word) {
        const bool follows_letter = !form.empty() && form.back() >= 'a' && form.back() <= 'z';
        if (follows_letter && (character == '-' || character == '_')) continue;
        const bool is_capital = character >= 'A' && character <= 'Z';
        form += is_capital ? static_cast<char>(character - 'A' + 'a') : character;
    }
    return form;
}

}  // namespace whitewater::scenarios
