// Habits of correct Rafts in commits and quorums, each beside the bug that looks like it.
#include <gtest/gtest.h>

#include "tests/raft/invariants/safety/checker_harness.hpp"

namespace whitewater::raft::habits_commits_test {
namespace {

TEST(CommitHabits, ALeaderMayStepDownBeforeItsCommitIsSeen) {
    CheckerHarness h;
    h.elect(n1, 1, n2);
    h.replicate(n1, n2);
    h.elect(n2, 2, n3);
    h.term(n1, 2);
    h.role(n1, Role::follower);
    h.commit(n1, 1);
    h.apply(n1, 1);
    h.acknowledge(n1, 1);
    EXPECT_EQ(h.broken(), "");
    h.elect(n3, 3, n2);
    EXPECT_EQ(h.failures(), "durability.at_election leader_completeness.at_election ");
}

TEST(CommitHabits, AFollowerMayKnowFirstButNotBeforeTheLeadersDiskHasTheEntry) {
    for (const bool has_leader_saved : {true, false}) {
        CheckerHarness h;
        h.elect(n1, 1, n2);
        h.append(n1, 1);
        if (has_leader_saved) h.sync(n1);
        h.catch_up(n1, n2);
        h.commit(n2, 1);
        h.apply(n2, 1);
        EXPECT_EQ(h.failures(), has_leader_saved ? ""
                                                 : "leader_commits_first.too_early "
                                                   "state_machine_safety.applied_uncommitted ");
    }
}

TEST(CommitHabits, ALeaderMayRestartWithACommitIndexThatNobodyHasSeen) {
    CheckerHarness h;
    h.elect(n1, 1, n2);
    h.replicate(n1, n2);
    h.crash(n1);
    h.recover(n1);
    h.commit(n1, 1);
    h.elect(n1, 2, n3);
    h.commit(n1, 1);
    EXPECT_EQ(h.broken(), "");
}

// n1 made entry 1 in term 1, and n3 made another one in term 2. n2 gets that of n1 in term 3.
struct FigureEight : CheckerHarness {
    FigureEight() {
        elect(n1, 1, n2);
        append(n1, 1);
        elect(n3, 2, n2);
        append(n3, 2);
        sync(n3);
        elect(n1, 3, n2);
        catch_up(n1, n2);
    }
};

TEST(CommitHabits, AnOldEntryOnAMajorityIsAHazard) {
    FigureEight h;
    h.commit(n1, 1);
    EXPECT_EQ(h.failures(), "commits_own_term_only.other_term ");
}

TEST(CommitHabits, AnOldEntryThatAllVotersHaveIsCommitted) {
    FigureEight h;
    h.term(n3, 3);
    h.role(n3, Role::follower);
    h.catch_up(n1, n3);
    h.commit(n1, 1);
    EXPECT_EQ(h.failures(), "");
    EXPECT_EQ(h.advice(), "commits_own_term_only.other_term ");
}

TEST(CommitHabits, AnOldEntryIsCommittedByALaterOneThatTheAnnouncerLacks) {
    for (const bool is_followed : {true, false}) {
        FigureEight h;
        if (is_followed) h.replicate(n1, n2);
        h.append(n4, 1);
        h.commit(n4, 1);
        EXPECT_EQ(h.failures(), is_followed ? "" : "leader_commits_first.too_early ");
    }
}

TEST(CommitHabits, ACommitIndexMayFallOrPassTheLog) {
    CheckerHarness h;
    h.elect(n1, 1, n2);
    h.replicate(n1, n2);
    h.commit(n1, 1);
    Observation o{};
    o.kind = ObservationKind::commit_advanced;
    o.node = n1;
    h.observe(o);
    o.node = n3;
    o.entry.index = {1};
    h.observe(o);
    EXPECT_EQ(h.failures(), "");
    EXPECT_EQ(h.advice(), "monotonic_commit.decreased commit_within_log.missing_entry ");
}

TEST(CommitHabits, AMatchIndexMayBeWrongUnlessItCanLeadToAWrongCommit) {
    CheckerHarness h;
    h.elect(n1, 1, n2);
    h.replicate(n1, n2);
    h.commit(n1, 1);
    h.match(n1, n2, 0);
    h.match(n1, n3, 1);
    EXPECT_TRUE(h.reports(Check::match_is_acknowledged, {"these entries were committed"}));
    for (const NodeId n : {n1, n2}) h.append(n, 1);
    h.sync(n2);
    h.match(n1, n2, 2);
    EXPECT_EQ(h.failures(), "");
    EXPECT_EQ(h.advice(), "monotonic_match.decreased match_is_acknowledged.too_high ");
    h.match(n1, n3, 2);
    EXPECT_EQ(h.failures(), "match_is_acknowledged.too_high ");
}

// Elects `n` with the votes of `others`.
void elect_with(CheckerHarness& h, NodeId n, std::uint64_t term, NodeSet others) {
    h.term(n, term);
    h.role(n, Role::candidate);
    h.voted(n, n);
    h.sync(n);
    for (const NodeId voter : others) h.vote_for(n, voter);
    h.role(n, Role::leader);
}

void commit_on_two(CheckerHarness& h, NodeId follower) {
    h.replicate(n1, follower);
    h.commit(n1, h.memory(n1).log.size());
    h.acknowledge(n1, h.memory(n1).log.size());
}

TEST(QuorumHabits, TwoOfFourMayCommitAndAreNotEvenUnusualIfDeclared) {
    for (const bool is_declared : {true, false}) {
        CheckerHarness h(4);
        if (is_declared) h.safety.declare({{.voters = 4, .to_elect = 3, .to_commit = 2}});
        elect_with(h, n1, 1, NodeSet::of(n2, n3));
        commit_on_two(h, n2);
        EXPECT_EQ(h.failures(), "");
        EXPECT_EQ(h.advice(), is_declared ? "" : "quorum_recount.acknowledgements ");
    }
}

TEST(QuorumHabits, ALargeElectionTeachesNothing) {
    CheckerHarness h(5);
    elect_with(h, n1, 1, NodeSet::of(n2, n3, n4));
    commit_on_two(h, n2);
    EXPECT_EQ(h.failures(),
              "quorum_recount.acknowledgements acknowledged_before_durable.no_majority ");
}

TEST(QuorumHabits, TwoOfFiveMayCommitAsLongAsFourElect) {
    CheckerHarness h(5);
    h.safety.declare({{.voters = 5, .to_elect = 4, .to_commit = 2}});
    elect_with(h, n1, 1, NodeSet::of(n2, n3, n4));
    commit_on_two(h, n2);
    EXPECT_EQ(h.failures(), "");
    elect_with(h, n2, 2, NodeSet::of(n3, n4));
    EXPECT_EQ(h.failures(), "quorum_recount.disjoint_quorums ");
}

TEST(QuorumHabits, AUnanimousElectionDoesNotMakeOneCopyACommit) {
    CheckerHarness h;
    elect_with(h, n1, 1, NodeSet::of(n2, n3));
    h.append(n1, 1);
    h.sync(n1);
    h.configure(n1, Configuration(NodeSet::of(n1, n2)));
    h.elect(n3, 2, n2);
    EXPECT_EQ(h.failures(), "");
    EXPECT_EQ(h.advice(), "one_change_at_a_time.before_own_term ");
}

TEST(QuorumHabits, ADeclarationExcusesNothingThatIsUnsafe) {
    CheckerHarness h(5);
    h.safety.declare({{.voters = 5, .to_elect = 3, .to_commit = 2}});
    elect_with(h, n1, 1, NodeSet::of(n2, n3));
    commit_on_two(h, n2);
    EXPECT_EQ(h.failures(),
              "quorum_recount.acknowledgements acknowledged_before_durable.no_majority ");
}

TEST(QuorumHabits, TwoOfFourMustAlsoMeetTheElectionsOfTheThreeBefore) {
    for (const NodeId follower : {n2, n4}) {
        CheckerHarness h;
        h.safety.declare({{.voters = 4, .to_elect = 3, .to_commit = 2}});
        h.elect(n1, 1, n2);
        commit_on_two(h, n2);
        h.configure(n1, Configuration(NodeSet::first(4)));
        h.sync(n1);
        h.catch_up(n1, follower);
        h.commit(n1, 2);
        EXPECT_EQ(h.failures(), follower == n2 ? "" : "quorum_recount.acknowledgements ");
    }
}

// n3 has begun to remove n1, and nobody else knows. Then n1 is elected.
struct AbandonedChange : CheckerHarness {
    AbandonedChange() : CheckerHarness(4) {
        elect_with(*this, n3, 1, NodeSet::of(n1, n2));
        replicate(n3, n1);
        catch_up(n3, n2);
        commit(n3, 1);
        configure(n3, Configuration(NodeSet::of(n2, n3, n4)));
        sync(n3);
        elect_with(*this, n1, 2, NodeSet::of(n2, n4));
    }
};

TEST(QuorumHabits, TwoOfFourMustAlsoMeetTheElectionsOfAnAbandonedChange) {
    AbandonedChange h;
    h.replicate(n1, n2);
    h.commit(n1, 2);
    EXPECT_EQ(h.failures(), "quorum_recount.acknowledgements ");
}

TEST(MemberHabits, AChangeBeforeTheFirstCommitOfATermIsAHazardBesideAnAbandonedOne) {
    for (const bool commits_first : {true, false}) {
        AbandonedChange h;
        if (commits_first) {
            h.replicate(n1, n2);
            h.catch_up(n1, n4);
        }
        h.configure(n1, Configuration(NodeSet::of(n1, n2, n4)));
        EXPECT_EQ(h.failures(), commits_first ? "" : "one_change_at_a_time.before_own_term ");
    }
}

TEST(MemberHabits, LearnersMayChangeWhileAnotherChangeIsOpen) {
    CheckerHarness h;
    h.elect(n1, 1, n2);
    commit_on_two(h, n2);
    h.configure(n1, Configuration(NodeSet::first(4)));
    h.configure(n1, Configuration(NodeSet::first(4), NodeSet::of(n5)));
    EXPECT_EQ(h.failures(), "");
    h.configure(n1, Configuration(NodeSet::first(5)));
    EXPECT_EQ(h.failures(), "one_change_at_a_time.not_committed ");
}

TEST(MemberHabits, AServerMaySwitchLateButNotCountVotesWithOldVoters) {
    for (const bool switches : {true, false}) {
        CheckerHarness h;
        h.elect(n1, 1, n2);
        commit_on_two(h, n2);
        h.configure(n1, Configuration(NodeSet::first(4)));
        h.catch_up(n1, n2);
        if (switches) h.use(n2, Configuration(NodeSet::first(4)), 2);
        h.sync(n2);
        EXPECT_EQ(h.failures(), "");
        h.term(n2, 2);
        h.role(n2, Role::candidate);
        h.vote_for(n2, n3);
        EXPECT_EQ(h.failures(), switches ? "" : "latest_configuration.not_in_use ");
    }
}

TEST(MemberHabits, AServerMustGiveUpAConfigurationThatItsLogHasReplaced) {
    CheckerHarness h;
    h.term(n2, 1);
    h.configure(n2, Configuration(NodeSet::first(2)));
    h.sync(n2);
    h.term(n2, 2);
    h.truncate(n2, 1);
    h.append(n2, 2);
    h.sync(n2);
    EXPECT_EQ(h.failures(), "");
    h.sync(n2);
    EXPECT_EQ(h.failures(), "latest_configuration.not_in_use ");
}

TEST(MemberHabits, AFollowerThatReturnsToOldMembersSaysNothingAboutItsNewEntry) {
    CheckerHarness h;
    h.term(n2, 1);
    h.configure(n2, Configuration(NodeSet::first(2)));
    h.sync(n2);
    h.term(n2, 2);
    h.truncate(n2, 1);
    h.configure(n2, Configuration(NodeSet::first(3)));
    h.sync(n2);
    h.use(n2, Configuration(NodeSet::first(4)), 1);
    h.term(n2, 3);
    h.role(n2, Role::candidate);
    h.vote_for(n2, n3);
    EXPECT_EQ(h.failures(), "");
}

TEST(MemberHabits, ALeaderMayCountTheNewVotersAloneOnceTheJointEntryIsOnBothMajorities) {
    for (const bool is_replicated : {true, false}) {
        CheckerHarness h;
        h.elect(n1, 1, n2);
        commit_on_two(h, n2);
        h.configure(n1, Configuration(NodeSet::of(n1), {}, NodeSet::first(3)));
        if (is_replicated) h.catch_up(n1, n2);
        h.append(n1, 1);
        h.sync(n1);
        h.commit(n1, 3);
        EXPECT_EQ(h.failures(), is_replicated ? "" : "quorum_recount.acknowledgements ");
    }
}

TEST(MemberHabits, ARaftThatSwitchesWhenItAppliesIsRecountedWithWhatItUses) {
    CheckerHarness h;
    h.hide(Evidence::configurations);
    h.elect(n1, 1, n2);
    commit_on_two(h, n2);
    h.use(n1, Configuration(NodeSet::first(4)), 1);
    h.elect(n2, 2, n3);  // with the old voters, because it hasn't applied the change
    EXPECT_EQ(h.broken(), "");
    h.elect(n1, 3, n2);
    EXPECT_EQ(h.failures(), "quorum_recount.votes ");
}

}  // namespace
}  // namespace whitewater::raft::habits_commits_test
