// Tests how text is wrapped for a terminal.
#include "scenarios/host/text_lines.hpp"

#include <gtest/gtest.h>

#include "tools/whitewater/support/output/wrap.hpp"

namespace whitewater::tools::text_lines_test {
namespace {

TEST(TextLines, WrapAtSpacesAndNeverWithinAWord) {
    EXPECT_EQ(wrapped("one two three", 20, 2), "one two three");
    EXPECT_EQ(wrapped("one two three", 7, 2), "one two\n  three");
    EXPECT_EQ(wrapped("one two three", 6, 2), "one\n  two\n three");
    EXPECT_EQ(wrapped("a abcdefghij b", 4, 1), "a\n abcdefghij\n b");
    EXPECT_EQ(wrapped("★★ ★ ★", 4, 0), "★★ ★\n★");
    EXPECT_EQ(wrapped("  indented  ", 9, 2), " indented");
    EXPECT_EQ(wrapped("", 4, 2), "");
}

TEST(TextLines, WrapEachLineUnderItself) {
    EXPECT_EQ(wrapped_lines("  one two three\nfour\n", 10), "  one two\n    three\nfour\n");
    EXPECT_EQ(wrapped_lines("\none two", 5), "\none\n  two");
    EXPECT_EQ(wrapped_lines("one two three", 0), "one two three");
}

TEST(TextLines, KeepALineAboveItsCarets) {
    EXPECT_EQ(wrapped_lines("  one two three\n          ^^^^^\n", 10),
              "  one two three\n          ^^^^^\n");
}

TEST(TextLines, ContinueACommandOnlyBetweenTheWordsOfAShell) {
    EXPECT_EQ(wrapped_lines("  whitewater run x --set 'a b'\\''c d'   # my Raft\n", 28),
              "  whitewater run x \\\n    --set 'a b'\\''c d'\n    # my Raft\n");
    EXPECT_EQ(wrapped_lines("  whitewater run $'a\\' b c d e f g h i' x\n", 20),
              "  whitewater run \\\n    $'a\\' b c d e f g h i' \\\n    x\n");
}

TEST(TextLines, WrapTheCommentOfAScenarioButNoStep) {
    const char* const scenario = "# one two\n# three four\n\nawait leader within 5s\n";
    EXPECT_EQ(with_wrapped_comment(scenario, 15),
              "# one two three\n# four\n\nawait leader within 5s\n");
    EXPECT_EQ(with_wrapped_comment(scenario, 0), scenario);
    EXPECT_EQ(without_first_comment(scenario), "await leader within 5s\n");
}

}  // namespace
}  // namespace whitewater::tools::text_lines_test
