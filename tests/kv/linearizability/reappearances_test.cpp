// Tests the sentences about values that came back more often than they were written.
#include "kv/linearizability/explain/sentence.hpp"

#include <gtest/gtest.h>

#include "kv/linearizability/checker.hpp"
#include "kv/linearizability/explain/observed.hpp"
#include "tests/kv/linearizability/brute_force.hpp"
#include "tests/kv/linearizability/intervals.hpp"
#include "tests/kv/linearizability/mentions.hpp"
#include "tests/kv/linearizability/random_history.hpp"
#include "tests/support/scale.hpp"

namespace whitewater::linearizability::reappearances_test {
namespace {

using testing::scaled;

std::string sentence(const std::vector<Interval>& intervals) {
    const Verdict verdict = check(history_of(intervals));
    return verdict.violation ? verdict.violation->sentence : "no violation";
}

TEST(Reappearances, AreLimitedByTheWritesThatWereOpen) {
    EXPECT_TRUE(
        mentions(sentence({{1, put("1"), done(), 0, 1},
                           {1, put("2"), done(), 2, 20},
                           {3, put("3"), done(), 3, 21},
                           {4, get(), saw("2"), 4, 5},
                           {4, get(), saw("3"), 6, 7},
                           {5, get(), saw("2"), 8, 9}}),
                 {"c5's get of x returned \"2\" at 0.009s", "\"2\" twice",
                  "c1's put of \"1\" to x took effect", "c4's get of x returned \"2\" at 0.005s",
                  "c4's get of x saw \"3\"", "only one operation", "c1's put of \"2\" to x"}));
}

TEST(Reappearances, AreCountedFromTheInitialValueOn) {
    EXPECT_TRUE(
        mentions(sentence({{1, put("1"), done(), 0, 20},
                           {2, put("2"), done(), 1, 21},
                           {3, get(), saw("1"), 2, 3},
                           {3, get(), saw("2"), 4, 5},
                           {3, get(), saw("1"), 6, 7}}),
                 {"c3's get of x returned \"1\" at 0.007s", "\"1\" twice",
                  "before c3's get of x returned \"1\" at 0.003s", "c3's get of x saw \"2\"",
                  "only one operation", "c1's put of \"1\" to x"}));
}

TEST(Reappearances, AreShownByACasThatReplacedTheValue) {
    EXPECT_TRUE(mentions(sentence({{1, put("1"), unknown(), 0},
                                   {2, put("1"), unknown(), 1},
                                   {3, cas("1", "2"), done(), 2, 3},
                                   {3, cas("1", "2"), done(), 4, 5},
                                   {3, cas("1", "2"), done(), 6, 7}}),
                         {"succeeded at 0.007s", "\"1\" 3 times", "succeeded at 0.003s",
                          "took effect", "succeeded at 0.005s", "took effect", "only 2 operations",
                          "c1's put of \"1\" to x", "c2's put of \"1\" to x"}));
}

// The later put of "2" can't explain the first get, but it could explain one after it.
TEST(Reappearances, AreDatedByTheFirstAnswerThatShowsThem) {
    EXPECT_TRUE(
        mentions(sentence({{1, put("2"), unknown(), 0},
                           {2, put("4"), done(), 1, 2},
                           {3, get(), saw("2"), 3, 4},
                           {2, put("2"), done(), 5, 6},
                           {3, get(), saw("2"), 7, 8},
                           {4, put("4"), unknown(), 9},
                           {3, get(), saw("4"), 10, 11},
                           {3, get(), saw("2"), 12, 13}}),
                 {"c3's get of x returned \"2\" at 0.013s", "\"2\" twice",
                  "c2's put of \"4\" to x took effect", "c3's get of x returned \"2\" at 0.004s",
                  "c3's get of x saw \"4\"", "only one operation", "c1's put of \"2\" to x"}));
}

// The cas of unknown outcome could have written "3", but only if the key had still held "2".
TEST(Reappearances, AreNotExplainedByACasThatCouldNotSucceed) {
    const std::vector<Interval> bad = {{1, cas("2", "3"), unknown(), 0},
                                       {2, put("2"), done(), 1, 2},
                                       {2, put("1"), done(), 3, 4},
                                       {3, get(), saw("3"), 5, 6}};
    EXPECT_TRUE(mentions(
        sentence(bad),
        {"c3's get of x returned \"3\" at 0.006s",
         "c2's put of \"1\" to x was acknowledged at 0.004s", "nothing could have set it to \"3\"",
         "c1's cas of x from \"2\" to \"3\"", "did not hold \"2\""}));
    // Unless another cas could restore that value.
    EXPECT_EQ(sentence({{1, cas("2", "3"), unknown(), 0},
                        {2, put("2"), done(), 1, 2},
                        {2, put("1"), done(), 3, 4},
                        {4, cas("1", "2"), unknown(), 5},
                        {3, get(), saw("3"), 6, 7}}),
              "no violation");
}

TEST(Reappearances, IncludeThoseOfAMissingKey) {
    EXPECT_TRUE(
        mentions(sentence({{1, remove(), unknown(), 0},
                           {2, put("1"), done(), 1, 2},
                           {3, get(), saw_none(), 3, 4},
                           {3, get(), saw("1"), 5, 6}}),
                 {"c3's get of x returned \"1\" at 0.006s", "c3's get of x returned none at 0.004s",
                  "nothing after that could have set it to \"1\""}));
    EXPECT_TRUE(
        mentions(sentence({{1, remove(), unknown(), 0},
                           {2, put("1"), done(), 1, 2},
                           {3, get(), saw_none(), 3, 4},
                           {2, put("1"), done(), 5, 6},
                           {3, get(), saw_none(), 7, 8}}),
                 {"c3's get of x returned none at 0.008s", "removed twice",
                  "c2's put of \"1\" to x took effect", "c3's get of x returned none at 0.004s",
                  "c2's put of \"1\" to x took effect", "only one operation", "c1's remove of x"}));
}

Shape with_few_values(std::uint64_t seed) {
    Shape shape{.seed = seed, .operations = 8 + static_cast<std::uint32_t>(seed % 12)};
    shape.clients = 2 + static_cast<std::uint32_t>(seed / 12 % 4);
    shape.values = 2 + static_cast<std::uint32_t>(seed / 48 % 2);
    shape.lost = Ratio::percent(25);
    shape.appends = seed % 5 == 0 ? 1 : 0;
    shape.swaps = 3;
    return shape;
}

std::string said_of(const History& history, std::uint32_t culprit) {
    Reduced reduced;
    reduced.turn.culprit = culprit;
    const Position end = history.operations()[culprit].return_position;
    for (std::uint32_t i = 0; i < history.size(); ++i)
        if (history.operations()[i].call_position < end)
            reduced.turn.until_culprit.refs.push_back({i});
    return came_back_too_often(history, reduced);
}

// If there is an order, there must be no sentence about any answer, because a sentence claims only
// what is certain.
TEST(Reappearances, AreNeverReportedForALinearizableHistory) {
    std::uint64_t answers = 0;
    for (std::uint64_t seed = 0; seed < scaled(4'000); ++seed) {
        const History history = random_history(with_few_values(seed)).history;
        for (std::uint32_t i = 0; i < history.size(); ++i) {
            if (!shows_value(history.operations()[i])) continue;
            ++answers;
            EXPECT_EQ(said_of(history, i), "") << seed;
        }
    }
    EXPECT_GT(answers, scaled(10'000));
}

TEST(Reappearances, ExplainManyViolations) {
    std::uint64_t explained = 0;
    for (std::uint64_t seed = 0; seed < 4'000; ++seed) {
        Shape shape = with_few_values(seed);
        shape.lies = Ratio::percent(10);
        const History history = random_history(shape).history;
        for (std::uint32_t i = 0; i < history.size(); ++i)
            if (shows_value(history.operations()[i]) && !said_of(history, i).empty()) {
                ++explained;
                EXPECT_FALSE(BruteForce(history).finds_an_order()) << seed;
            }
    }
    EXPECT_GT(explained, 300u);
}

}  // namespace
}  // namespace whitewater::linearizability::reappearances_test
