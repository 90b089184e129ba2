// The rule pre_vote_first. Each bug stands beside a correct run that looks like it.
#include <gtest/gtest.h>

#include "tests/raft/invariants/safety/checker_harness.hpp"

namespace whitewater::raft::pre_votes_test {
namespace {

class PreVoteFirst : public ::testing::Test {
  protected:
    // n1 leads term 1, and all three servers have pre-vote.
    PreVoteFirst() {
        for (const NodeId server : {n1, n2, n3}) h.safety.declare_pre_vote(server, Switch::on);
        h.elect(n1, 1, n2);
        h.term(n3, 1);
    }

    std::uint64_t send(SentMessage message) {
        h.safety.sent(message, h.now, ++event_);
        return event_;
    }
    void deliver(SentMessage message) {
        const std::uint64_t sent = send(message);
        h.safety.received({message.from, message.to, sent}, ++event_);
    }
    static SentMessage grant(NodeId from, NodeId to) {
        return {.from = from,
                .to = to,
                .kind = MessageKind::pre_vote_reply,
                .term = {},
                .grants = true};
    }
    void campaign(NodeId server, std::uint64_t term) {
        h.term(server, term);
        h.role(server, Role::candidate);
    }

    CheckerHarness h;

  private:
    std::uint64_t event_ = 1'000;
};

TEST_F(PreVoteFirst, AServerThatIsCutOffKeepsItsTerm) {
    h.term(n3, 2);
    EXPECT_EQ(h.failures(), "pre_vote_first.no_quorum ");
    EXPECT_TRUE(h.reports(Check::pre_vote_first, {"n3", "from 1 to 2", "deposes the leader n1"}));
}

TEST_F(PreVoteFirst, AServerWithoutPreVoteIsFree) {
    h.safety.declare_pre_vote(n3, Switch::off);
    campaign(n3, 2);
    EXPECT_EQ(h.failures() + h.advice(), "");
}

TEST_F(PreVoteFirst, AQuorumEntitlesToOneTerm) {
    deliver(grant(n2, n3));
    campaign(n3, 2);
    EXPECT_EQ(h.failures() + h.advice(), "");
    h.term(n3, 3);
    EXPECT_EQ(h.failures(), "pre_vote_first.after_election ");
}

TEST_F(PreVoteFirst, NeitherALostGrantNorARefusalCounts) {
    send(grant(n2, n3));
    deliver(
        {.from = n1, .to = n3, .kind = MessageKind::pre_vote_reply, .term = {}, .refuses = true});
    h.term(n3, 2);
    EXPECT_EQ(h.failures(), "pre_vote_first.no_quorum ");
}

TEST_F(PreVoteFirst, ATransferEntitlesToOneTerm) {
    deliver({.from = n1, .to = n3, .kind = MessageKind::timeout_now, .term = Term{1}});
    campaign(n3, 2);
    EXPECT_EQ(h.failures() + h.advice(), "");
    h.term(n3, 3);
    EXPECT_EQ(h.failures(), "pre_vote_first.after_election ");
}

TEST_F(PreVoteFirst, AVoterMayAdoptATermBeforeTheCandidateReportsIt) {
    deliver(grant(n2, n3));
    h.request(n3, MessageKind::request_vote, 2);
    h.term(n2, 2);
    campaign(n3, 2);
    EXPECT_EQ(h.first(Check::pre_vote_first), nullptr);
    EXPECT_FALSE(h.advice().contains("pre_vote_first"));
}

TEST_F(PreVoteFirst, AFormerLeaderMayLeaveItsOwnTermOnce) {
    h.crash(n1);
    deliver(grant(n3, n2));
    h.elect(n2, 2, n3);
    h.recover(n1);
    campaign(n1, 3);
    EXPECT_EQ(h.failures(), "");
    EXPECT_EQ(h.advice(), "pre_vote_first.no_quorum ");
    h.term(n1, 4);
    EXPECT_EQ(h.failures(), "pre_vote_first.after_election ");
}

TEST_F(PreVoteFirst, WithoutALeaderToDeposeItIsOnlyAdvice) {
    h.crash(n1);
    h.term(n3, 2);
    EXPECT_EQ(h.failures(), "");
    EXPECT_EQ(h.advice(), "pre_vote_first.no_quorum ");
}

}  // namespace
}  // namespace whitewater::raft::pre_votes_test
