// Compares DurableState with a full copy of the log for each write.
#include "raft/invariants/safety/durable_state.hpp"

#include <gtest/gtest.h>
#include <rapidcheck.h>

#include <deque>
#include <vector>

namespace whitewater::raft::durable_state_test {
namespace {

// The server's memory when a write started.
struct Copy {
    std::uint64_t token = 0;
    std::uint64_t term = 0;
    NodeId vote;
    std::vector<std::uint64_t> log;                    // terms, from index 1
    std::uint64_t truncated_from = ~std::uint64_t{0};  // lowest since the write before
};

void expect_same(const DurableState& state, const Copy& durable) {
    RC_ASSERT(state.term().value == durable.term);
    RC_ASSERT(state.vote() == durable.vote);
    RC_ASSERT(state.last().value == durable.log.size());
    for (std::uint64_t index = 1; index <= durable.log.size() + 1; ++index) {
        const bool there = index <= durable.log.size();
        const std::uint64_t term = there ? durable.log[index - 1] : 1;
        RC_ASSERT(state.holds({{term}, {index}}) == there);
        RC_ASSERT(!state.holds({{term + 1}, {index}}));
    }
}

TEST(DurableState, EqualsWhatTheLastCompletedWriteContained) {
    ASSERT_TRUE(rc::check([] {
        DurableState state;
        Copy memory;
        Copy durable;
        std::deque<Copy> writes;
        const auto steps = *rc::gen::inRange(0, 300);
        for (int i = 0; i < steps; ++i) {
            const auto what = *rc::gen::inRange(0, 10);
            if (what < 4) {
                memory.log.push_back(memory.term);
                state.appended({{memory.term}, {memory.log.size()}});
            } else if (what == 4 && !memory.log.empty()) {
                const auto from = *rc::gen::inRange<std::uint64_t>(1, memory.log.size() + 1);
                memory.log.resize(from - 1);
                memory.truncated_from = std::min(memory.truncated_from, from);
                state.truncated({from});
            } else if (what == 5) {
                ++memory.term;
                memory.vote = node(*rc::gen::inRange<std::uint32_t>(0, 4));
            } else if (what < 8) {
                ++memory.token;
                writes.push_back(memory);
                memory.truncated_from = ~std::uint64_t{0};
                state.persisting({{memory.token}, {memory.term}, memory.vote, {memory.log.size()}});
            } else if (!writes.empty()) {
                const auto done = *rc::gen::inRange<std::size_t>(0, writes.size());
                durable = writes[done];
                writes.erase(writes.begin(),
                             writes.begin() + static_cast<std::ptrdiff_t>(done) + 1);
                state.persisted({durable.token});
            }
            expect_same(state, durable);
            std::uint64_t safe = std::min(durable.log.size(), memory.truncated_from - 1);
            for (const Copy& write : writes) safe = std::min(safe, write.truncated_from - 1);
            RC_ASSERT(state.last_safe_from_crash().value == safe);
        }
    }));
}

TEST(DurableState, RemembersTheLastIndexOfThePreviousTerm) {
    DurableState state;
    state.appended({{1}, {5}});
    state.persisting({{1}, {1}, node(1), {5}});
    state.persisting({{2}, {2}, nobody, {5}});
    state.truncated({4});
    state.persisting({{3}, {3}, nobody, {3}});
    state.persisted({2});
    EXPECT_EQ(state.last_in({2}), Index{5});
    EXPECT_EQ(state.last_in({1}), Index{5});
    state.persisted({3});
    EXPECT_EQ(state.last_in({3}), Index{3});
    EXPECT_EQ(state.last_in({2}), Index{5});
    EXPECT_GT(state.last_in({1}), Index{1'000'000});  // forgotten
}

TEST(DurableState, TreatsWhatWasReadFromTheDiskAsDurable) {
    DurableState state;
    state.appended({{1}, {5}});
    state.persisting({{1}, {1}, node(1), {5}});
    state.recovered({2}, node(3));
    EXPECT_EQ(state.last(), Index{0});
    state.recovered_entry({{1}, {1}});
    EXPECT_EQ(state.term(), Term{2});
    EXPECT_EQ(state.vote(), node(3));
    EXPECT_TRUE(state.holds({{1}, {1}}));
    EXPECT_EQ(state.last_in({2}), Index{1});
    state.persisted({1});  // a token from before the restart
    EXPECT_EQ(state.last(), Index{1});
}

TEST(DurableState, StartsOverAtARestart) {
    DurableState state;
    state.appended({{1}, {5}});
    state.persisting({{1}, {1}, node(1), {5}});
    state.persisting({{2}, {2}, node(1), {5}});
    state.persisting({{3}, {3}, node(1), {5}});
    state.persisted({2});
    EXPECT_EQ(state.last(), Index{5});
    EXPECT_EQ(state.last_in({1}), Index{5});
    state.recovered({2}, node(1));
    EXPECT_EQ(state.last(), Index{0});
    EXPECT_FALSE(state.holds({{1}, {5}}));
    EXPECT_GT(state.last_in({1}), Index{1'000'000});
    state.appended({{2}, {1}});
    state.persisting({{1}, {2}, node(1), {1}});
    state.persisted({1});
    EXPECT_TRUE(state.holds({{2}, {1}}));
}

TEST(DurableState, RemembersTheLastRecoveredIndexOfThePreviousTerm) {
    DurableState state;
    state.recovered({2}, nobody);
    state.recovered_entry({{1}, {1}});
    state.persisting({{1}, {3}, nobody, {1}});
    state.persisted({1});
    EXPECT_EQ(state.last_in({2}), Index{1});
    state.recovered({4}, nobody);
    state.recovered_entry({{1}, {9}});
    state.persisting({{1}, {5}, nobody, {9}});
    state.persisted({1});
    EXPECT_EQ(state.last_in({4}), Index{9});
}

TEST(DurableState, FreesMemoryEvenIfAWriteIsAlwaysInFlight) {
    DurableState state;
    for (std::uint64_t i = 1; i <= 1000; ++i) {
        state.appended({{1}, {i}});
        state.persisting({{i}, {1}, nobody, {i}});
        state.persisted({i - 1});
        EXPECT_LE(state.allocated(), 130U);
    }
    EXPECT_EQ(state.last(), Index{999});
}

TEST(DurableState, ATermThatOvertakesEntriesWasEnteredWithThem) {
    DurableState state;
    state.appended({{1}, {1}});
    state.persisting({{1}, {2}, nobody, {0}});
    state.persisted({1});
    EXPECT_EQ(state.last(), Index{0});
    EXPECT_EQ(state.last_on_entering_term(), Index{1});
}

}  // namespace
}  // namespace whitewater::raft::durable_state_test
