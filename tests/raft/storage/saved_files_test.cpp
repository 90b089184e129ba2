// Files that are made before a server's first start: the server recovers what they say.
#include "raft/storage/saved_files.hpp"

#include <gtest/gtest.h>

#include "raft/storage/storage.hpp"

namespace whitewater::raft::saved_files_test {
namespace {

Recovered recovered_from(const SavedFiles& files) {
    DiskImage image;
    for (std::size_t i = 0; i < file_count; ++i) image.files[i] = files[i];
    auto found = recover(image);
    EXPECT_TRUE(std::holds_alternative<Recovered>(found));
    return std::move(std::get<Recovered>(found));
}

TEST(SavedFiles, HoldTheTermAndTheLog) {
    const Recovered found = recovered_from(files_with({7}, {{1}, {1}, {4}}));
    EXPECT_EQ(found.hard_state, (HardState{{7}, nobody}));
    ASSERT_EQ(found.log.last(), (EntryId{{4}, {3}}));
    EXPECT_EQ(found.log.term_at({2}), Term{1});
    EXPECT_EQ(found.log.at({3}).kind, EntryKind::noop);
}

TEST(SavedFiles, HoldTheTermOfAnEmptyLog) {
    const Recovered found = recovered_from(files_with({7}, {}));
    EXPECT_EQ(found.hard_state, (HardState{{7}, nobody}));
    EXPECT_EQ(found.log.last(), EntryId{});
}

TEST(SavedFiles, EqualPrefixesHaveEqualHashes) {
    const Recovered one = recovered_from(files_with({7}, {{1}, {1}, {4}}));
    const Recovered other = recovered_from(files_with({5}, {{1}, {1}, {2}, {5}}));
    EXPECT_EQ(one.log.hash_at({2}), other.log.hash_at({2}));
    EXPECT_NE(one.log.hash_at({3}), other.log.hash_at({3}));
}

}  // namespace
}  // namespace whitewater::raft::saved_files_test
