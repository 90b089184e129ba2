// Tests mismatches that fit into no gap of the first order that is found, but into another order.
#include "kv/linearizability/search/search.hpp"

#include <gtest/gtest.h>

#include "kv/linearizability/blocks/blocks.hpp"
#include "kv/linearizability/checker.hpp"
#include "tests/kv/linearizability/intervals.hpp"
#include "tests/kv/linearizability/long_history.hpp"

namespace whitewater::linearizability::insertion_test {
namespace {

// Inserts the mismatch that blocks could not place into their order.
void expect_inserted(const std::vector<Interval>& intervals, const std::vector<OperationId>& as) {
    const History history = history_of(intervals);
    KeyHistory key = key_history(history, split_by_key(history).at(0));
    BlocksResult blocks = judge_by_blocks(key);
    SearchBudget budget{.visits = 1'000'000};
    ASSERT_EQ(blocks.unplaced.size(), 1u);
    ASSERT_TRUE(insert_mismatches(key, blocks.unplaced, blocks.order, budget));
    std::vector<OperationId> order;
    for (const Item item : blocks.order)
        order.push_back(history.operations()[key.items[item].operation].id);
    EXPECT_EQ(order, as);
    EXPECT_FALSE(verify_order(history, order));
}

TEST(Insertion, ExchangesWritesToMakeRoomForAFailedCas) {
    expect_inserted({{1, put("1"), done(), 0, 10},
                     {2, put("2"), done(), 1, 11},
                     {3, cas("2", "9"), Response::cas_failed(), 12, 13}},
                    ids({2, 1, 3}));
}

TEST(Insertion, LetsAWriteOfUnknownOutcomeTakeEffect) {
    expect_inserted({{1, put("1"), done(), 0, 1},
                     {2, put("2"), unknown(), 2},
                     {3, cas("1", "9"), Response::cas_failed(), 3, 4}},
                    ids({1, 2, 3}));
}

TEST(Insertion, KeepsLaterOperationsInOrder) {
    expect_inserted({{1, put("1"), done(), 0, 10},
                     {2, put("2"), done(), 1, 11},
                     {3, cas("2", "9"), Response::cas_failed(), 12, 13},
                     {3, put("4"), done(), 14, 15},
                     {3, get(), saw("4"), 16, 17}},
                    ids({2, 1, 3, 4, 5}));
}

TEST(Insertion, GivesUpIfThereIsNoPlace) {
    const History history = history_of({{1, put("1"), done(), 0, 1},
                                        {2, put("2"), unknown(), 20},
                                        {3, cas("1", "9"), Response::cas_failed(), 3, 4}});
    KeyHistory key = key_history(history, split_by_key(history).at(0));
    BlocksResult blocks = judge_by_blocks(key);
    SearchBudget budget{.visits = 1'000'000};
    ASSERT_EQ(blocks.unplaced.size(), 1u);
    EXPECT_FALSE(insert_mismatches(key, blocks.unplaced, blocks.order, budget));
    EXPECT_EQ(check(history).judgement, Judgement::not_linearizable);
}

TEST(Insertion, GivesUpIfTheBudgetRunsOut) {
    const History history = history_of({{1, put("1"), done(), 0, 10},
                                        {2, put("2"), done(), 1, 11},
                                        {3, cas("2", "9"), Response::cas_failed(), 12, 13}});
    KeyHistory key = key_history(history, split_by_key(history).at(0));
    const BlocksResult blocks = judge_by_blocks(key);
    for (const std::uint64_t enough : {2U, 100U}) {
        std::vector<Item> order = blocks.order;
        SearchBudget budget{.visits = enough};
        EXPECT_EQ(insert_mismatches(key, blocks.unplaced, order, budget), enough == 100);
        EXPECT_EQ(budget.visits < enough, enough == 100);
    }
}

// A few of 10,000 failed cas have no place in the order that the blocks give.
TEST(Insertion, DecidesLongHistoriesWithoutAFullSearch) {
    const History history =
        long_history({.form = Form::swapping, .operations = 20'000, .unknown = Ratio::percent(5)});
    const Verdict verdict = check(history);
    EXPECT_EQ(verdict.judgement, Judgement::ok);
    EXPECT_EQ(verdict.path, Path::search);
    EXPECT_EQ(verdict.steps, 0u);
}

}  // namespace
}  // namespace whitewater::linearizability::insertion_test
