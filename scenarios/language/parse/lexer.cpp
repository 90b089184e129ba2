// Splits a line into words, quoted strings, symbols, and a comment.
#include "scenarios/language/parse/lexer.hpp"

#include <array>

#include "sim/base/text.hpp"

namespace whitewater::scenarios {

namespace {

bool is_space(char c) {
    return c == ' ' || c == '\t';
}

// Nearly all characters are of this kind, and a search reads a scenario for each run.
bool is_usual(char c) {
    return (c >= 'a' && c <= 'z') || is_digit(c) || c == '.' || c == '_' || c == '%';
}

// Longer symbols come first, so that "<->" is not read as "<" and "->".
// No scenario may contain the last three. They are symbols so that messages can name them.
constexpr std::array<std::string_view, 12> symbols = {
    "<->", "->", "!=", "<=", ">=", "==", "=>", "<>", "|", "=", "<", ">"};

std::string_view symbol_at(std::string_view text) {
    if (is_usual(text.front())) return {};
    for (const std::string_view symbol : symbols)
        if (text.starts_with(symbol)) return symbol;
    return {};
}

// Returns the name of a character that looks like a space, or like nothing, in an editor. Returns
// "" for other characters.
std::string_view deceptive_space(std::string_view character) {
    if (character == "\xC2\xA0") return "a no-break space (U+00A0)";
    if (character == "\xE2\x80\x8B") return "a zero-width space (U+200B)";
    if (character == "\xEF\xBB\xBF") return "a byte order mark (U+FEFF)";
    return {};
}

class LineLexer {
  public:
    LineLexer(std::string_view text, int number) : text_(text), number_(number) {}

    LexedLine lex() {
        line_.tokens.reserve(12);
        skip_space();
        line_.indent = column_ - 1;
        while (at_ < text_.size() && line_.mistake.empty() && !comment_starts()) {
            next_token();
            skip_space();
        }
        if (at_ < text_.size() && line_.mistake.empty()) take_comment();
        line_.tokens.push_back({Token::Kind::end, "", after_last_token()});
        return std::move(line_);
    }

  private:
    std::string_view rest() const { return text_.substr(at_); }

    void advance(std::size_t bytes) {
        column_ += columns_of(text_.substr(at_, bytes));
        at_ += bytes;
    }

    void skip_space() {
        for (; at_ < text_.size() && is_space(text_[at_]); ++at_) ++column_;
    }

    bool ordinal_starts() const {
        return !line_.tokens.empty() && at_ + 1 < text_.size() && text_[at_] == '#' &&
               is_digit(text_[at_ + 1]);
    }
    bool comment_starts() const { return text_[at_] == '#' && !ordinal_starts(); }

    void take_comment() {
        std::string_view comment = rest();
        while (is_space(comment.back()) || comment.back() == '\r') comment.remove_suffix(1);
        line_.comment = printable_lines(comment);
    }

    Spot after_last_token() const {
        if (line_.tokens.empty()) return {number_, line_.indent + 1, 1};
        const Spot& last = line_.tokens.back().at;
        return {number_, last.column + last.length, 1};
    }

    void mistake(Spot at, std::string message) {
        line_.mistake_at = at;
        line_.mistake = std::move(message);
    }

    void next_token() {
        if (text_[at_] == '"') return take_quoted();
        if (const std::string_view symbol = symbol_at(rest()); !symbol.empty()) {
            return take(Token::Kind::symbol, symbol.size());
        }
        if (text_[at_] == '#') return take(Token::Kind::ordinal, word_size(1));
        if (const std::size_t size = word_size(0); size > 0) take(Token::Kind::word, size);
    }

    void take(Token::Kind kind, std::size_t size) {
        const int column = column_;
        std::string word(text_.substr(at_, size));
        advance(size);
        if (line_.mistake.empty()) {
            line_.tokens.push_back({kind, std::move(word), {number_, column, column_ - column}});
        }
    }

    // Returns the size in bytes of the word that starts here. Its first `known` bytes are already
    // known to belong to it.
    std::size_t word_size(std::size_t known) {
        std::size_t size = known;
        int column = column_ + static_cast<int>(known);
        while (at_ + size < text_.size()) {
            if (is_usual(text_[at_ + size])) {
                ++size;
                ++column;
                continue;
            }
            const std::string_view left = text_.substr(at_ + size);
            if (is_space(left[0]) || left[0] == '"' || left[0] == '#') break;
            if (!symbol_at(left).empty()) break;
            const std::string_view character = left.substr(0, character_size(left));
            if (!check_character(character, column)) break;
            size += character.size();
            ++column;
        }
        return size;
    }

    bool check_character(std::string_view character, int column) {
        if (character.size() == 1 && controls_terminal(character)) {
            mistake({number_, column, 1},
                    fmt::format("control character 0x{0:02X} is not allowed; write \\x{0:02X} in "
                                "double quotes",
                                code_point(character)));
            return false;
        }
        if (const std::string_view name = deceptive_space(character); !name.empty()) {
            mistake({number_, column, 1},
                    fmt::format("this is {}; replace it with an ordinary space", name));
            return false;
        }
        return true;
    }

    void take_quoted() {
        const int start = column_;
        std::string value;
        advance(1);
        while (at_ < text_.size() && text_[at_] != '"') {
            if (text_[at_] == '\\') {
                if (!take_escape(value)) return;
                continue;
            }
            const std::string_view character = rest().substr(0, character_size(rest()));
            if (character.size() == 1 && !check_character(character, column_)) return;
            value += character;
            advance(character.size());
        }
        if (at_ == text_.size()) {
            const bool is_curly = value.contains("\xE2\x80\x9D") || value.contains("\xE2\x80\x9C");
            return mistake({number_, start, column_ - start},
                           fmt::format("this quote is not closed{}",
                                       is_curly ? "; a smart quote doesn't close it" : ""));
        }
        advance(1);
        line_.tokens.push_back(
            {Token::Kind::quoted, std::move(value), {number_, start, column_ - start}});
    }

    // Reads the escape that starts here and appends its character to `value`.
    bool take_escape(std::string& value) {
        const char letter = at_ + 1 < text_.size() ? text_[at_ + 1] : '\0';
        constexpr std::string_view letters = "\"\\ntr";
        constexpr std::string_view meanings = "\"\\\n\t\r";
        if (const auto found = letters.find(letter); found != std::string_view::npos) {
            value += meanings[found];
            advance(2);
            return true;
        }
        if (letter == 'x' && at_ + 3 < text_.size()) {
            if (const auto byte = whole_number<std::uint8_t>(text_.substr(at_ + 2, 2), 16)) {
                value += static_cast<char>(*byte);
                advance(4);
                return true;
            }
        }
        mistake({number_, column_, 2},
                "unknown escape; use one of \\\" \\\\ \\n \\t \\r \\x00..\\xFF");
        return false;
    }

    std::string_view text_;
    int number_;
    std::size_t at_ = 0;
    int column_ = 1;
    LexedLine line_;
};

}  // namespace

LexedLine lex_line(std::string_view text, int number) {
    return LineLexer(text, number).lex();
}

// The table of characters that look like others.

namespace {

// Where in a word a character is unlikely to be meant as text. Each value includes the next ones.
enum class SuspectPosition { anywhere, at_an_end, at_the_start, nowhere };

struct LookalikeRow {
    std::uint32_t first;
    std::uint32_t last;
    const char* name;
    const char* replacement;
    SuspectPosition where;
};

constexpr LookalikeRow lookalike_rows[] = {
    {'\'', '\'', "a single quote", "a plain \"", SuspectPosition::at_the_start},
    {0x2018, 0x201F, "a smart quote", "a plain \"", SuspectPosition::at_an_end},
    {0x00AB, 0x00AB, "a smart quote", "a plain \"", SuspectPosition::at_an_end},
    {0x00BB, 0x00BB, "a smart quote", "a plain \"", SuspectPosition::at_an_end},
    {0x2010, 0x2015, "a typographic dash", "'-'", SuspectPosition::at_an_end},
    {0x2212, 0x2212, "a typographic minus", "'-'", SuspectPosition::at_an_end},
    {0x2190, 0x21FF, "a typographic arrow", "'->' or '<->'", SuspectPosition::anywhere},
    {0x2794, 0x27BE, "a typographic arrow", "'->' or '<->'", SuspectPosition::anywhere},
    {0x27F5, 0x27FA, "a typographic arrow", "'->' or '<->'", SuspectPosition::anywhere},
    {0x2000, 0x200A, "a typographic space", "an ordinary space", SuspectPosition::anywhere},
    {0x202F, 0x202F, "a narrow no-break space", "an ordinary space", SuspectPosition::anywhere},
    {0x3000, 0x3000, "a wide space", "an ordinary space", SuspectPosition::anywhere},
    {0x2028, 0x2029, "a line separator", "an ordinary line break", SuspectPosition::anywhere},
    {0x00AD, 0x00AD, "an invisible character", "nothing", SuspectPosition::anywhere},
    {0x200C, 0x200F, "an invisible character", "nothing", SuspectPosition::at_an_end},
    {0x2060, 0x2060, "an invisible character", "nothing", SuspectPosition::anywhere},
    {0x0080, 0x009F, "a control character", "nothing", SuspectPosition::anywhere},
    {0x202A, 0x202E, "a control character", "nothing", SuspectPosition::anywhere},
    {0x2066, 0x2069, "a control character", "nothing", SuspectPosition::anywhere},
    {0x2026, 0x2026, "an ellipsis", "'..'", SuspectPosition::nowhere},
    {0x2260, 0x2265, "a typographic comparison", "'!=', '<=', or '>='", SuspectPosition::nowhere},
    {0x00B5, 0x00B5, "a micro sign", "'u'", SuspectPosition::nowhere},
    {0x03BC, 0x03BC, "a micro sign", "'u'", SuspectPosition::nowhere},
    {0xFF01, 0xFF5E, "a full-width character", "the ASCII one", SuspectPosition::nowhere},
};

// Returns the first character of the word that probably stands for one of the language, such as a
// smart quote. Within a key or a value, a dash may be meant as it is. So each row says where its
// characters are suspect. In the word at `mistake`, which the parser has rejected, they are suspect
// anywhere.
std::optional<Lookalike> lookalike_in(const Token& word, const Spot& mistake) {
    const bool is_wrong =
        mistake.column >= word.at.column && mistake.column < word.at.column + word.at.length;
    Spot spot{word.at.line, word.at.column, 1};
    for (std::string_view rest = word.text; !rest.empty(); ++spot.column) {
        const std::string_view character = rest.substr(0, character_size(rest));
        rest.remove_prefix(character.size());
        const std::uint32_t code = code_point(character);
        // The positions are ordered, so a row with `at_an_end` also matches the first character,
        // and one with `nowhere` matches only in a rejected word.
        SuspectPosition position = SuspectPosition::anywhere;
        if (spot.column == word.at.column)
            position = SuspectPosition::at_the_start;
        else if (rest.empty())
            position = SuspectPosition::at_an_end;
        for (const LookalikeRow& row : lookalike_rows)
            if (code >= row.first && code <= row.last && (is_wrong || row.where <= position))
                return Lookalike{spot, fmt::format("{} (U+{:04X})", row.name, code),
                                 fmt::format("replace it with {}", row.replacement)};
    }
    return std::nullopt;
}

}  // namespace

std::optional<Lookalike> first_lookalike(const LexedLine& line, const Spot& mistake) {
    for (const Token& token : line.tokens)
        if (token.kind == Token::Kind::word)
            if (auto lookalike = lookalike_in(token, mistake)) return lookalike;
    return std::nullopt;
}

}  // namespace whitewater::scenarios
