// Tests how texts that were appended to are decomposed, and what that costs.
#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "kv/linearizability/blocks/blocks.hpp"
#include "kv/linearizability/checker.hpp"
#include "kv/linearizability/search/lookahead.hpp"
#include "kv/linearizability/search/search.hpp"
#include "tests/kv/linearizability/brute_force.hpp"
#include "tests/kv/linearizability/core_by_blocks.hpp"
#include "tests/kv/linearizability/intervals.hpp"
#include "tests/kv/linearizability/random_history.hpp"
#include "tests/support/scale.hpp"

namespace whitewater::linearizability::appends_test {
namespace {

using testing::scaled;

using Finding = BlocksResult::Finding;

BlocksResult judged(const History& history, const SearchBudget& budget = {}) {
    KeyHistory key = key_history(history, split_by_key(history).at(0));
    return judge_by_blocks(key, budget);
}
Finding finding(const std::vector<Interval>& intervals) {
    return judged(history_of(intervals)).finding;
}

// "1316." must be "13" and "16.", because "131" was written only later.
TEST(Appends, ExplainAValueOnlyIfTheyWereCalledBeforeItWasSeen) {
    std::vector<Interval> good = {
        {1, append("6."), done(), 0, 1},  {1, put("13"), done(), 2, 3},
        {1, append("16."), done(), 4, 5}, {2, get(), saw("1316."), 6, 7},
        {1, put("131"), done(), 8, 9},    {2, get(), saw("131"), 10, 11},
    };
    EXPECT_EQ(finding(good), Finding::ok);
    // Now there certainly is no order, although "131" and "6." were written, too.
    good.push_back({2, get(), saw("13"), 12, 13});
    EXPECT_EQ(finding(good), Finding::bad);
}

TEST(Appends, AreAmbiguousIfTwoWaysWerePossibleInTime) {
    const std::vector<Interval> late = {
        {1, append("6."), done(), 0, 1},  {1, put("13"), done(), 2, 3},
        {1, append("16."), done(), 4, 5}, {1, put("131"), done(), 6, 7},
        {2, get(), saw("1316."), 8, 9},
    };
    EXPECT_EQ(finding(late), Finding::not_applicable);
    EXPECT_EQ(check(history_of(late)).judgement, Judgement::not_linearizable);
    const std::vector<Interval> open = {
        {1, append("6."), unknown(), 0},  {1, put("13"), done(), 2, 3},
        {1, append("16."), done(), 4, 5}, {1, put("131"), done(), 6, 7},
        {2, get(), saw("1316."), 8, 9},
    };
    EXPECT_EQ(check(history_of(open)).judgement, Judgement::ok);
}

// A write may have any length. Here, a cas repeatedly writes the value that it expects, and more.
TEST(Appends, CanFollowWritesOfAnyLength) {
    History history;
    std::string held;
    std::uint64_t id = 0;
    for (int i = 0; i < 200; ++i) {
        const std::string more = std::to_string(i) + ".";
        const OperationId changes{++id};
        history.invoke(
            changes, client(1),
            i % 2 == 0 ? Request::append("x", more) : Request::cas("x", held, held + more));
        history.complete(changes, Response::done());
        held += more;
        const OperationId reads{++id};
        history.invoke(reads, client(2), Request::get("x"));
        history.complete(reads, Response::read(held));
    }
    EXPECT_EQ(judged(history).finding, Finding::ok);
}

TEST(Appends, CanBeCombinedWithFailedCas) {
    EXPECT_EQ(finding({{1, put("1"), done(), 0, 1},
                       {2, cas("1", "9"), Response::cas_failed(), 2, 30},
                       {1, append("2"), done(), 3, 4}}),
              Finding::ok);
    EXPECT_EQ(finding({{1, put("1"), done(), 0, 1},
                       {2, cas("12", "9"), Response::cas_failed(), 2, 30},
                       {1, append("2"), done(), 3, 4}}),
              Finding::ok);
    const std::vector<Interval> nowhere = {{1, put("1"), done(), 0, 1},
                                           {1, append("2"), done(), 2, 3},
                                           {2, cas("12", "9"), Response::cas_failed(), 4, 5}};
    EXPECT_EQ(finding(nowhere), Finding::not_applicable);
    EXPECT_EQ(check(history_of(nowhere)).judgement, Judgement::not_linearizable);
}

// Forgets all answers outside the core. There still must be no order.
TEST(Appends, LeadToACoreThatContradictsItself) {
    std::uint64_t bad = 0;
    for (std::uint64_t seed = 0; seed < scaled(8'000); ++seed) {
        Shape shape{.seed = seed, .operations = 9, .clients = 3, .lost = Ratio::percent(10)};
        shape.values = static_cast<std::uint32_t>(seed % 4);
        shape.lengths = 1 + static_cast<std::uint32_t>(seed / 4 % 3);
        shape.lies = Ratio::percent(20);
        shape.stale = Ratio::percent(50);
        shape.appends = 3;
        const History history = random_history(shape).history;
        const std::optional<std::vector<OperationId>> core = core_by_blocks(history);
        if (!core) continue;
        ++bad;
        EXPECT_FALSE(BruteForce(with_answers_only_to(history, *core)).finds_an_order()) << seed;
    }
    EXPECT_GT(bad, scaled(500));
}

TEST(Appends, AreDecomposedOnlyWithinTheBudget) {
    const History history =
        random_history({.seed = 1, .operations = 2'000, .removes = 0, .swaps = 0}).history;
    const BlocksResult whole = judged(history);
    EXPECT_EQ(whole.finding, Finding::ok);
    EXPECT_GT(whole.visits, history.size() / 2);
    const BlocksResult half = judged(history, {.visits = whole.visits / 2});
    EXPECT_EQ(half.finding, Finding::not_applicable);
    EXPECT_LT(half.visits, whole.visits / 2 + 1'000);
    const SearchBudget no_time{.should_stop = [] { return true; }};
    EXPECT_EQ(judged(history, no_time).finding, Finding::not_applicable);
    EXPECT_EQ(judge(history, no_time).judgement, Judgement::undecided);
}

TEST(PrefixIndex, FindsAllPrefixesOfAText) {
    PrefixIndex beginnings;
    const std::vector<std::string> texts = {"", "a", "ab", "ab", "abd", "b", "aa", "abc"};
    for (std::uint32_t i = 0; i < texts.size(); ++i) beginnings.add(texts[i], i);
    beginnings.finish();
    const auto found = [&](std::string_view text) {
        std::vector<std::uint32_t> numbers;
        beginnings.any_prefix_of(text, [&](std::uint32_t number) {
            numbers.push_back(number);
            return false;
        });
        std::ranges::sort(numbers);
        return numbers;
    };
    EXPECT_EQ(found("abcd"), (std::vector<std::uint32_t>{0, 1, 2, 3, 7}));
    EXPECT_EQ(found("abe"), (std::vector<std::uint32_t>{0, 1, 2, 3}));
    EXPECT_EQ(found("c"), (std::vector<std::uint32_t>{0}));
    EXPECT_EQ(found("b"), (std::vector<std::uint32_t>{0, 5}));
}

// Nobody needs "3". So nobody needs "2" for the cas to "3", and so on.
TEST(Bystanders, AreRemovedTogetherWithWhatOnlyTheyNeeded) {
    const History history = history_of({{1, cas("0", "1"), unknown(), 0},
                                        {2, cas("1", "2"), unknown(), 1},
                                        {3, cas("2", "3"), unknown(), 2},
                                        {4, cas("1", "5"), unknown(), 3},
                                        {5, get(), saw("5"), 4, 5}},
                                       Value("0"));
    KeyHistory key = key_history(history, split_by_key(history).at(0));
    drop_bystanders(key);
    ASSERT_EQ(key.maybe_count(), 2u);
    EXPECT_EQ(key.items[1].operation, 0u);
    EXPECT_EQ(key.items[2].operation, 3u);
}

}  // namespace
}  // namespace whitewater::linearizability::appends_test
