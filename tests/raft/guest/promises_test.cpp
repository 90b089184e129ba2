// Tests which contents of a store keep its promises.
#include "raft/guest/own_files/promises.hpp"

#include <gtest/gtest.h>

#include "raft/guest/bookkeeping/disk_contents.hpp"

namespace whitewater::raft::guest {
namespace {

class StorePromises : public ::testing::Test {
  protected:
    StorePromises() { promises.recovered({}); }

    static ListedSave log(std::uint64_t first, const std::vector<std::uint64_t>& terms) {
        ListedSave save;
        save.fields.first_index = first;
        for (const std::uint64_t term : terms)
            save.entries.push_back({term, WW_COMMAND, 0, {"a", 1}});
        return save;
    }
    static ListedSave vote(std::uint64_t term, std::uint32_t candidate) {
        ListedSave save;
        save.fields.term = term;
        save.fields.voted_for = candidate;
        return save;
    }
    static ListedSave snapshot(std::uint64_t index, ListedSave save = {}) {
        save.fields.snapshot = {index, 1, {}, {}};
        save.fields.keeps_log = 1;
        return save;
    }
    static ListedSave key(std::string_view value) {
        return {.keys = {{{"k", 1}, {value.data(), value.size()}}}};
    }

    std::uint64_t intend(const ListedSave& save) { return promises.intend(save.view()); }
    void promise(const ListedSave& save) { promises.keep(intend(save), save.view()); }
    std::string broken_by(const ListedSave& found) const {
        return promises.check(found.view()).value_or(Promises::DataLoss{}).variant;
    }

    Promises promises;
};

TEST_F(StorePromises, EachEntryMustBeAsPromised) {
    promise(log(1, {1, 1}));
    EXPECT_EQ(broken_by(log(1, {1, 1})), "");
    EXPECT_EQ(broken_by(log(1, {1})), "lost_entry");
    EXPECT_EQ(broken_by(log(2, {1})), "lost_entry");
    EXPECT_EQ(broken_by(log(1, {1, 2})), "wrong_entry");
    EXPECT_EQ(broken_by(log(1, {1, 1, 1})), "wrong_entry");
    ListedSave torn = log(1, {1, 1});
    torn.entries[1].data = {"b", 1};
    EXPECT_EQ(broken_by(torn), "wrong_entry");
}

TEST_F(StorePromises, AnOpenIntentMayLeaveAnyPartOfItsChange) {
    promise(log(1, {1, 1, 1}));
    intend(log(1, {1, 2}));
    EXPECT_EQ(broken_by(log(1, {1, 1, 1})), "");
    EXPECT_EQ(broken_by(log(1, {1})), "");
    EXPECT_EQ(broken_by(log(1, {1, 2})), "");
    EXPECT_EQ(broken_by({}), "lost_entry") << "entry 1 was only written again";
}

TEST_F(StorePromises, TruncatedEntriesMustNotReturnButCompactedOnesMay) {
    promise(log(1, {1, 1, 1}));
    promise(log(3, {}));
    ListedSave compaction;
    compaction.fields.compact_index = 1;
    promise(compaction);
    EXPECT_EQ(broken_by(log(2, {1})), "");
    EXPECT_EQ(broken_by(log(1, {1, 1})), "");
    EXPECT_EQ(broken_by(log(1, {1, 1, 1})), "returned_entry");
}

TEST_F(StorePromises, AFailedAppendStaysInDoubtUntilItsPlaceIsWrittenAgain) {
    promises.give_up(intend(log(1, {1, 1})));
    EXPECT_EQ(broken_by({}), "");
    EXPECT_EQ(broken_by(log(1, {1, 1})), "");
    promise(log(1, {2}));
    EXPECT_EQ(broken_by(log(1, {2, 1})), "");
    EXPECT_EQ(broken_by(log(1, {1, 1})), "wrong_entry");
}

TEST_F(StorePromises, ARecoveredIntentIsNoPromiseButItsRemovalIs) {
    intend(log(1, {1}));
    promises.recovered(log(1, {1}).view());
    EXPECT_EQ(broken_by({}), "");
    promise(log(1, {}));
    EXPECT_EQ(broken_by(log(1, {1})), "returned_entry");
}

TEST_F(StorePromises, TermAndVoteMayBeWrittenApartButNotLost) {
    promise(vote(2, 3));
    EXPECT_EQ(broken_by(vote(1, 3)), "lost_term");
    EXPECT_EQ(broken_by(vote(2, 0)), "lost_vote");
    EXPECT_EQ(broken_by(vote(3, 3)), "lost_term");
    intend(vote(3, 1));
    EXPECT_EQ(broken_by(vote(3, 3)), "");
    EXPECT_EQ(broken_by(vote(2, 1)), "lost_vote");
}

TEST_F(StorePromises, APromiseLeavesAnOverlappingIntentOpen) {
    const std::uint64_t slow = intend(key("slow"));
    promise(key("fast"));
    EXPECT_EQ(broken_by(key("slow")), "");
    EXPECT_EQ(broken_by({}), "lost_key");
    promises.keep(slow, key("slow").view());
    EXPECT_EQ(broken_by(key("fast")), "lost_key");
}

TEST_F(StorePromises, ASnapshotStandsInForTheEntriesThatItCovers) {
    promise(log(1, {1, 1, 1}));
    promise(snapshot(2));
    EXPECT_EQ(broken_by(snapshot(2, log(3, {1}))), "");
    EXPECT_EQ(broken_by(snapshot(2)), "lost_entry");
    EXPECT_EQ(broken_by(snapshot(1, log(1, {1, 1, 1}))), "lost_snapshot");
    EXPECT_FALSE(promises.check_read(2, {}));
    EXPECT_TRUE(promises.check_read(3, {}));
}

TEST_F(StorePromises, AConflictingSnapshotRemovesTheWholeLog) {
    promise(log(1, {2, 2, 2}));
    ListedSave installed = snapshot(2);
    installed.fields.keeps_log = 0;
    promise(installed);
    EXPECT_EQ(broken_by(snapshot(2)), "");
    EXPECT_EQ(broken_by(snapshot(2, log(3, {2}))), "returned_entry");
}

}  // namespace
}  // namespace whitewater::raft::guest
