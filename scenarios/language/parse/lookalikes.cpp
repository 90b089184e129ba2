// The table of characters that look like others.
#include "scenarios/language/parse/lookalikes.hpp"

#include "sim/base/text.hpp"

namespace whitewater::scenarios {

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
