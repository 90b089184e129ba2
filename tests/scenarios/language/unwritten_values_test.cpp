// Conditions about values that no operation writes are likely typos.
#include "scenarios/language/lint/warnings.hpp"

#include <gtest/gtest.h>

#include "tests/scenarios/language/reading.hpp"

namespace whitewater::scenarios::unwritten_values_test {
namespace {

TEST(UnwrittenValues, PointAtTheValueAndSuggestACorrection) {
    expect_warning(
        "await leader as old within 2s\n"
        "c1 put x stranded via old\n"
        "never committed strandet for 1s\n",
        "3:17", "no operation writes 'strandet'; did you mean 'stranded'? known: stranded");
}

// Checks that the line causes exactly one warning after some operations.
void expect_unwritten(const std::string& line, const std::string& message) {
    const auto found =
        warnings("c1 put x 1\nc1 put city \"New York\"\nc1 append list a\n" + line + "\n");
    ASSERT_EQ(found.size(), 1U) << line;
    EXPECT_EQ(found[0], "4:" + std::string(message).insert(message.find(' '), " warning:"));
}

TEST(UnwrittenValues, AreFoundInEveryConditionAndOutcome) {
    expect_unwritten("expect committed 3 on n1",
                     "18: no operation writes '3'; known: 1 \"New York\" a");
    expect_unwritten("await log of n1 holds b within 1s",
                     "23: no operation writes 'b'; known: 1 \"New York\" a");
    expect_unwritten("always log of all lacks New",
                     "25: no operation writes 'New'; known: 1 \"New York\" a");
    expect_unwritten("expect store of n1 lacks town",
                     "26: no operation writes the key 'town'; known: city list x");
    expect_unwritten(
        "expect store of n1 holds citi = 1",
        "26: no operation writes the key 'citi'; did you mean 'city'? known: city list x");
    expect_unwritten("expect store of n1 holds x = 2",
                     "30: no operation writes '2' to 'x'; known: 1");
    expect_unwritten("c1 get x -> 2 or none", "13: no operation writes '2' to 'x'; known: none 1");
    expect_unwritten("c1 get x -> null",
                     "13: no operation writes 'null' to 'x'; did you mean 'none'? known: none 1");
    expect_unwritten("c1 cas x 7 2 -> ok", "10: no operation writes '7' to 'x'; known: 1 2");
}

TEST(UnwrittenValues, MayBeAbsentOrExpectedToMismatch) {
    EXPECT_TRUE(
        warnings("c1 get x -> none\nc1 put x 1\nc1 cas x 7 2 -> failed\nc1 cas x 7 2\n").empty());
    // The write may come later.
    EXPECT_TRUE(warnings("never committed 1 for 1s\nc1 put x 1\n").empty());
}

TEST(UnwrittenValues, AnythingCanBeInAKeyThatIsAppendedTo) {
    EXPECT_TRUE(warnings("c1 append x a\nc1 append x b\nc1 get x -> ab\n"
                         "expect store of n1 holds x = abab\n")
                    .empty());
    EXPECT_EQ(warnings("c1 append x a\nexpect log of n1 holds ab\n").size(), 1U);
}

TEST(UnwrittenValues, LoadsWriteTheirOwnKeysAndValues) {
    const std::string load = "load c1 put 50% get 50% on 5 keys every 5ms\nstop load\n";
    EXPECT_TRUE(warnings(load + "expect committed v1.3\nexpect store of n1 lacks k5\n"
                                "c1 get z -> v1.12\n")
                    .empty());
    EXPECT_EQ(warnings(load + "expect store of n1 lacks k6\n").size(), 1U);
    EXPECT_EQ(warnings(load + "expect store of n1 lacks k2\n").size(), 1U);
    EXPECT_EQ(warnings(load + "expect committed x1\n").size(), 1U);
    const std::string reads = "load c1 get 100% on 5 keys every 5ms\nstop load\n";
    EXPECT_EQ(warnings(reads + "expect store of n1 lacks x\n").size(), 1U);
    EXPECT_EQ(warnings(reads + "expect committed v1.3\n").size(), 1U);
}

}  // namespace
}  // namespace whitewater::scenarios::unwritten_values_test
