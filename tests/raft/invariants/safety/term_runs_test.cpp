// Compares TermRuns with a log that is a plain list of terms.
#include "raft/invariants/safety/term_runs.hpp"

#include <gtest/gtest.h>
#include <rapidcheck.h>

#include <algorithm>
#include <vector>

namespace whitewater::raft::term_runs_test {
namespace {

// terms[i] is the term at index i. terms[0], before the log, is 0.
struct PlainLog {
    std::vector<std::uint64_t> terms{0};
    std::uint64_t base = 0;

    std::uint64_t last() const { return terms.size() - 1; }
    std::uint64_t term_at(std::uint64_t index) const {
        return index <= base || index > last() ? 0 : terms[index];
    }
    bool holds(std::uint64_t term, std::uint64_t index) const {
        return index <= base || (index <= last() && terms[index] == term);
    }
};

// Appends, truncates, and takes tails at random. Terms may decrease, as they can in a broken Raft.
std::pair<TermRuns, PlainLog> grown_at_random() {
    TermRuns runs;
    PlainLog plain;
    const auto steps = *rc::gen::inRange(0, 40);
    for (int i = 0; i < steps; ++i) {
        const auto what = *rc::gen::inRange(0, 10);
        if (what < 7) {
            const auto term = *rc::gen::inRange<std::uint64_t>(1, 5);
            const auto count = *rc::gen::inRange<std::uint64_t>(1, 4);
            plain.terms.insert(plain.terms.end(), count, term);
            runs.extend({term}, {plain.last()});
        } else if (what < 9) {
            const auto from = *rc::gen::inRange<std::uint64_t>(plain.base + 1, plain.last() + 3);
            if (from <= plain.last()) plain.terms.resize(from);
            runs.truncate({from});
        } else {
            const auto first = *rc::gen::inRange<std::uint64_t>(1, plain.last() + 3);
            plain.base = std::max(plain.base, std::min(first - 1, plain.last()));
            runs = runs.tail({first - 1});
        }
    }
    return {runs, plain};
}

TEST(TermRuns, BehavesLikeAPlainLog) {
    ASSERT_TRUE(rc::check([] {
        const auto [runs, plain] = grown_at_random();
        RC_ASSERT(runs.last().index.value == plain.last());
        RC_ASSERT(runs.base().value == plain.base);
        if (plain.last() > plain.base) {
            RC_ASSERT(runs.last().term.value == plain.terms.back());
        }
        for (std::uint64_t index = 0; index <= plain.last() + 2; ++index) {
            RC_ASSERT(runs.term_at({index}).value == plain.term_at(index));
            for (std::uint64_t term = 0; term < 6; ++term) {
                RC_ASSERT(runs.holds({{term}, {index}}) == plain.holds(term, index));
            }
        }
    }));
}

TEST(TermRuns, AppendsEntriesOfAnotherLog) {
    ASSERT_TRUE(rc::check([] {
        const auto [source, plain] = grown_at_random();
        const auto from = *rc::gen::inRange<std::uint64_t>(plain.base, plain.last() + 1);
        const auto to = *rc::gen::inRange<std::uint64_t>(from, plain.last() + 1);
        TermRuns copy;
        copy.restart({from});
        copy.extend_from(source, {to});
        RC_ASSERT(copy.last().index.value == to);
        for (std::uint64_t index = 0; index <= plain.last() + 1; ++index) {
            const bool copied = from < index && index <= to;
            RC_ASSERT(copy.term_at({index}).value == (copied ? plain.term_at(index) : 0));
        }
        const TermRuns tail = source.tail({from});
        for (std::uint64_t index = from + 1; index <= plain.last() + 1; ++index) {
            RC_ASSERT(tail.term_at({index}) == source.term_at({index}));
        }
        RC_ASSERT(tail.last().index == source.last().index);
        RC_ASSERT(tail.base().value == from);
    }));
}

TEST(TermRuns, ReusesOnlyRunsThatTheOtherLogHas) {
    ASSERT_TRUE(rc::check([] {
        const auto [source, plain] = grown_at_random();
        const auto index_from = [end = plain.last() + 1](std::uint64_t least) {
            return *rc::gen::inRange<std::uint64_t>(least, end);
        };
        TermRuns copy = source;
        copy.truncate({index_from(0) + 1});
        copy.extend({*rc::gen::inRange<std::uint64_t>(1, 5)}, {plain.last() + 1});
        const std::uint64_t kept = index_from(plain.base);
        if (*rc::gen::arbitrary<bool>())
            copy.restart({kept});
        else
            copy.truncate({kept + 1});
        const TermRuns before = copy;
        const std::uint64_t to = index_from(kept);
        copy.extend_from(source, {to});
        RC_ASSERT(copy.last().index.value == to);
        for (std::uint64_t index = 0; index <= plain.last() + 1; ++index) {
            const TermRuns& origin = kept < index && index <= to ? source : before;
            RC_ASSERT(copy.term_at({index}) == origin.term_at({index}));
        }
    }));
}

TEST(TermRuns, CopiesOnlyNewRunsAfterARestart) {
    TermRuns committed;
    TermRuns log;
    for (std::uint64_t i = 1; i <= 1000; ++i) {
        committed.extend({i}, {2 * i});
        log.restart({});
        ASSERT_EQ(log.extend_from(committed, {2 * i}), 1U);
        ASSERT_EQ(TermRuns::first_difference(log, committed), Index{2 * i + 1});
    }
}

TEST(TermRuns, FindsTheFirstDifference) {
    ASSERT_TRUE(rc::check([] {
        const auto [a, plain_a] = grown_at_random();
        const auto [b, plain_b] = grown_at_random();
        std::uint64_t expected = std::max(plain_a.base, plain_b.base) + 1;
        while (expected <= std::min(plain_a.last(), plain_b.last()) &&
               plain_a.terms[expected] == plain_b.terms[expected]) {
            ++expected;
        }
        RC_ASSERT(TermRuns::first_difference(a, b).value == expected);
    }));
}

TEST(TermRuns, FindsTheLastEntryBeforeATerm) {
    ASSERT_TRUE(rc::check([] {
        const auto [runs, plain] = grown_at_random();
        const auto bound = *rc::gen::inRange<std::uint64_t>(0, 7);
        std::uint64_t expected = plain.last();
        while (expected > plain.base && plain.terms[expected] >= bound) --expected;
        RC_ASSERT(runs.last_before({bound}).value == expected);
    }));
}

TEST(TermRuns, IsEmptyAfterARestart) {
    TermRuns runs;
    runs.extend({1}, {3});
    runs.extend({2}, {6});
    runs.restart({});
    EXPECT_EQ(runs.last(), EntryId{});
    runs.extend({2}, {1});
    EXPECT_EQ(runs.term_at({1}), Term{2});
    EXPECT_EQ(runs.term_at({2}), Term{});
}

TEST(TermRuns, HasAnEmptyTailAfterItsEnd) {
    TermRuns runs;
    runs.extend({1}, {3});
    const TermRuns tail = runs.tail({9});
    EXPECT_EQ(tail.last().index, Index{3});
    EXPECT_FALSE(tail.holds({{1}, {4}}));
}

}  // namespace
}  // namespace whitewater::raft::term_runs_test
