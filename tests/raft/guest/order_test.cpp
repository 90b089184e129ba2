// The actions of a call take effect in their order, and the status fits in between.
#include <gtest/gtest.h>

#include "tests/raft/guest/guest_order.hpp"

namespace whitewater::raft::guest::order_test {
namespace {

using guest_tests::Script;

void send(ww_harness& harness, std::uint32_t kind, std::uint64_t term, std::uint64_t after = 0) {
    ww_message message{};
    message.struct_size = sizeof message;
    message.to = 2;
    message.kind = kind;
    message.term = term;
    message.after_save = after;
    harness.send(&harness, &message);
}

void vote_and_then_save(ww_harness& harness) {
    send(harness, WW_REQUEST_VOTE_REPLY, 0);
    Script::save(harness, 0, 0, 2);
    send(harness, WW_PLAIN_MESSAGE, 0);
}

TEST_F(GuestOrder, AMessageBeforeABlockingSaveLeavesBeforeIt) {
    start();
    EXPECT_EQ(call(vote_and_then_save), "send early, write");
    EXPECT_EQ(end_sync(), "send");
}

TEST_F(GuestOrder, AnAdapterCanAskForItsSavesToComeFirst) {
    start(WW_NEEDS_SAVES_FIRST);
    EXPECT_EQ(call(vote_and_then_save), "write");
    EXPECT_EQ(end_sync(), "send, send");
}

TEST_F(GuestOrder, ASaveBeginsOnlyWhenTheBlockingOneBeforeItHasEnded) {
    start();
    EXPECT_EQ(call([this](ww_harness& h) {
                  Script::save(h, 0, 1, 1);
                  Script::save(h, 0, 2, 1);
                  status.role = WW_CANDIDATE;
                  status.term = 2;
              }),
              "term 1, write");
    EXPECT_EQ(end_sync(), "term 2, write");
    EXPECT_EQ(end_sync(), "candidate");
}

TEST_F(GuestOrder, ACommandThatIsAppliedBeforeItsSaveIsAppliedBeforeIt) {
    lead();
    EXPECT_EQ(call([this](ww_harness& h) {
                  h.apply(&h, 1, {"a", 1});
                  h.apply(&h, 2, {"b", 1});
                  Script::append(h, 0, 2, 1, "b");
                  status.commit_index = 2;
              }),
              "append 2, commit 2, apply 1, apply 2, write");
}

TEST_F(GuestOrder, AFalseCommitCountsOnlyWhenSomethingReliesOnIt) {
    lead();
    are_commits_true = false;
    EXPECT_EQ(call([this](ww_harness&) { status.commit_index = 1; }), "");
    EXPECT_EQ(call([](ww_harness& h) { send(h, WW_PLAIN_MESSAGE, 1); }), "send");
    EXPECT_EQ(call([](ww_harness& h) { send(h, WW_OTHER_MESSAGE, 1); }), "commit 1, send");
}

TEST_F(GuestOrder, ALeaderCommitsBeforeItStepsDown) {
    lead();
    EXPECT_EQ(call([this](ww_harness&) {
                  status.role = WW_FOLLOWER;
                  status.commit_index = 1;
              }),
              "commit 1, follower");
}

TEST_F(GuestOrder, ALeaderStepsDownBeforeItTakesEntriesOfAnotherOne) {
    lead();
    const auto replace = [this](ww_harness& h) {
        Script::append(h, 1, 1, 2, "b");
        status.role = WW_FOLLOWER;
        status.term = 2;
        status.commit_index = 1;
    };
    EXPECT_EQ(call(replace, {1, 1, {}, MessageKind::append_entries}),
              "follower, term 2, truncate 1, append 1, commit 1, write");
}

TEST_F(GuestOrder, NoMessageCarriesACommitThatTheCheckersDontKnow) {
    lead();
    EXPECT_EQ(call([this](ww_harness& h) {
                  send(h, WW_APPEND_ENTRIES, 1);
                  Script::append(h, 0, 2, 1, "b");
                  status.commit_index = 1;
              }),
              "commit 1, send early, append 2, write");
}

TEST_F(GuestOrder, AServerWhoseMessagesWaitForItsVoteLeadsOnceThatIsDurable) {
    start();
    EXPECT_EQ(call([this](ww_harness& h) {
                  Script::save(h, 1, 1, 1);
                  send(h, WW_APPEND_ENTRIES, 1, 1);
                  status.role = WW_LEADER;
                  status.term = 1;
              }),
              "term 1, write, hold");
    EXPECT_EQ(end_sync(), "leader");
}

TEST_F(GuestOrder, AVoteThatStillWaitsForTheServerIsNotCounted) {
    start();
    call([this](ww_harness& h) {
        Script::append(h, 0, 1, 1, "a");
        status.role = WW_LEADER;
        status.term = 1;
    });
    call([](ww_harness&) {}, {1, 1, Term{1}, MessageKind::request_vote_reply});
    EXPECT_EQ(end_sync(), "leader");
    EXPECT_EQ(counted_votes, NodeSet::of(node(1)));
}

TEST_F(GuestOrder, AReportShowsAStateThatTheCallOnlyPassesThrough) {
    start();
    EXPECT_EQ(call([this](ww_harness& h) {
                  status.role = WW_PRE_CANDIDATE;
                  h.report(&h);
                  status.role = WW_FOLLOWER;
              }),
              std::string(name_of(Role::pre_candidate)) + ", follower");
}

TEST_F(GuestOrder, AnUnknownMessageMattersOnlyIfItActsAsAnAcknowledgement) {
    lead();
    const Envelope unknown{1, 1, {}, MessageKind::other, Envelope::Claim::unknown};
    EXPECT_EQ(call([](ww_harness&) {}, unknown), "");
    EXPECT_EQ(call([this](ww_harness&) { status.commit_index = 1; }, unknown),
              "acks unknown, commit 1");
}

TEST_F(GuestOrder, AServerThatLeavesDoesNothingAfterThat) {
    lead();
    EXPECT_EQ(call([this](ww_harness& h) {
                  send(h, WW_APPEND_ENTRIES, 1);
                  status.commit_index = 1;
                  h.leave(&h);
                  send(h, WW_APPEND_ENTRIES, 1);
              }),
              "commit 1, send, leave");
}

}  // namespace
}  // namespace whitewater::raft::guest::order_test
