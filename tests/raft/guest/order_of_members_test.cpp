// The members in a status fit between the actions of a call, and belong to the right entry.
#include <gtest/gtest.h>

#include <vector>

#include "tests/raft/guest/guest_order.hpp"

namespace whitewater::raft::guest::order_of_members_test {
namespace {

void append_configuration(ww_harness& harness, std::uint64_t id, std::uint64_t index) {
    const ww_entry entry{1, WW_CONFIGURATION, 0, {}};
    ww_save save{};
    save.struct_size = sizeof save;
    save.id = id;
    save.term = 1;
    save.first_index = index;
    save.entries = &entry;
    save.entry_count = 1;
    harness.save(&harness, &save);
}

TEST_F(GuestOrder, MembersThatChangeWhenAWriteEndsComeFromThatWrite) {
    lead();
    EXPECT_EQ(call([](ww_harness& h) { append_configuration(h, 1, 2); }), "append 2, write");
    EXPECT_EQ(call([](ww_harness& h) { append_configuration(h, 2, 3); }), "append 3, write");
    const std::vector<ww_member> two = {{1, 1}, {2, 1}};
    status.members = two.data();
    status.member_count = 2;
    EXPECT_EQ(end_sync(), "members of 2");
}

TEST_F(GuestOrder, ACommitBeyondMembersThatWereJustAppliedIsNotRecountedByTheOldOnes) {
    supports |= WW_APPLIES_MEMBERS;
    lead();
    call([this](ww_harness& h) {
        append_configuration(h, 1, 2);
        Script::append(h, 2, 3, 1, "b");
        status.commit_index = 1;
    });
    const std::vector<ww_member> one = {{1, 1}};
    const auto shrink = [&](ww_harness&) {
        status.members = one.data();
        status.member_count = 1;
        status.members_index = 2;
        status.commit_index = 3;
    };
    EXPECT_EQ(call(shrink), "commit 3, members of 2");
    EXPECT_EQ(recounted, Index{1});
}

TEST_F(GuestOrder, AppliedMembersShowBeforeTheNextChangeOfTheSameCall) {
    supports |= WW_APPLIES_MEMBERS;
    lead();
    call([this](ww_harness& h) {
        append_configuration(h, 1, 2);
        status.commit_index = 2;
    });
    const std::vector<ww_member> two = {{1, 1}, {2, 1}};
    EXPECT_EQ(call([&](ww_harness& h) {
                  status.members = two.data();
                  status.member_count = 2;
                  status.members_index = 2;
                  append_configuration(h, 2, 3);
              }),
              "members of 2, append 3, write");
}

TEST_F(GuestOrder, MembersReturnToTheOldOnesOnlyWithTheSaveThatRemovesTheirEntry) {
    lead();
    const std::vector<ww_member> two = {{1, 1}, {2, 1}};
    call([&](ww_harness& h) {
        append_configuration(h, 0, 2);
        status.members = two.data();
        status.member_count = 2;
    });
    end_sync();
    const auto replace = [this](ww_harness& h) {
        Script::save(h, 0, 2);
        Script::append(h, 0, 2, 2, "b");
        status.role = WW_FOLLOWER;
        status.term = 2;
        status.members = nullptr;
        status.member_count = 0;
    };
    EXPECT_EQ(call(replace, {1, 1, {}, MessageKind::append_entries}), "follower, term 2, write");
    EXPECT_EQ(end_sync(), "truncate 2, append 2, members of 0, write");
}

TEST_F(GuestOrder, MembersWhoseEntryWasRemovedDoNotWaitForALaterSave) {
    lead();
    const std::vector<ww_member> two = {{1, 1}, {2, 1}};
    status.members = two.data();
    status.member_count = 2;
    call([](ww_harness& h) { append_configuration(h, 0, 2); });
    end_sync();
    const auto replace = [this](ww_harness& h) {
        ww_save truncation{};
        truncation.struct_size = sizeof truncation;
        truncation.term = status.term = 2;
        truncation.first_index = 2;
        h.save(&h, &truncation);
        Script::append(h, 0, 2, 2, "b");
        status.role = WW_FOLLOWER;
        status.members = nullptr;
    };
    EXPECT_EQ(call(replace, {1, 1, {}, MessageKind::append_entries}),
              "follower, term 2, truncate 2, append 2, members of 0, write");
}

TEST_F(GuestOrder, ACommitThatOnlyTheNewVotersCanMakeFollowsTheirEntry) {
    lead();
    const std::vector<ww_member> two = {{1, 1}, {2, 1}};
    const std::vector<ww_member> three = {{1, 1}, {2, 1}, {3, 1}};
    const std::vector<std::uint64_t> matches = {2, 0, 2};
    status.members = two.data();
    status.member_count = 2;
    call([](ww_harness& h) { append_configuration(h, 1, 2); });
    status.members = three.data();
    status.member_count = 3;
    status.match_index = matches.data();
    status.commit_index = 2;
    are_commits_true = false;
    EXPECT_EQ(call([](ww_harness& h) { append_configuration(h, 2, 3); }),
              "append 3, members of 3, write");
    are_commits_true = true;
    EXPECT_EQ(call([](ww_harness&) {}), "commit 2");
}

TEST_F(GuestOrder, ARequestThatWaitedWhileTheMembersChangedIsDropped) {
    lead();
    const std::vector<ww_member> two = {{1, 1}, {2, 1}};
    call([](ww_harness& h) {
        Script::append(h, 0, 2, 1, "b");
        append_configuration(h, 0, 3);
    });
    const ChangeMembers request{Configuration(NodeSet::first(3))};
    step(request);
    end_sync();
    end_sync();
    EXPECT_EQ(script.calls.back(), "step 6");

    call([&](ww_harness& h) {
        Script::append(h, 0, 4, 1, "c");
        append_configuration(h, 0, 5);
        status.members = two.data();
        status.member_count = 2;
    });
    step(request);
    end_sync();
    end_sync();
    EXPECT_EQ(script.calls.back(), "step 2");
}

TEST_F(GuestOrder, MembersThatACallOnlyPassesThroughAreUnknown) {
    lead();
    const std::vector<ww_member> two = {{1, 1}, {2, 1}};
    const auto change_twice = [&](ww_harness& h) {
        append_configuration(h, 0, 2);
        append_configuration(h, 0, 3);
        status.members = two.data();
        status.member_count = 2;
        status.commit_index = 2;
    };
    EXPECT_EQ(call(change_twice), "append 2, write");
    EXPECT_EQ(end_sync(), "append 3, changes unknown, commit 2, members of 3, write");
}

TEST_F(GuestOrder, AnEntryThatRepeatsTheMembersHidesNoChange) {
    lead();
    call([](ww_harness& h) { append_configuration(h, 0, 2); });
    end_sync();
    const std::vector<ww_member> two = {{1, 1}, {2, 1}};
    call([this](ww_harness&) { status.commit_index = 2; });
    status.members = two.data();
    status.member_count = 2;
    EXPECT_EQ(call([](ww_harness& h) { append_configuration(h, 0, 3); }),
              "append 3, members of 3, write");
}

}  // namespace
}  // namespace whitewater::raft::guest::order_of_members_test
