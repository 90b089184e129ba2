// Matches a pattern by backtracking, and fills in its placeholders.
#include "scenarios/language/hints/pattern.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <span>

#include "scenarios/language/parse/lexer.hpp"
#include "scenarios/language/print/print.hpp"
#include "scenarios/language/quantity.hpp"
#include "scenarios/language/vocabulary.hpp"
#include "sim/base/text.hpp"

namespace whitewater::scenarios {

namespace {

bool is_placeholder(std::string_view word) {
    return word.size() == 1 && word[0] >= 'A' && word[0] <= 'Z';
}

bool is_negation(std::string_view word) {
    return word == "no" || word == "not" || word == "never" || word == "cannot" || word == "!=" ||
           word.ends_with("n't");
}

// Returns true if `word` can stand for this part of an idiom. The comment on Idiom lists the
// letters. A range such as "n1..n3" or "1s..2s" is judged by its lower end.
bool fits_part(const IdiomPattern::Part& part, std::string_view word, const Scope& scope) {
    const std::string_view lower_end = word.substr(0, word.find(".."));
    switch (part.placeholder) {
        case 0:  // no placeholder, but a list of words
            return std::ranges::contains(part.choices, folded(word));
        case '.':
            // These words are dropped, and dropping "not" would suggest the opposite of the line.
            return !is_negation(word);
        case 'A':
        case 'B':
            return read_address(lower_end).letter != 0 || value_for<Pick>(word).has_value() ||
                   scope.find(word) != nullptr;
        case 'C':
            return read_address(lower_end).letter == 'c';
        case 'D':
        case 'E':
            return read_duration(lower_end).value.has_value();
        case 'N':
            return read_count(word).value.has_value();
        case 'P':
            return read_ratio(word).value.has_value();
        case 'O':
            return value_for<Comparison>(word).has_value();
        case 'K':
        case 'V':
            return !value_for<Comparison>(word).has_value() && !is_negation(word);
        case 'W':
            return word == "expect" || word == "await" || word == "always" || word == "never";
        default:  // X and Y
            return true;
    }
}

class PhraseMatcher {
  public:
    PhraseMatcher(std::string_view meant, const Scope& scope) : meant_(meant), scope_(scope) {}

    // Adds a rewording for each way in which the remaining parts match the remaining words.
    void match(std::span<const IdiomPattern::Part> parts, std::span<const std::string> words,
               std::size_t dropped) {
        if (parts.empty()) {
            if (words.empty()) rewordings_.push_back({filled_lines(), dropped});
            return;
        }
        const IdiomPattern::Part& part = parts.front();
        const bool repeats = std::string_view("ABXY.").contains(part.placeholder);
        const std::size_t most = repeats ? words.size() : std::min<std::size_t>(words.size(), 1);
        // Let the part take one more word in each round. Earlier rounds have checked the other
        // words, and once a word doesn't fit, no longer match can.
        for (std::size_t count = part.is_optional ? 0 : 1; count <= most; ++count) {
            if (count > 0 && !fits_part(part, words[count - 1], scope_)) return;
            captures_[part.placeholder] = words.first(count);
            match(parts.subspan(1), words.subspan(count),
                  part.placeholder == '.' ? dropped + count : dropped);
        }
    }

    const std::vector<Rewording>& rewordings() const { return rewordings_; }

  private:
    // Returns the words for a word of `meant`. A quantity may have a prefix, such as a sign.
    LineWords filled_word(const std::string& word) const {
        if (word == "+D" || word == "-D" || word == "-P" || word == "c1..cN")
            return {word.substr(0, word.size() - 1) + captures_.at(word.back()).front()};
        if (!is_placeholder(word) || !captures_.contains(word[0])) return {word};
        const std::span<const std::string> capture = captures_.at(word[0]);
        return {capture.begin(), capture.end()};
    }

    std::vector<std::string> filled_lines() const {
        std::vector<std::string> lines;
        for (const std::string& line : pieces_of(meant_, '\n')) {
            LineWords phrase;
            for (const std::string& word : pieces_of(line, ' '))
                phrase.append_range(filled_word(word));
            lines.push_back(line.substr(0, line.find_first_not_of(' ')) + line_of(phrase));
        }
        return lines;
    }

    std::string_view meant_;
    const Scope& scope_;
    std::map<char, std::span<const std::string>> captures_;
    std::vector<Rewording> rewordings_;
};

}  // namespace

IdiomPattern::IdiomPattern(const Idiom& idiom) : meant_(idiom.meant) {
    for (std::string word : pieces_of(idiom.guess, ' ')) {
        Part& part = parts_.emplace_back();
        part.is_optional = word.ends_with('?') || word == "X" || word == "Y" || word == "...";
        if (word.ends_with('?')) word.pop_back();
        if (is_placeholder(word) || word == "...")
            part.placeholder = word[0];
        else
            part.choices = pieces_of(folded(word), ',');
    }
}

std::vector<Rewording> IdiomPattern::reword(const LineWords& phrase, const Scope& scope) const {
    PhraseMatcher matcher(meant_, scope);
    matcher.match(parts_, phrase, 0);
    return matcher.rewordings();
}

// Splits lines into words, and joins them again.

namespace {

LineWords without_punctuation(std::string word) {
    constexpr std::string_view punctuation = ",;()[]{}";
    if (word.ends_with(':')) word.pop_back();
    for (char& character : word)
        if (punctuation.contains(character)) character = ' ';
    return pieces_of(word, ' ');
}

}  // namespace

LineWords pieces_of(std::string_view text, char separator) {
    const std::vector<std::string_view> pieces = parts_between(text, {&separator, 1});
    return {pieces.begin(), pieces.end()};
}

LineWords phrase_of(std::string_view line) {
    LineWords phrase;
    bool follows_group = false;
    for (const Token& token : lex_line(line, 1).tokens) {
        if (token.kind == Token::Kind::quoted) {
            phrase.push_back(string_literal(token.text));
            continue;
        }
        if (token.text.starts_with("//")) break;
        if (follows_group && token.text.find_first_of("([{") == 0) phrase.emplace_back("|");
        follows_group = token.text.find_first_of(")]}") != std::string::npos;
        phrase.append_range(without_punctuation(token.text));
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
        form += in_lower_case(character);
    }
    return form;
}

}  // namespace whitewater::scenarios
