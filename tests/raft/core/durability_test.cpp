// Writes in progress, and what counts when they complete.
#include "raft/core/durability.hpp"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <ranges>
#include <vector>

#include "sim/base/check.hpp"

namespace whitewater::raft::durability_test {
namespace {

TEST(Durability, TokenIsDurableOnceItOrALaterOneCompletes) {
    Durability disk(Index{0});
    const Token first = disk.begin();
    const Token second = disk.begin({1}, {3});
    EXPECT_LT(first, second);
    EXPECT_FALSE(disk.is_durable(first));
    disk.complete(second);
    EXPECT_TRUE(disk.is_durable(first));
    EXPECT_EQ(disk.log(), Index{3});
}

TEST(Durability, TokensCompleteInOrder) {
    Durability disk(Index{0});
    disk.begin();
    disk.complete({1});
    EXPECT_THROW(disk.complete({2}), CheckFailure);
    disk.begin();
    disk.complete({2});
    EXPECT_THROW(disk.complete({1}), CheckFailure);
}

TEST(Durability, FindsTheWriteThatHoldsAnEntry) {
    Durability disk(Index{2});
    const Token a = disk.begin({3}, {4});
    const Token b = disk.begin({5}, {5});
    EXPECT_EQ(disk.holding({2}), Token{}) << "it was on disk when the server started";
    EXPECT_EQ(disk.holding({3}), a);
    EXPECT_EQ(disk.holding({4}), a);
    EXPECT_EQ(disk.holding({5}), b);
    disk.complete(a);
    EXPECT_EQ(disk.holding({4}), Token{}) << "no need to wait for newer writes";
    EXPECT_EQ(disk.log(), Index{4});
}

TEST(Durability, WriteDoesNotCountForEntriesTruncatedSince) {
    Durability disk(Index{0});
    const Token old = disk.begin({1}, {4});
    disk.truncate_from({3});
    const Token replacement = disk.begin({3}, {3});
    disk.complete(old);
    EXPECT_EQ(disk.log(), Index{2});
    EXPECT_EQ(disk.holding({3}), replacement);
    disk.complete(replacement);
    EXPECT_EQ(disk.log(), Index{3});
}

// The same entry comes back while its first write is still in progress. On disk, the record that
// removed it may lie in between.
TEST(Durability, OldWriteDoesNotCountForAnEntryThatCameBack) {
    Durability disk(Index{0});
    const Token first_life = disk.begin({1}, {2});
    disk.truncate_from({2});
    disk.begin({2}, {2});
    disk.truncate_from({2});
    const Token second_life = disk.begin({2}, {2});
    disk.complete(first_life);
    EXPECT_EQ(disk.log(), Index{1});
    EXPECT_EQ(disk.holding({2}), second_life);
}

TEST(Durability, TruncationShortensTheDurableLog) {
    Durability disk(Index{5});
    disk.truncate_from({4});
    EXPECT_EQ(disk.log(), Index{3});
}

// Remembers every write, and which of its entries are still in the log.
class AllWrites {
  public:
    void begin(Token token, Index first, Index last) { writes_.push_back({token, first, last}); }
    void truncate_from(Index first) {
        log_ = std::min(log_, previous(first));
        for (Write& write : writes_) write.last = std::min(write.last, previous(first));
    }
    void complete(Token token) {
        for (const Write& write : writes_)
            if (write.token <= token && write.last >= write.first)
                log_ = std::max(log_, write.last);
        std::erase_if(writes_, [&](const Write& write) { return write.token <= token; });
    }
    Index log() const { return log_; }
    Token holding(Index match) const {
        for (const Write& write : std::views::reverse(writes_))
            if (write.first <= match) return write.token;
        return {};
    }

  private:
    struct Write {
        Token token;
        Index first;
        Index last;
    };
    std::vector<Write> writes_;
    Index log_;
};

// Each word of the script appends some entries, replaces the last ones, or completes some writes.
RC_GTEST_PROP(Durability, AgreesWithAListOfAllWrites, (const std::vector<std::uint8_t>& script)) {
    Durability disk(Index{0});
    AllWrites all;
    Index last;
    for (const std::uint8_t word : script) {
        const std::uint64_t some = word / 4 % 8;
        if (word % 4 == 0) {
            const Token token{std::min(disk.durable().value + some, disk.last().value)};
            disk.complete(token);
            all.complete(token);
        } else {
            if (word % 4 == 1) {
                last.value -= std::min(some, last.value);
                disk.truncate_from(next(last));
                all.truncate_from(next(last));
            }
            const Index first = next(last);
            last.value += 1 + word / 32;
            all.begin(disk.begin(first, last), first, last);
        }
        RC_ASSERT(disk.log() == all.log());
        for (Index match; match <= last; match = next(match))
            RC_ASSERT(disk.holding(match) == all.holding(match));
    }
}

}  // namespace
}  // namespace whitewater::raft::durability_test
