// Tests of sim/base/text.hpp.
#include "sim/base/text.hpp"

#include <gtest/gtest.h>

#include <string>

namespace whitewater::utf8_test {
namespace {

TEST(Utf8, AcceptsExactlyWhatTheStandardDoes) {
    for (const char* good :
         {"", "abc", "\xC2\x80", "\xDF\xBF", "\xE0\xA0\x80", "\xED\x9F\xBF", "\xEE\x80\x80",
          "\xEF\xBF\xBF", "\xF0\x90\x80\x80", "\xF4\x8F\xBF\xBF"})
        EXPECT_TRUE(is_utf8(good)) << good;
    for (const char* bad : {"\x80", "\xC0\xAF", "\xC1\xBF", "\xC2", "\xC2z", "\xE0\x9F\xBF",
                            "\xE1\x80", "\xED\xA0\x80", "\xF0\x8F\xBF\xBF", "\xF4\x90\x80\x80",
                            "\xF5\x80\x80\x80", "\xFF", "\xE1\x80z"})
        EXPECT_FALSE(is_utf8(bad)) << bad;
}

TEST(Utf8, MeasuresTheFirstCharacter) {
    EXPECT_EQ(character_size("abc"), 1u);
    EXPECT_EQ(character_size("\u00E9a"), 2u);
    EXPECT_EQ(character_size("\u20ACa"), 3u);
    EXPECT_EQ(character_size("\U0001F600a"), 4u);
    EXPECT_EQ(character_size(""), 0u);
    EXPECT_EQ(character_size("\xC3"), 0u);
    EXPECT_EQ(character_size("\x80z"), 0u);
}

TEST(Utf8, CountsCharactersNotBytes) {
    EXPECT_EQ(count_characters(""), 0u);
    EXPECT_EQ(count_characters("\u00E9a\u20AC\U0001F600"), 4u);
}

TEST(Utf8, FirstCharactersKeepsWholeCharacters) {
    const std::string text = "a\u20AC\u00E9";
    EXPECT_EQ(first_characters(text, 0), "");
    EXPECT_EQ(first_characters(text, 2), "a\u20AC");
    EXPECT_EQ(first_characters(text, 3), text);
    EXPECT_EQ(first_characters(text, 9), text);
}

TEST(Utf8, CodePointsHaveOneToFourBytes) {
    EXPECT_EQ(code_point("\x1B"), 0x1BU);
    EXPECT_EQ(code_point("\x9B"), 0x9BU);  // a single byte
    EXPECT_EQ(code_point("\xC2\x9B"), 0x9BU);
    EXPECT_EQ(code_point("\xE2\x80\xAE"), 0x202EU);
    EXPECT_EQ(code_point("\xF0\x9F\x98\x80"), 0x1F600U);
}

TEST(Utf8, PrefixAndSuffixSplitNoCharacter) {
    const std::string text = "a\u20ACb";
    EXPECT_EQ(utf8_prefix(text, 0), "");
    EXPECT_EQ(utf8_prefix(text, 3), "a");
    EXPECT_EQ(utf8_prefix(text, 4), "a\u20AC");
    EXPECT_EQ(utf8_prefix(text, 5), text);
    EXPECT_EQ(utf8_suffix(text, 0), "");
    EXPECT_EQ(utf8_suffix(text, 3), "b");
    EXPECT_EQ(utf8_suffix(text, 4), "\u20ACb");
    EXPECT_EQ(utf8_suffix(text, 5), text);
}

TEST(Utf8, PrefixAndSuffixOfMalformedTextStayInBounds) {
    const std::string text(9, '\x80');
    EXPECT_EQ(utf8_prefix(text, 4), "");
    EXPECT_EQ(utf8_suffix(text, 4), "");
}

}  // namespace
}  // namespace whitewater::utf8_test
