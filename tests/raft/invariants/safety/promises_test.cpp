// Tests the checks of sent votes and acknowledgements, each with a violation and with correct
// behavior close to it.
#include <gtest/gtest.h>

#include "tests/raft/invariants/safety/checker_harness.hpp"

namespace whitewater::raft::promises_test {
namespace {

TEST(PersistedBeforeVote, ReportsAVoteThatIsSentBeforeItIsDurable) {
    CheckerHarness harness;
    harness.term(n2, 3);
    harness.voted(n2, n1);
    harness.begin_write(n2);
    harness.send_vote(n2, n1);
    EXPECT_EQ(harness.broken(), "persisted_before_sent ");
    EXPECT_TRUE(harness.reports(Check::persisted_before_sent, {"n2", "n1"}));
}

TEST(PersistedBeforeVote, ReportsAVoteIfOnlyItsTermIsDurable) {
    CheckerHarness harness;
    harness.term(n2, 3);
    harness.sync(n2);
    harness.voted(n2, n1);
    harness.send_vote(n2, n1);
    EXPECT_EQ(harness.broken(), "persisted_before_sent ");
}

TEST(PersistedBeforeVote, ReportsAVoteIfOnlyAVoteOfAnEarlierTermIsDurable) {
    CheckerHarness harness;
    harness.term(n2, 3);
    harness.voted(n2, n1);
    harness.sync(n2);
    harness.term(n2, 4);
    harness.voted(n2, n1);
    harness.send_vote(n2, n1);
    EXPECT_EQ(harness.broken(), "persisted_before_sent ");
}

TEST(PersistedBeforeVote, ReportsAVoteIfOnlyAVoteForAnotherCandidateIsDurable) {
    CheckerHarness harness;
    harness.term(n2, 3);
    harness.voted(n2, n3);
    harness.sync(n2);
    harness.send_vote(n2, n1);
    EXPECT_EQ(harness.broken(), "persisted_before_sent vote_once_per_term ");
}

TEST(PersistedBeforeVote, AcceptsAVoteThatIsDurable) {
    CheckerHarness harness;
    harness.term(n2, 3);
    harness.voted(n2, n1);
    harness.sync(n2);
    harness.send_vote(n2, n1);
    EXPECT_EQ(harness.broken(), "");
    EXPECT_EQ(harness.safety.comparisons(Check::persisted_before_sent), 1U);
}

TEST(PersistedBeforeVote, AcceptsAVoteThatIsSentWhenALaterTermIsDurable) {
    CheckerHarness harness;
    harness.term(n2, 3);
    harness.voted(n2, n1);
    harness.begin_write(n2);
    harness.term(n2, 4);
    harness.begin_write(n2);
    harness.end_write(n2);
    harness.end_write(n2);
    harness.send_vote(n2, n1, 3);
    EXPECT_EQ(harness.broken(), "");
}

TEST(PersistedBeforeAck, ReportsAnAcknowledgementThatIsSentBeforeItIsDurable) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.append(n1, 1);
    harness.append(n2, 1);
    harness.begin_write(n2);
    harness.ack(n2, n1, 1);
    EXPECT_EQ(harness.broken(), "persisted_before_sent ");
    EXPECT_TRUE(harness.reports(Check::persisted_before_sent, {"n2", "n1"}));
}

TEST(PersistedBeforeAck, ReportsAnAcknowledgementInATermThatIsNotDurable) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.term(n3, 1);
    harness.ack(n3, n1, 0);
    EXPECT_EQ(harness.broken(), "persisted_before_sent ");
}

TEST(PersistedBeforeAck, ReportsAnAcknowledgementOfMoreThanTheWriteIncluded) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.append(n1, 1);
    harness.append(n2, 1);
    Observation o;  // a write without the entry, although the log has it
    o.kind = ObservationKind::persisting;
    o.node = n2;
    o.term = {1};
    o.peer = n1;
    o.token = {9};
    harness.observe(o);
    o.kind = ObservationKind::persisted;
    harness.observe(o);
    harness.ack(n2, n1, 1);
    EXPECT_EQ(harness.broken(), "persisted_before_sent ");
}

// The follower acknowledges its own last index, but its entry there is from another leader.
TEST(PersistedBeforeAck, ReportsAnAcknowledgementOfAnEntryThatIsNotTheLeaders) {
    CheckerHarness harness;
    harness.append(n2, 1);
    harness.elect(n1, 2, n2);
    harness.append(n1, 2);
    harness.ack(n2, n1, 1);
    EXPECT_EQ(harness.broken(), "persisted_before_sent ");
    EXPECT_TRUE(harness.reports(Check::persisted_before_sent, {"n2", "n1", "1 (term 1)"}));
}

TEST(PersistedBeforeAck, AcceptsAnAcknowledgementThatIsDurable) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.append(n1, 1);
    harness.append(n2, 1);
    harness.sync(n2);
    harness.append(n1, 1);
    harness.append(n2, 1);
    harness.ack(n2, n1, 1);
    EXPECT_EQ(harness.broken(), "");
    EXPECT_EQ(harness.safety.comparisons(Check::persisted_before_sent), 2U);
}

TEST(PersistedBeforeAck, AcceptsAReceiverThatIsNoServer) {
    CheckerHarness harness;
    harness.term(n2, 1);
    harness.append(n2, 1);
    harness.sync(n2);
    harness.ack(n2, client(9), 1);
    EXPECT_EQ(harness.broken(), "");
}

// The acknowledgement was right when it was made, and its term is over.
TEST(PersistedBeforeAck, AcceptsALateAcknowledgementToAnEarlierLeader) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.append(n1, 1);
    harness.append(n2, 1);
    harness.begin_write(n2);
    harness.elect(n3, 2, n3);
    harness.term(n2, 2);
    harness.truncate(n2, 1);
    harness.append(n2, 2);
    harness.begin_write(n2);
    harness.end_write(n2);
    harness.end_write(n2);
    harness.ack(n2, n1, 1, 1);
    EXPECT_EQ(harness.safety.findings().count(Check::persisted_before_sent), 0U);
    harness.ack(n2, n1, 2, 1);  // more than it ever had
    EXPECT_EQ(harness.safety.findings().count(Check::persisted_before_sent), 1U);
}

// The disk now has entries that were written in a later term. They don't count.
TEST(PersistedBeforeAck, ComparesALateAcknowledgementWithWhatWasDurableInItsTerm) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    for (const NodeId n : {n1, n1, n2, n2}) harness.append(n, 1);
    harness.begin_write(n2);
    harness.term(n2, 2);
    harness.truncate(n2, 1);
    harness.append(n2, 2);
    harness.sync(n2);
    harness.ack(n2, n1, 2, 1);
    EXPECT_EQ(harness.safety.findings().count(Check::persisted_before_sent), 0U);
    for (int i = 0; i < 2; ++i) harness.append(n2, 2);
    harness.sync(n2);
    harness.ack(n2, n1, 3, 1);
    EXPECT_EQ(harness.safety.findings().count(Check::persisted_before_sent), 1U);
}

TEST(PersistedBeforeAck, AcceptsAnAcknowledgementIfTheLeadersEntryIsUnknown) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.append(n2, 1);
    harness.sync(n2);
    harness.ack(n2, n1, 1);
    EXPECT_EQ(harness.broken(), "");
}

// The leader may append its own entry there before the answer arrives, and count the copy.
TEST(PersistedBeforeAck, ReportsAnAcknowledgementOfAnOldEntryBeyondTheLeadersLog) {
    CheckerHarness harness;
    harness.append(n2, 1);
    harness.elect(n1, 2, n2);
    harness.ack(n2, n1, 1);
    EXPECT_EQ(harness.failures(), "persisted_before_sent.other_entries ");
}

TEST(MatchIsAcknowledged, ReportsAMatchIndexThatIsTooHigh) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.replicate(n1, n2);
    harness.append(n1, 1);
    harness.match(n1, n2, 2);
    EXPECT_EQ(harness.broken(), "match_is_acknowledged ");
    EXPECT_TRUE(harness.reports(Check::match_is_acknowledged, {"n1", "n2"}));
}

TEST(MatchIsAcknowledged, ReportsAMatchIndexFromAnAcknowledgementOfAnEarlierTerm) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.replicate(n1, n2);
    harness.elect(n1, 2, n2);
    harness.match(n1, n2, 1);
    EXPECT_EQ(harness.broken(), "match_is_acknowledged ");
}

TEST(MatchIsAcknowledged, AcceptsAcknowledgedEntriesAndTheLeadersOwnLog) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.replicate(n1, n2);
    harness.append(n1, 1);
    harness.match(n1, n1, 2);
    EXPECT_EQ(harness.broken(), "");
    EXPECT_EQ(harness.safety.comparisons(Check::match_is_acknowledged), 1U);
}

TEST(MatchIsAcknowledged, IsCheckedOnlyForLeaders) {
    CheckerHarness harness;
    harness.match(n1, n2, 7);
    EXPECT_EQ(harness.broken(), "");
    EXPECT_EQ(harness.safety.comparisons(Check::match_is_acknowledged), 0U);
    EXPECT_EQ(harness.safety.comparisons(Check::monotonic_match), 0U);
}

TEST(PersistedBeforeRequest, ReportsACandidateOrLeaderWhoseTermIsNotDurable) {
    for (const MessageKind kind :
         {MessageKind::request_vote, MessageKind::append_entries, MessageKind::install_snapshot}) {
        CheckerHarness harness;
        harness.hide(Evidence::roles);  // nobody is elected here
        harness.term(n2, 3);
        harness.sync(n2);
        harness.term(n2, 4);
        harness.begin_write(n2);
        harness.request(n2, kind, 4);
        harness.request(n2, kind, 4);
        EXPECT_EQ(harness.broken(), "persisted_before_sent ") << name_of(kind);
        EXPECT_EQ(harness.safety.findings().count(Check::persisted_before_sent), 1U)
            << "one report for each term is enough";
        harness.end_write(n2);
        harness.request(n2, kind, 5);
        EXPECT_EQ(harness.safety.findings().count(Check::persisted_before_sent), 2U);
    }
}

TEST(PersistedBeforeRequest, ReportsARestartedServerAgain) {
    CheckerHarness harness;
    harness.request(n2, MessageKind::request_vote, 1);
    harness.crash(n2);
    harness.recover(n2);
    harness.request(n2, MessageKind::request_vote, 1);
    EXPECT_EQ(harness.safety.findings().count(Check::persisted_before_sent), 2U);
}

// hashicorp/raft saves the new term, asks for votes, and saves its own vote meanwhile. etcd's
// leaders send entries while they save them.
TEST(PersistedBeforeRequest, NeedsOnlyTheTermToBeDurable) {
    CheckerHarness harness;
    harness.hide(Evidence::roles);  // nobody is elected here
    harness.term(n2, 3);
    harness.sync(n2);
    harness.request(n2, MessageKind::request_vote, 3);
    harness.voted(n2, n2);
    harness.append(n2, 3);
    harness.request(n2, MessageKind::append_entries, 3);
    EXPECT_EQ(harness.broken(), "");
    EXPECT_EQ(harness.safety.comparisons(Check::persisted_before_sent), 1U);
}

// So a candidate may ask before its own vote is durable, but it must not count that vote yet.
TEST(PersistedBeforeRequest, LeavesTheCandidatesOwnVoteToQuorumRecount) {
    for (const bool is_durable : {true, false}) {
        CheckerHarness harness;
        harness.term(n1, 1);
        harness.sync(n1);
        harness.role(n1, Role::candidate);
        harness.request(n1, MessageKind::request_vote, 1);
        harness.voted(n1, n1);
        harness.term(n2, 1);
        harness.voted(n2, n1);
        harness.sync(n2);
        harness.send_vote(n2, n1);
        if (is_durable) harness.sync(n1);
        harness.role(n1, Role::leader);
        EXPECT_EQ(harness.broken(), is_durable ? "" : "quorum_recount ");
    }
}

TEST(PersistedBeforeRequest, AcceptsMessagesThatPromiseNothing) {
    CheckerHarness harness;
    for (const MessageKind kind :
         {MessageKind::pre_vote, MessageKind::pre_vote_reply, MessageKind::request_vote_reply,
          MessageKind::append_entries_reply, MessageKind::timeout_now, MessageKind::other})
        harness.request(n2, kind, 3);
    harness.request(n2, MessageKind::request_vote, 0);  // another Raft may not say which term
    EXPECT_EQ(harness.broken(), "");
}

// Another implementation may send answers to any node.
TEST(Promises, ToANodeThatIsNoServerAreCheckedButNotRecorded) {
    CheckerHarness harness;
    for (NodeId stranger : {nobody, client(1), client(63)}) {
        harness.send_vote(n1, stranger);
        harness.ack(n1, stranger, 1);
        harness.match(n1, stranger, 1);
    }
    EXPECT_EQ(harness.broken(), "persisted_before_sent vote_once_per_term ");
}

// A delayed acknowledgement must not lower the match index.
TEST(MonotonicMatch, ReportsAMatchIndexThatDecreases) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.replicate(n1, n2);
    harness.replicate(n1, n2);
    harness.match(n1, n2, 1);
    EXPECT_EQ(harness.broken(), "monotonic_match ");
    EXPECT_TRUE(harness.reports(Check::monotonic_match, {"n1", "n2"}));
}

TEST(MonotonicMatch, AcceptsALowerMatchIndexAfterANewElection) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.replicate(n1, n2);
    harness.replicate(n1, n2);
    harness.elect(n1, 2, n2);
    harness.ack(n2, n1, 1);
    harness.match(n1, n2, 1);
    harness.match(n1, n2, 1);
    EXPECT_EQ(harness.broken(), "");
    EXPECT_EQ(harness.safety.comparisons(Check::monotonic_match), 4U);
}

}  // namespace
}  // namespace whitewater::raft::promises_test
