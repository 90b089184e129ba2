// A status that catches a server halfway counts only once the server acts on it, or is idle.
#include <gtest/gtest.h>

#include <array>

#include "tests/raft/guest/guest_order.hpp"

namespace whitewater::raft::guest::halfway_test {
namespace {

using guest_tests::Script;

class Halfway : public GuestOrder {
  protected:
    static void send(ww_harness& harness, std::uint32_t kind, std::uint64_t term) {
        ww_message message{};
        message.struct_size = sizeof message;
        message.to = 2;
        message.kind = kind;
        message.term = term;
        message.accepted = WW_REJECTED;
        harness.send(&harness, &message);
    }

    // Leads term 1, and then says that it leads term 2, while a thread stalls for a second.
    void lead_and_set_the_term() {
        lead();
        EXPECT_EQ(call([this](ww_harness& h) {
                      status.term = 2;
                      h.stall(&h, 1'000'000, "before it steps down");
                  }),
                  "follower, term 2");
    }

    std::string after(Duration time) {
        now = now + time;
        return call([](ww_harness&) {});
    }
};

TEST_F(Halfway, ALeaderWithANewTermIsAFollowerEvenIfItRefusesAndSavesThere) {
    lead_and_set_the_term();
    EXPECT_EQ(call([](ww_harness& h) {
                  Script::save(h, 1, 2);
                  Script::append(h, 2, 2, 2, "of the new leader");
                  send(h, WW_REQUEST_VOTE_REPLY, 2);
                  send(h, WW_APPEND_ENTRIES, 1);
              }),
              "append 2, write, send, send");
}

TEST_F(Halfway, ALeaderWithANewTermLeadsItOnceItSendsEntriesThere) {
    lead_and_set_the_term();
    EXPECT_EQ(call([](ww_harness& h) { send(h, WW_APPEND_ENTRIES, 2); }), "leader, send");
}

TEST_F(Halfway, ALeaderWithANewTermLeadsItIfItStillSaysSoWhenItIsIdle) {
    lead_and_set_the_term();
    EXPECT_EQ(after(milliseconds(999)), "");
    EXPECT_EQ(after(milliseconds(1)), "leader");
}

TEST_F(Halfway, AServerIsNotIdleWhileAThreadWaitsForASave) {
    lead_and_set_the_term();
    call([](ww_harness& h) { Script::save(h, 1, 2); });
    EXPECT_EQ(after(seconds(2)), "");
    EXPECT_EQ(end_sync(), "leader");
}

TEST_F(Halfway, AServerWithThreadsIsIdleOnlyOnceItHasAnswered) {
    supports |= WW_SUPPORTS_THREADS;
    lead();
    EXPECT_EQ(call([this](ww_harness&) { status.term = 2; }), "follower, term 2");
    EXPECT_EQ(call([](ww_harness& h) { send(h, WW_APPEND_ENTRIES_REPLY, 2); }), "leader, send");
}

TEST_F(Halfway, AServerWithThreadsIsIdleAfterAnElectionTimeout) {
    supports |= WW_SUPPORTS_THREADS;
    lead();
    call([this](ww_harness&) { status.term = 2; });
    EXPECT_EQ(after(Settings{}.election_min / 2), "");
    EXPECT_EQ(after(Settings{}.election_min), "leader");
}

TEST_F(Halfway, ACandidateMayHaveWonItsTermBeforeItSetTheNext) {
    start();
    call([this](ww_harness&) {
        status.role = WW_CANDIDATE;
        status.term = 1;
    });
    EXPECT_EQ(call([this](ww_harness& h) {
                  status.role = WW_LEADER;
                  status.term = 2;
                  Script::save(h, 1, 2);
              }),
              "term 2, follower, write");
}

TEST_F(Halfway, TheOnlyVoterLeadsItsNextTermWithItsVoteAndItsEntry) {
    lead();
    call([this](ww_harness& h) {
        ww_entry entry{2, WW_NOOP, 0, {}};
        ww_save save{};
        save.struct_size = sizeof save;
        save.term = status.term = 2;
        save.voted_for = 1;
        save.first_index = 2;
        save.entries = &entry;
        save.entry_count = 1;
        h.save(&h, &save);
        h.stall(&h, 1'000'000, "elsewhere");
    });
    EXPECT_EQ(end_sync(), "leader");
}

TEST_F(Halfway, AStatusMayLagBehindASavedTermButNotGoBack) {
    start();
    EXPECT_EQ(call([](ww_harness& h) { Script::save(h, 1, 2); }), "term 2, write");
    EXPECT_EQ(end_sync(), "");
    EXPECT_EQ(after(seconds(1)), "");
    EXPECT_EQ(call([this](ww_harness&) { status.term = 2; }), "");
    EXPECT_EQ(call([this](ww_harness&) { status.term = 1; }), "term 1");
}

TEST_F(Halfway, AnIdleLeaderOfATermBelowItsSavedOneHasGoneBack) {
    lead();
    EXPECT_EQ(call([](ww_harness& h) { Script::save(h, 1, 2); }), "follower, term 2, write");
    EXPECT_EQ(end_sync(), "term 1, leader");
}

TEST_F(Halfway, VotesCountOnlyOnceTheCandidateHasAskedOrIsIdle) {
    start();
    const std::array<std::uint8_t, 3> old_votes = {1, 1, 0};
    status.votes_received = old_votes.data();
    call([this](ww_harness& h) {
        status.role = WW_CANDIDATE;
        status.term = 2;
        Script::save(h, 1, 2, 1);
    });
    EXPECT_FALSE(counted_votes.contains(node(2)));
    call([](ww_harness& h) { send(h, WW_REQUEST_VOTE, 2); });
    EXPECT_TRUE(counted_votes.contains(node(2)));
}

TEST_F(Halfway, MatchIndexesCountOnlyOnceTheLeaderHasSentOrIsIdle) {
    start();
    const std::array<std::uint64_t, 3> old_matches = {0, 7, 0};
    status.match_index = old_matches.data();
    call([this](ww_harness& h) {
        status.role = WW_LEADER;
        status.term = 2;
        Script::append(h, 1, 1, 2, "a");
    });
    EXPECT_EQ(highest_match, Index{});
    end_sync();
    EXPECT_EQ(highest_match, Index{7});
}

}  // namespace
}  // namespace whitewater::raft::guest::halfway_test
