// The rules entries_from_winner and read_is_confirmed. Each bug stands beside a correct run that
// looks like it.
#include <gtest/gtest.h>

#include "tests/raft/invariants/safety/checker_harness.hpp"

namespace whitewater::raft::leadership_test {
namespace {

// Later than all events that the harness numbers.
constexpr std::uint64_t arrival = 1'000;

CheckerHarness led_by_n1(std::uint32_t voters = 3) {
    CheckerHarness h(voters);
    h.elect(n1, 1, n2);
    return h;
}

void receive(CheckerHarness& h, NodeId from, NodeId to, std::uint64_t sent = arrival + 1) {
    h.safety.received({from, to, sent}, arrival + 2);
}

// Returns the failures after the server has served a read.
std::string after_read(CheckerHarness& h, NodeId server) {
    h.safety.read_served({.by = server, .index = {}, .acknowledged = {}, .arrived = arrival}, h.now,
                         arrival + 3);
    return h.failures();
}

TEST(EntriesFromWinner, ADeposedLeaderMaySendInItsOwnTermButNotInTheNext) {
    CheckerHarness h = led_by_n1();
    h.elect(n2, 2, n3);
    h.term(n1, 2);
    h.role(n1, Role::follower);
    h.sync(n1);
    h.request(n1, MessageKind::append_entries, 1);
    h.request(n1, MessageKind::install_snapshot, 2);
    EXPECT_EQ(h.failures(), "");
    h.request(n1, MessageKind::append_entries, 2);
    EXPECT_TRUE(h.reports(Check::entries_from_winner, {"n1 sent n2", "term 2", "n2 had won it"}));
}

TEST(EntriesFromWinner, ALeaderMayComeAndGoBetweenTwoStatuses) {
    for (const bool has_votes : {true, false}) {
        CheckerHarness h;
        h.term(n1, 1);
        h.role(n1, Role::candidate);
        h.voted(n1, n1);
        h.sync(n1);
        if (has_votes) h.vote_for(n1, n2);
        h.request(n1, MessageKind::append_entries, 1);
        EXPECT_EQ(h.failures(), has_votes ? "" : "entries_from_winner.not_elected ");
    }
}

TEST(ReadIsConfirmed, ByAMessageThatArrivesAfterTheRead) {
    CheckerHarness h = led_by_n1();
    h.safety.received({n2, n1, arrival - 2}, arrival - 1);
    EXPECT_EQ(after_read(h, n1), "read_is_confirmed.no_quorum ");

    h = led_by_n1();
    receive(h, n3, n1);
    EXPECT_EQ(after_read(h, n1), "");
    EXPECT_EQ(h.advice(), "");
}

TEST(ReadIsConfirmed, AReplyThatLeftEarlierIsOnlyAdvice) {
    CheckerHarness h = led_by_n1();
    h.safety.findings().fail_on(Gravity::advice);
    receive(h, n2, n1, arrival - 1);
    EXPECT_EQ(after_read(h, n1), "");
    EXPECT_EQ(h.advice(), "read_is_confirmed.early_reply ");
}

TEST(ReadIsConfirmed, NotByALearner) {
    CheckerHarness h = led_by_n1();
    h.configure(n1, Configuration(NodeSet::first(3), NodeSet::of(n4)));
    receive(h, n4, n1);
    after_read(h, n1);
    EXPECT_TRUE(
        h.reports(Check::read_is_confirmed, {"heard from no other", "from n4 don't count"}));
}

TEST(ReadIsConfirmed, ByTheLeaderAloneOnlyIfItVotes) {
    for (const NodeId last_voter : {n1, n2}) {
        CheckerHarness h = led_by_n1(2);
        h.replicate(n1, n2);
        h.commit(n1, 1);
        h.configure(n1, Configuration(NodeSet::of(last_voter)));
        EXPECT_EQ(after_read(h, n1), last_voter == n1 ? "" : "read_is_confirmed.no_quorum ");
    }
}

// With five voters, the follower's own request is only one of the two messages that n1 needs.
TEST(ReadIsConfirmed, ForAFollowerByWhatItsLeaderHasHeard) {
    for (const bool has_asked_n3 : {true, false}) {
        CheckerHarness h(5);
        h.term(n1, 1);
        h.role(n1, Role::candidate);
        h.voted(n1, n1);
        h.sync(n1);
        h.vote_for(n1, n2);
        h.vote_for(n1, n3);
        h.role(n1, Role::leader);
        receive(h, n2, n1);
        if (has_asked_n3) receive(h, n3, n1);
        receive(h, n1, n2);
        EXPECT_EQ(after_read(h, n2), has_asked_n3 ? "" : "read_is_confirmed.no_quorum ");
    }
}

TEST(ReadIsConfirmed, NeedNotBeIfItIsMeantToAskNobody) {
    CheckerHarness h = led_by_n1();
    h.safety.read_served({.by = n1, .index = {}, .acknowledged = {}}, h.now, arrival);
    EXPECT_EQ(h.failures(), "");
}

}  // namespace
}  // namespace whitewater::raft::leadership_test
