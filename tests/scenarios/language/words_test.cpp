// Tokens, quantities, suggestions, and reserved words.
#include <gtest/gtest.h>

#include "scenarios/language/parse/lexer.hpp"
#include "scenarios/language/parse/suggest.hpp"
#include "scenarios/language/quantity.hpp"
#include "scenarios/language/vocabulary.hpp"

namespace whitewater::scenarios::words_test {
namespace {

// Returns "kind:text@column+length" for each token.
std::string tokens_of(std::string_view line) {
    constexpr std::string_view kinds[] = {"word", "quoted", "symbol", "ordinal", "end"};
    std::string text;
    for (const Token& token : lex_line(line, 1).tokens) {
        text += fmt::format("{}:{}@{}+{} ", kinds[static_cast<int>(token.kind)], token.text,
                            token.at.column, token.at.length);
    }
    return text;
}

TEST(Lexer, SpacesAndSymbolsSeparateWords) {
    EXPECT_EQ(tokens_of("wait  5ms"), "word:wait@1+4 word:5ms@7+3 end:@10+1 ");
    EXPECT_EQ(tokens_of("n1->n2"), "word:n1@1+2 symbol:->@3+2 word:n2@5+2 end:@7+1 ");
    EXPECT_EQ(tokens_of("a<->b"), "word:a@1+1 symbol:<->@2+3 word:b@5+1 end:@6+1 ");
    EXPECT_EQ(tokens_of("a|b"), "word:a@1+1 symbol:|@2+1 word:b@3+1 end:@4+1 ");
    EXPECT_EQ(tokens_of("x<=1!=2>=3"),
              "word:x@1+1 symbol:<=@2+2 word:1@4+1 symbol:!=@5+2 word:2@7+1 symbol:>=@8+2 "
              "word:3@10+1 end:@11+1 ");
    EXPECT_EQ(tokens_of("-50ms..50ms pre-vote"),
              "word:-50ms..50ms@1+11 word:pre-vote@13+8 end:@21+1 ");
}

TEST(Lexer, ColumnsCountCharactersNotBytes) {
    EXPECT_EQ(tokens_of("\"über\" n1"), "quoted:über@1+6 word:n1@8+2 end:@10+1 ");
}

TEST(Lexer, QuotesMayContainAnyCharactersAndEscapes) {
    EXPECT_EQ(lex_line(R"("a # b" x)", 1).tokens[0].text, "a # b");
    EXPECT_EQ(lex_line(R"("\"\\\n\t\r\x00\x7f")", 1).tokens[0].text,
              std::string("\"\\\n\t\r\0\x7F", 7));
    EXPECT_EQ(lex_line(R"("\xE2\x80\xAE")", 1).tokens[0].text, "\xE2\x80\xAE");
    EXPECT_EQ(lex_line("\"\xE2\x80\xAE\"", 1).tokens[0].text, "\xE2\x80\xAE");
    EXPECT_EQ(lex_line(R"("")", 1).tokens[0].text, "");
    EXPECT_EQ(lex_line(R"("")", 1).tokens[0].kind, Token::Kind::quoted);
}

TEST(Lexer, OnlyACallMayHaveAnyBytes) {
    for (const char* step : {R"(c1 put x "\xE2\x80")", R"(c1 get "\x80")"}) {
        const Result<Scenario> wrong = parse(step, "");
        ASSERT_FALSE(wrong) << step;
        EXPECT_EQ(wrong.errors().front().message, "these escapes are not valid UTF-8");
    }
    const Result<Scenario> call = parse(
        "application Bank\n"
        R"(c1 call "\x80" -> "\xFF")",
        "");
    ASSERT_TRUE(call);
    EXPECT_EQ(call.value().steps.front().text, R"(c1 call "\x80" -> "\xFF")");
}

TEST(Lexer, MistakesInQuotesAreFound) {
    EXPECT_NE(lex_line("put \"x", 1).mistake, "");
    EXPECT_EQ(lex_line("put \"x", 1).mistake_at.column, 5);
    EXPECT_NE(lex_line(R"("\q")", 1).mistake, "");
    EXPECT_NE(lex_line(R"("\x4")", 1).mistake, "");
    EXPECT_NE(lex_line(R"("\)", 1).mistake, "");
    EXPECT_NE(lex_line("\"a\x01\"", 1).mistake, "");
}

TEST(Lexer, CharactersThatLookLikeSpacesAreNamed) {
    const std::string space = lex_line("wait\xC2\xA0 5ms", 1).mistake;
    EXPECT_TRUE(space.contains("no-break space (U+00A0)")) << space;
    const std::string control = lex_line("wait\x01", 1).mistake;
    EXPECT_TRUE(control.contains("\\x01")) << control;
}

TEST(Lexer, AHashStartsACommentUnlessADigitFollowsAWord) {
    EXPECT_EQ(lex_line("heal # all", 1).comment, "# all");
    EXPECT_EQ(lex_line("heal# all  ", 1).comment, "# all");
    EXPECT_EQ(lex_line("#1 first", 1).comment, "#1 first");
    EXPECT_EQ(tokens_of("drop any #3 from"),
              "word:drop@1+4 word:any@6+3 ordinal:#3@10+2 word:from@13+4 end:@17+1 ");
}

TEST(Quantity, DurationsAreExactToTheMicrosecond) {
    const std::vector<std::pair<std::string_view, std::int64_t>> table = {
        {"0s", 0},
        {"250us", 250},
        {"5ms", 5'000},
        {"5 ms", 5'000},
        {"1.5ms", 1'500},
        {"0.001ms", 1},
        {"2s", 2'000'000},
        {"2.500s", 2'500'000},
        {"1.204567s", 1'204'567},
        {"1.2045670s", 1'204'567},
        {"-50ms", -50'000},
        {"+200ms", 200'000},
        {"1000000s", 1'000'000'000'000}};
    for (const auto& [word, us] : table) {
        ASSERT_TRUE(read_duration(word).value) << word;
        EXPECT_EQ(read_duration(word).value->us, us) << word;
    }
}

// Checks that a quantity was refused with a message that quotes the word and contains `part`.
template <class T>
void expect_refused(const Quantity<T>& quantity, std::string_view word, std::string_view part) {
    EXPECT_FALSE(quantity.value) << word;
    EXPECT_TRUE(quantity.problem.starts_with(fmt::format("'{}' ", word))) << quantity.problem;
    EXPECT_TRUE(quantity.problem.contains(part)) << quantity.problem;
}

TEST(Quantity, AnInvalidDurationIsRefusedWithAReason) {
    for (const std::string_view word :
         {"", "s", "ms", "5", "-s", "1.s", ".5s", "1..5s", "5 5s", "1e3s", "0x5s", "5d", "5µs",
          "--5s", "1,5s", "infs", "2sec"})
        expect_refused(read_duration(word), word, "not a duration");
    expect_refused(read_duration("0.5us"), "0.5us", "too precise");
    for (const std::string_view word : {"1000001s", "99999999999999999999us"})
        expect_refused(read_duration(word), word, "1000000s");
}

TEST(Quantity, PercentagesAreWholeMillionths) {
    EXPECT_EQ(read_ratio("5%").value->ppm, 50'000);
    EXPECT_EQ(read_ratio("0.25%").value->ppm, 2'500);
    EXPECT_EQ(read_ratio("0.0001%").value->ppm, 1);
    EXPECT_EQ(read_ratio("100%").value->ppm, 1'000'000);
    EXPECT_EQ(read_ratio("-1%").value->ppm, -10'000);
    for (const std::string_view word : {"101%", "99999999999999999999%"})
        expect_refused(read_ratio(word), word, "more than 100%");
    expect_refused(read_ratio("-101%"), "-101%", "less than -100%");
    expect_refused(read_ratio("0.00001%"), "0.00001%", "too precise");
    for (const std::string_view word : {"5", "%"})
        expect_refused(read_ratio(word), word, "not a percentage");
}

TEST(Quantity, CountsFitIntoSixtyFourBits) {
    EXPECT_EQ(read_count("18446744073709551615").value, 18446744073709551615ULL);
    expect_refused(read_count("18446744073709551616"), "18446744073709551616", "too large");
    expect_refused(read_count("-1"), "-1", "not a whole number");
}

TEST(Quantity, SizesAreReadBackAsTheyArePrinted) {
    for (const std::string_view word : {"1B", "1023B", "64KiB", "1MiB", "1025KiB", "1024MiB"}) {
        ASSERT_TRUE(read_size(word).value) << word;
        EXPECT_EQ(size_to_text(*read_size(word).value), word);
    }
    expect_refused(read_size("1025MiB"), "1025MiB", "1024MiB");
    expect_refused(read_size("64KB"), "64KB", "not a size");
}

TEST(Suggestion, CountsInsertionsDeletionsReplacementsAndSwaps) {
    EXPECT_EQ(edit_distance("mate", "mate"), 0u);
    EXPECT_EQ(edit_distance("mte", "mate"), 1u);
    EXPECT_EQ(edit_distance("maate", "mate"), 1u);
    EXPECT_EQ(edit_distance("mzte", "mate"), 1u);
    EXPECT_EQ(edit_distance("amte", "mate"), 1u);
    EXPECT_EQ(edit_distance("", "mate"), 4u);
    EXPECT_EQ(edit_distance("kitten", "sitting"), 3u);
    EXPECT_EQ(edit_distance("abc", "cba"), 2u);
}

TEST(Suggestion, ReturnsTheClosestWordIfItIsCloseEnough) {
    EXPECT_EQ(closest("mte", {"old", "mate", "n1"}), "mate");
    EXPECT_EQ(closest("partitoin", {"partition", "position"}), "partition");
    EXPECT_EQ(closest("xyzzy", {"old", "mate", "n1"}), "");
    EXPECT_EQ(closest("q", {"n1", "x"}), "");
    EXPECT_EQ(did_you_mean("mte", {"mate"}), "; did you mean 'mate'?");
    EXPECT_EQ(did_you_mean("zzz", {"mate"}), "");
}

TEST(Vocabulary, ReservesTheWordsOfTheLanguageButNoOrdinaryNames) {
    for (const std::string_view word :
         {"nodes", "learners", "spares", "clients", "client", "limit", "seed", "raft", "network",
          "disk", "clock", "closing", "mutation", "must", "log"}) {
        EXPECT_TRUE(is_reserved(word)) << word;
    }
    for (const std::string_view word : step_words())
        EXPECT_EQ(is_reserved(word), word != "elect" && word != "repeat" && word != "damage" &&
                                         word != "backup" && word != "restore" && word != "apply" &&
                                         word != "kill" && word != "do" && word != "force" &&
                                         word != "upgrade" && word != "downgrade")
            << word;
    for (const std::string_view word : {"leader", "among", "within", "tearing", "append_entries",
                                        "candidate", "brutal", "any", "via", "refused", "rots"}) {
        EXPECT_TRUE(is_reserved(word)) << word;
    }
    for (const std::string_view word :
         {"old", "new", "mate", "first", "other", "boss", "lonely", "left", "right", "victim", "a",
          "b", "one", "now", "times"}) {
        EXPECT_FALSE(is_reserved(word)) << word;
    }
}

}  // namespace
}  // namespace whitewater::scenarios::words_test
