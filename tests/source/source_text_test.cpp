// Tests that code, prose, and words are found correctly.
#include "tests/source/source_text.hpp"

#include <gtest/gtest.h>

namespace whitewater::source::source_text_test {
namespace {

// Returns the words in the code of `text`.
std::string words_left(std::string_view text) {
    std::string left;
    for (const Word& word : words_of(code_of(text))) left += (left.empty() ? "" : " ") + word.name;
    return left;
}

TEST(CodeOf, BlanksComments) {
    EXPECT_EQ(words_left("int a; // float\nint b;"), "int a int b");
    EXPECT_EQ(words_left("int a; /* float\nfloat */ int b;"), "int a int b");
    EXPECT_EQ(words_left("int a; // no end"), "int a");
}

TEST(CodeOf, BlanksStringsAndCharacters) {
    EXPECT_EQ(words_left(R"x(f("float \" float", 'f', '\'', "// no comment"); g();)x"), "f g");
    EXPECT_EQ(words_left("f(R\"(float \" float)\"); g();"), "f g");
    EXPECT_EQ(words_left("f(R\"--(a)\" float)--\"); g();"), "f g");
}

TEST(CodeOf, AcceptsDigitSeparators) {
    EXPECT_EQ(words_left("int a = 1'000; int b = 0xFF'FF; int c;"),
              "int a 1 000 int b 0xFF FF int c");
}

TEST(CodeOf, BlanksPreprocessorLinesWithTheirContinuations) {
    EXPECT_EQ(words_left("#define F(x) \\\n  { float }\nint a;\n  #include <x>\nint b;"),
              "int a int b");
}

TEST(CodeOf, KeepsEveryCharacterInItsPlace) {
    const std::string text = "a /* b\n */ \"c\" d // e\nf";
    EXPECT_EQ(code_of(text), "a     \n    \" \" d     \nf");
}

TEST(WordsOf, JoinsNamespacesAndCountsLines) {
    const std::vector<Word> words = words_of("std::hash<int> x;\n::now a::b::c");
    ASSERT_EQ(words.size(), 8U);
    EXPECT_EQ(words[1].qualified, "std::hash");
    EXPECT_EQ(words[1].line, 1);
    EXPECT_EQ(words[4].qualified, "now");
    EXPECT_EQ(words[4].line, 2);
    EXPECT_EQ(words[7].qualified, "a::b::c");
}

TEST(LinesOf, IgnoresAFinalNewline) {
    EXPECT_EQ(lines_of("").size(), 0U);
    EXPECT_EQ(lines_of("a\n\nb\n").size(), 3U);
    EXPECT_EQ(lines_of("a\n\nb").size(), 3U);
}

}  // namespace
}  // namespace whitewater::source::source_text_test
