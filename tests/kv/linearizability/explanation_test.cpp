// Tests what the checker says about a bad history: the sentence, the core, and the longest order.
#include <gtest/gtest.h>

#include "kv/linearizability/checker.hpp"
#include "tests/kv/linearizability/intervals.hpp"
#include "tests/kv/linearizability/mentions.hpp"
#include "tests/kv/linearizability/random_history.hpp"
#include "tests/support/scale.hpp"

namespace whitewater::linearizability::explanation_test {
namespace {

using testing::scaled;

Violation violation_of(const std::vector<Interval>& intervals, Value initial = {}) {
    const Verdict verdict = check(history_of(intervals, std::move(initial)));
    EXPECT_EQ(verdict.judgement, Judgement::not_linearizable);
    return verdict.violation.value_or(Violation{});
}

TEST(Explanation, NamesAStaleRead) {
    const Violation violation = violation_of({{1, put("3"), done(), 0, 1},
                                              {1, put("5"), done(), 1180, 1190},
                                              {3, get(), saw("5"), 1191, 1192},
                                              {2, get(), saw("3"), 1195, 1204}});
    EXPECT_TRUE(mentions(violation.sentence, {"c2's get of x returned \"3\" at 1.204s",
                                              "c1's put of \"5\" to x was acknowledged at 1.190s",
                                              "called at 1.195s", "nothing wrote \"3\""}));
    EXPECT_EQ(violation.key, "x");
    EXPECT_EQ(violation.core, ids({4, 1, 2}));
    EXPECT_EQ(violation.prefix, ids({1, 2, 3}));
    EXPECT_EQ(violation.unplaced, ids({4}));
}

TEST(Explanation, NamesALostWrite) {
    const Violation violation =
        violation_of({{1, put("5"), done(), 10, 20}, {2, get(), saw_none(), 30, 40}});
    EXPECT_TRUE(
        mentions(violation.sentence, {"c2's get of x returned none at 0.040s",
                                      "c1's put of \"5\" to x was acknowledged at 0.020s",
                                      "nothing removed it", "no answer ever showed \"5\""}));
    EXPECT_EQ(violation.core, ids({2, 1}));
}

// A cas from a value to itself leaves that value, but did not bring it about.
TEST(Explanation, DoesNotAttributeAValueToTheCasThatExpectedIt) {
    const Violation violation = violation_of({{1, cas("5", "5"), done(), 0, 1}});
    EXPECT_TRUE(mentions(
        violation.sentence,
        {"c1's cas of x from \"5\" to \"5\" succeeded at 0.001s", "nothing ever wrote \"5\""}));
}

TEST(Explanation, DoesNotCallAWriteLostThatAnotherMayHaveHidden) {
    const Violation violation = violation_of({{1, put("1"), done(), 0, 1},
                                              {1, put("2"), done(), 2, 3},
                                              {2, put("3"), unknown(), 4},
                                              {3, get(), saw("1"), 5, 6}});
    EXPECT_TRUE(mentions(violation.sentence,
                         {"c3's get of x returned \"1\"", "c1's put of \"2\" to x was acknowledged",
                          "nothing wrote \"1\""}));
    EXPECT_FALSE(violation.sentence.contains("no answer ever showed"));
}

TEST(Explanation, NamesAValueThatWasNeverWritten) {
    const Violation violation = violation_of(
        {{1, put("5"), done(), 0, 1}, {2, get(), saw("7"), 2, 3}, {1, put("6"), done(), 4, 5}});
    EXPECT_TRUE(mentions(violation.sentence,
                         {"c2's get of x returned \"7\" at 0.003s", "nothing ever wrote \"7\""}));
    EXPECT_EQ(violation.core, ids({2}));
    EXPECT_EQ(violation.prefix, ids({1}));
}

TEST(Explanation, NamesAValueThatWasWrittenOnlyLater) {
    const Violation violation =
        violation_of({{2, get(), saw("7"), 2, 3}, {1, put("7"), done(), 4, 5}});
    EXPECT_TRUE(mentions(violation.sentence,
                         {"c2's get of x returned \"7\" at 0.003s", "nothing had written \"7\"",
                          "c1's put of \"7\" to x was called at 0.004s"}));
}

TEST(Explanation, NamesAnAppendThatTookEffectTwice) {
    const Violation violation = violation_of({{1, append("a1"), done(), 0, 10},
                                              {2, append("b1"), done(), 1, 11},
                                              {3, get(), saw("a1b1a1"), 12, 13}});
    EXPECT_TRUE(
        mentions(violation.sentence, {"c3's get of x returned \"a1b1a1\" at 0.013s",
                                      "c1's append of \"a1\" to x twice", "called only once"}));
}

// The put wrote the value that was read, but it was called only after the get had returned.
TEST(Explanation, IgnoresAWriteThatCameAfterTheCulprit) {
    const Violation violation = violation_of({{1, append("a1"), done(), 0, 10},
                                              {2, append("b1"), done(), 1, 11},
                                              {3, get(), saw("a1b1a1"), 12, 13},
                                              {2, put("a1b1a1"), done(), 14, 15}});
    EXPECT_TRUE(
        mentions(violation.sentence, {"c3's get of x", "c1's append of \"a1\" to x twice"}));
}

TEST(Explanation, SaysThatNothingRemovedAMissingKey) {
    const auto sentence_of = [](const std::vector<Interval>& intervals) {
        const Verdict verdict = check(history_of(intervals, "1"));
        return verdict.violation.value_or(Violation{}).sentence;
    };
    EXPECT_TRUE(mentions(sentence_of({{2, get(), saw_none(), 2, 3}}),
                         {"c2's get of x returned none at 0.003s", "nothing ever removed x"}));
    EXPECT_TRUE(mentions(sentence_of({{2, get(), saw_none(), 2, 3}, {1, remove(), done(), 4, 5}}),
                         {"c2's get of x returned none at 0.003s", "nothing had removed x",
                          "c1's remove of x was called at 0.004s"}));
    EXPECT_TRUE(
        mentions(sentence_of({{1, remove(), done(), 0, 1},
                              {2, put("2"), done(), 2, 20},
                              {3, get(), saw("2"), 3, 4},
                              {4, get(), saw_none(), 5, 6}}),
                 {"c4's get of x returned none at 0.006s", "c3's get of x returned \"2\" at 0.004s",
                  "nothing after that could have removed it"}));
}

// A cas to the value that it expects took effect, but it overwrites nothing.
TEST(Explanation, DoesNotCallACasToTheSameValueAnOverwrite) {
    const Violation violation = violation_of({{1, put("p"), done(), 0, 30},
                                              {2, get(), saw("p"), 1, 2},
                                              {2, cas("p", "p"), done(), 3, 4},
                                              {3, append("a"), done(), 5, 6},
                                              {4, get(), saw("p"), 7, 8}});
    EXPECT_FALSE(violation.sentence.contains("overwritten")) << violation.sentence;
    EXPECT_TRUE(violation.sentence.contains("what it added is missing")) << violation.sentence;
}

TEST(Explanation, NamesAnAppendThatFollowsTwoTexts) {
    const Violation violation = violation_of({{1, put("p"), done(), 0, 1},
                                              {1, append("a"), done(), 2, 20},
                                              {2, get(), saw("pa"), 3, 4},
                                              {2, put("q"), done(), 5, 6},
                                              {3, get(), saw("qa"), 7, 8}});
    EXPECT_TRUE(
        mentions(violation.sentence, {"c3's get of x returned \"qa\"",
                                      "c1's append of \"a\" to x to follow c2's put of \"q\" to x",
                                      "c2's get of x returned \"pa\"", "c1's put of \"p\" to x"}));
}

TEST(Explanation, NamesAnAppendToAnOverwrittenText) {
    const Violation violation = violation_of({{1, put("p"), done(), 0, 30},
                                              {2, get(), saw("p"), 1, 2},
                                              {2, put("q"), done(), 3, 4},
                                              {3, append("a"), done(), 5, 31},
                                              {4, get(), saw("pa"), 6, 7}});
    EXPECT_TRUE(mentions(
        violation.sentence,
        {"c4's get of x returned \"pa\"", "what c1's put of \"p\" to x wrote had been overwritten",
         "c2's get of x returned \"p\" at 0.002s",
         "c2's put of \"q\" to x was acknowledged at 0.004s"}));
}

TEST(Explanation, NamesAnAppendToTheInitialValueThatWasOverwritten) {
    const Violation violation = violation_of(
        {{1, append("b"), done(), 0, 1}, {1, put("c"), done(), 2, 3}, {1, get(), saw("b"), 4, 5}});
    EXPECT_TRUE(
        mentions(violation.sentence, {"c1's get of x returned \"b\"", "c1's append of \"b\" to x",
                                      "the initial value had been overwritten",
                                      "c1's put of \"c\" to x was acknowledged at 0.003s"}));
}

// The answer looks as if the operation had worked, because the key held the same text at first.
TEST(Explanation, NamesTheInitialValueIfNothingElseExplainsTheAnswer) {
    EXPECT_TRUE(mentions(
        violation_of({{1, append("a"), done(), 0, 1}, {1, get(), saw("a"), 2, 3}}, "a").sentence,
        {"c1's get of x returned \"a\" at 0.003s",
         "c1's append of \"a\" to x was acknowledged at 0.001s", "what it added is missing",
         "x held \"a\" at first"}));
    EXPECT_TRUE(mentions(
        violation_of({{1, append("b"), done(), 0, 4}, {2, get(), saw("b"), 1, 2}}, "a").sentence,
        {"c2's get of x returned \"b\"", "x held \"a\" at first", "no order"}));
    EXPECT_TRUE(
        mentions(violation_of({{1, cas("", "b"), Response::cas_failed(), 0, 1}}, "").sentence,
                 {"c1's cas of x from \"\" to \"b\" failed", "x held \"\" at first",
                  "nothing could have changed that"}));
}

TEST(Explanation, NamesAnAppendThatIsMissing) {
    const Violation violation = violation_of({{1, put("p"), done(), 0, 30},
                                              {2, get(), saw("p"), 1, 2},
                                              {2, append("a"), done(), 3, 4},
                                              {3, get(), saw("p"), 6, 7}});
    EXPECT_TRUE(mentions(
        violation.sentence,
        {"c3's get of x returned \"p\" at 0.007s", "c2's get of x returned \"p\" at 0.002s",
         "c2's append of \"a\" to x was acknowledged at 0.004s", "what it added is missing"}));
}

// "ab" occurs twice in "abab", but the pieces "a" and "b" explain one occurrence.
TEST(Explanation, DoesNotCallAnAppendRepeatedIfOthersExplainTheText) {
    const Violation violation = violation_of({{1, append("ab"), done(), 0, 1},
                                              {1, append("a"), done(), 2, 3},
                                              {1, append("b"), done(), 4, 5},
                                              {1, put("c"), done(), 6, 7},
                                              {3, get(), saw("abab"), 8, 9}});
    EXPECT_FALSE(violation.sentence.contains("twice")) << violation.sentence;
    EXPECT_TRUE(violation.sentence.contains("c1's put of \"c\""));
}

TEST(Explanation, NamesAValueThatCameBack) {
    const Violation violation = violation_of({{1, put("1"), done(), 0, 1},
                                              {2, put("2"), done(), 2, 20},
                                              {3, get(), saw("2"), 3, 4},
                                              {4, get(), saw("1"), 5, 6}});
    EXPECT_TRUE(mentions(violation.sentence, {"c4's get of x returned \"1\" at 0.006s",
                                              "c3's get of x returned \"2\" at 0.004s",
                                              "nothing after that could have set it to \"1\""}));
    EXPECT_EQ(violation.core, ids({4, 1, 3}));
}

TEST(Explanation, NamesTwoSuccessesOfOneCas) {
    const Violation violation = violation_of({{1, put("1"), done(), 0, 1},
                                              {2, cas("1", "2"), done(), 2, 3},
                                              {3, cas("1", "3"), done(), 4, 5}});
    EXPECT_TRUE(mentions(violation.sentence,
                         {"c3's cas of x from \"1\" to \"3\" succeeded",
                          "c2's cas of x from \"1\" to \"2\" succeeded", "nothing wrote \"1\""}));
}

TEST(Explanation, NamesACasThatFailedAndSawWhatItExpected) {
    EXPECT_TRUE(mentions(
        violation_of({{1, cas("1", "2"), Response::cas_failed_seeing("1"), 0, 1}}).sentence,
        {"c1's cas of x from \"1\" to \"2\" failed", "seeing \"1\"",
         "the value that it expected"}));
}

TEST(Explanation, NamesACasThatFailedAlthoughItsValueWasThere) {
    const Violation violation = violation_of(
        {{1, put("1"), done(), 0, 1}, {2, cas("1", "2"), Response::cas_failed(), 2, 3}});
    EXPECT_TRUE(mentions(
        violation.sentence,
        {"c2's cas of x from \"1\" to \"2\" failed", "x held \"1\"",
         "c1's put of \"1\" to x was acknowledged at 0.001s", "nothing could have changed it"}));
}

TEST(Explanation, ListsContradictingAnswersIfNothingSimplerIsTrue) {
    const Violation violation = violation_of({{1, put("1"), done(), 0, 1},
                                              {2, put("2"), unknown(), 2},
                                              {3, get(), saw("2"), 3, 4},
                                              {1, put("1"), done(), 5, 6},
                                              {3, cas("1", "9"), Response::cas_failed(), 7, 8}});
    EXPECT_TRUE(mentions(violation.sentence,
                         {"c3's cas of x from \"1\" to \"9\" failed", "cannot be linearized",
                          "c3's get of x returned \"2\" at 0.004s",
                          "c1's put of \"1\" to x was acknowledged at 0.006s"}));
}

// The checker itself verifies everything that a violation claims by its lists.
TEST(Explanation, HasAMinimalCoreAndALinearizablePrefix) {
    std::uint64_t bad = 0;
    for (std::uint64_t seed = 0; seed < scaled(400); ++seed) {
        Shape shape{.seed = seed, .operations = 30, .clients = 4, .lost = Ratio::percent(5)};
        shape.lies = Ratio::percent(5);
        shape.values = static_cast<std::uint32_t>(seed % 3) * 3;
        const History history = random_history(shape).history;
        const Verdict verdict = check(history);
        if (verdict.judgement != Judgement::not_linearizable) continue;
        ++bad;
        const std::vector<OperationId>& core = verdict.violation->core;
        EXPECT_EQ(check(with_answers_only_to(history, core)).judgement, Judgement::not_linearizable)
            << seed;
        for (std::size_t i = 0; i < core.size(); ++i) {
            std::vector<OperationId> fewer = core;
            fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(i));
            EXPECT_EQ(check(with_answers_only_to(history, fewer)).judgement, Judgement::ok) << seed;
        }
        ASSERT_EQ(verdict.violation->unplaced, ids({core[0].value}));
        EXPECT_FALSE(verify_order(with_answers_only_to(history, verdict.violation->prefix),
                                  verdict.violation->prefix))
            << seed;
    }
    EXPECT_GT(bad, scaled(100));
}

}  // namespace
}  // namespace whitewater::linearizability::explanation_test
