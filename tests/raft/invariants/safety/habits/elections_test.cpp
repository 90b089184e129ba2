// Habits of correct Rafts in terms, votes, and elections, each beside the bug that looks like it.
#include <gtest/gtest.h>

#include "tests/raft/invariants/safety/checker_harness.hpp"

namespace whitewater::raft::habits_elections_test {
namespace {

// n1 is the only voter, and starts in term 1 without a vote.
struct OnlyVoter : CheckerHarness {
    OnlyVoter() : CheckerHarness(1) {
        disk(n1).term = {1};
        recover(n1);
    }
    void restart_and_lead() {
        crash(n1);
        recover(n1);
        role(n1, Role::leader);
    }
};

TEST(OnlyVoterHabits, ItMayLeadOneTermAgainAndAgainWhileItIsAlone) {
    OnlyVoter h;
    h.role(n1, Role::leader);
    h.append(n1, 1, 'a');
    h.sync(n1);
    h.commit(n1, 1);
    h.append(n1, 1, 'b');
    h.restart_and_lead();
    h.commit(n1, 1);
    h.append(n1, 1, 'c');
    h.sync(n1);
    h.commit(n1, 2);
    h.restart_and_lead();
    EXPECT_EQ(h.failures(), "");
    EXPECT_EQ(h.advice(), "quorum_recount.votes log_matching.different_contents ");
}

TEST(OnlyVoterHabits, ItIsJudgedWhenItSendsOrWhenAnotherServerGetsItsEntry) {
    for (const bool is_message_known : {true, false}) {
        OnlyVoter h;
        h.role(n1, Role::leader);
        h.append(n1, 1);
        if (is_message_known)
            h.request(n1, MessageKind::append_entries, 1);
        else
            h.append(n2, 1);
        EXPECT_EQ(h.failures(), "quorum_recount.votes ");
    }
}

TEST(OnlyVoterHabits, AVoteIsGoodForOneElection) {
    OnlyVoter h;
    h.term(n1, 2);
    h.voted(n1, n1);
    h.sync(n1);
    h.role(n1, Role::leader);
    h.append(n1, 2, 'a');
    h.append(n2, 2, 'a');
    h.restart_and_lead();
    h.sync(n1);
    EXPECT_EQ(h.failures(), "");
    h.request(n1, MessageKind::append_entries, 2);
    h.append(n1, 2, 'b');
    EXPECT_EQ(
        h.failures(),
        "quorum_recount.votes election_safety.elected_twice log_matching.different_contents ");
}

TEST(OnlyVoterHabits, ANewTermNeedsNoVote) {
    OnlyVoter h;
    h.term(n1, 2);
    h.append(n1, 2);
    h.sync(n1);
    h.role(n1, Role::leader);
    h.request(n1, MessageKind::append_entries, 2);
    EXPECT_EQ(h.broken(), "");
}

TEST(OnlyVoterHabits, ItMustNotMakeACommittedEntryAgain) {
    OnlyVoter h;
    h.role(n1, Role::leader);
    h.append(n1, 1, 'a');
    h.commit(n1, 1);
    h.restart_and_lead();
    h.append(n1, 1, 'b');
    EXPECT_EQ(h.failures(), "quorum_recount.acknowledgements log_matching.different_contents ");
}

// n1 leads term 1 with the vote of n2, while its own is still being written.
struct EarlyLeader : CheckerHarness {
    EarlyLeader() {
        term(n1, 1);
        sync(n1);
        role(n1, Role::candidate);
        voted(n1, n1);
        begin_write(n1);
        vote_for(n1, n2);
        role(n1, Role::leader);
        append(n1, 1, 'a');
    }
};

TEST(ElectionHabits, ACandidateMayLeadInMemoryIfItsMessagesWaitForItsVote) {
    for (const bool waits : {true, false}) {
        EarlyLeader h;
        if (waits) h.end_write(n1);
        h.request(n1, MessageKind::append_entries, 1);
        EXPECT_EQ(h.failures(), waits ? "" : "quorum_recount.votes ");
    }
}

TEST(ElectionHabits, ACandidateThatHasGivenItsVoteAwayIsToldSo) {
    CheckerHarness h;
    h.term(n1, 1);
    h.role(n1, Role::candidate);
    h.voted(n1, n3);
    h.sync(n1);
    h.vote_for(n1, n2);
    h.role(n1, Role::leader);
    EXPECT_TRUE(h.reports(Check::quorum_recount, {"it had given that vote to n3"}));
}

TEST(ElectionHabits, ALeaderThatNobodyHeardLeavesItsTermFree) {
    EarlyLeader h;
    h.crash(n1);
    h.recover(n1);
    h.elect(n3, 1, n1);
    h.append(n3, 1, 'b');
    EXPECT_EQ(h.failures(), "");
}

TEST(ElectionHabits, ALeaderMayPauseWithoutARestart) {
    CheckerHarness h;
    h.elect(n1, 1, n2);
    h.replicate(n1, n2);
    h.role(n1, Role::follower);
    h.role(n1, Role::leader);
    h.commit(n1, 1);
    EXPECT_EQ(h.failures(), "");
    EXPECT_EQ(h.advice(), "election_safety.elected_twice ");
    h.crash(n1);
    h.recover(n1);
    h.role(n1, Role::leader);
    EXPECT_EQ(h.failures(), "election_safety.elected_twice ");
}

TEST(ElectionHabits, ACandidateMayAskAtOnceIfItsWholeLogIsOnDisk) {
    for (const bool is_saved : {true, false}) {
        CheckerHarness h;
        h.hide(Evidence::roles);  // nobody is elected here
        h.term(n1, 1);
        h.append(n1, 1);
        if (is_saved) h.sync(n1);
        h.term(n1, 2);
        h.request(n1, MessageKind::request_vote, 2);
        EXPECT_EQ(h.failures(), is_saved ? "" : "persisted_before_sent.vote_request ");
        if (!is_saved) continue;
        h.request(n1, MessageKind::append_entries, 2);
        EXPECT_EQ(h.failures(), "persisted_before_sent.replication ");
    }
}

TEST(ElectionHabits, ACrashMayTakeACandidateBackBehindVotesThatItGot) {
    CheckerHarness h;
    h.term(n1, 2);
    h.role(n1, Role::candidate);
    h.vote_for(n1, n2);
    h.crash(n1);
    h.recover(n1);
    h.elect(n1, 1, n3);
    EXPECT_EQ(h.broken(), "");
}

TEST(VoteHabits, TheTermMayBeSavedBeforeTheVoteButNotAfterIt) {
    for (const bool is_term_first : {true, false}) {
        CheckerHarness h;
        h.term(n1, 1);
        h.vote_for(n1, n3);
        if (is_term_first) h.term(n3, 2);
        h.voted(n3, is_term_first ? n1 : n2);
        h.sync(n3);
        h.term(n2, 2);
        h.vote_for(n2, n3);
        EXPECT_EQ(h.failures(),
                  is_term_first ? "" : "vote_once_per_term.two_votes keeps_saved_vote.changed ");
    }
}

TEST(VoteHabits, ALoserMayGiveItsVoteAwayButNotAWinner) {
    CheckerHarness h(5);
    h.term(n1, 1);
    h.voted(n1, n1);
    h.term(n2, 1);
    h.vote_for(n2, n1);
    EXPECT_EQ(h.failures(), "");

    CheckerHarness won;
    won.elect(n1, 1, n2);
    won.voted(n1, n3);
    EXPECT_EQ(won.failures(), "vote_once_per_term.two_votes ");
}

TEST(VoteHabits, AVoterMaySaveTheWinnerAsItsVote) {
    CheckerHarness h;
    h.term(n2, 1);
    h.vote_for(n2, n4);
    h.elect(n1, 1, n3);
    h.voted(n4, n1);
    EXPECT_EQ(h.failures(), "");
    EXPECT_EQ(h.advice(), "vote_once_per_term.two_votes ");
}

TEST(VoteHabits, ARestartMayForgetOnlyAVoteThatWasNeverSent) {
    for (const bool is_sent : {true, false}) {
        CheckerHarness h;
        h.term(n1, 1);
        h.voted(n1, n2);
        h.sync(n1);
        if (is_sent) h.send_vote(n1, n2);
        h.disk(n1).vote = nobody;
        h.recover(n1);
        EXPECT_EQ(h.failures(), is_sent ? "durable_state_recovered.vote " : "");
    }
}

TEST(TermHabits, AWriteMayLagBehindTheMemoryButNotBehindAnEarlierWrite) {
    CheckerHarness h;
    h.term(n1, 5);
    for (const std::uint64_t term : {3U, 4U}) {
        h.memory(n1).term = {term};
        h.voted(n1, n2);
        h.sync(n1);
    }
    EXPECT_EQ(h.failures(), "");
    h.memory(n1).term = {3};
    h.begin_write(n1);
    EXPECT_EQ(h.failures(), "monotonic_term.decreased ");
}

TEST(PersistedBeforeSent, NamesTheOptionIfTheMessageLeftBeforeABlockingSave) {
    for (const bool precedes_save : {true, false}) {
        CheckerHarness h;
        h.append(n1, 1);
        h.safety.sent({n1, n2, MessageKind::request_vote, {1}, precedes_save}, h.now, 0);
        Observation o{};
        o.node = n1;
        o.peer = n2;
        o.term = {1};
        o.entry.index = {1};
        o.detail = precedes_save ? 1 : 0;
        for (const auto kind : {ObservationKind::vote_sent, ObservationKind::ack_sent}) {
            o.kind = kind;
            h.observe(o);
        }
        ASSERT_EQ(h.safety.findings().all().size(), 3U);
        for (const Violation& violation : h.safety.findings().all())
            EXPECT_EQ(violation.sentence.contains("--saves-first"), precedes_save);
    }
}

}  // namespace
}  // namespace whitewater::raft::habits_elections_test
