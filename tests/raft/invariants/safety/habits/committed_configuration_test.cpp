// The rule committed_configuration. Each bug stands beside the correct run that looks like it.
#include <gtest/gtest.h>

#include "raft/interface/entry.hpp"
#include "tests/raft/invariants/safety/checker_harness.hpp"

namespace whitewater::raft::committed_configuration_test {
namespace {

const Configuration n3_learns(NodeSet::first(2), NodeSet::of(n3));
const Configuration n4_learns(NodeSet::first(3), NodeSet::of(n4));
const Configuration n4_votes(NodeSet::first(4));

// n1 leads term 1, and commits the change as entry 2. n2 and n3 have it, but don't know that.
CheckerHarness after_change(const Configuration& next) {
    CheckerHarness h;
    h.elect(n1, 1, n2);
    h.replicate(n1, n2);
    h.commit(n1, 1);
    h.configure(n1, next);
    h.sync(n1);
    h.catch_up(n1, n2);
    h.catch_up(n1, n3);
    h.commit(n1, 2);
    return h;
}

void stand(CheckerHarness& h, NodeId n) {
    h.term(n, 2);
    h.role(n, Role::candidate);
    h.sync(n);
    h.request(n, MessageKind::request_vote, 2);
}

// n1 has committed entry 2, and uses the members of `source`. It appends a change as entry 3.
void propose_with(CheckerHarness& h, const Configuration& in_use, EntryId source) {
    h.hide(Evidence::configurations);
    Observation seen;
    seen.node = n1;
    seen.kind = ObservationKind::configured;
    seen.entry = source;
    seen.configuration = in_use;
    h.observe(seen);
    seen.kind = ObservationKind::appended;
    seen.entry = {{1}, {3}};
    seen.detail = static_cast<std::uint8_t>(EntryKind::configuration);
    h.observe(seen);
}

TEST(CommittedConfiguration, ALearnerMayStandOnlyUntilItKnowsThatItsDemotionIsCommitted) {
    for (const std::uint64_t commit : {1, 2}) {
        CheckerHarness h = after_change(n3_learns);
        h.use(n3, n3_learns, 2);
        h.commit(n3, commit);
        stand(h, n3);
        EXPECT_EQ(h.failures(), commit == 1 ? "" : "committed_configuration.no_vote ");
    }
}

TEST(CommittedConfiguration, ASpareMayStandOnlyWhileItsFirstEntryIsNotKnownToBeCommitted) {
    const auto failures_of_spare = [](bool has_entry, std::uint64_t commit) {
        CheckerHarness h;
        h.elect(n1, 1, n2);
        h.replicate(n1, n2);
        h.commit(n1, 1);
        if (has_entry) h.catch_up(n1, n4);
        if (commit > 0) h.commit(n4, commit);
        stand(h, n4);
        return h.failures();
    };
    EXPECT_EQ(failures_of_spare(true, 0), "");
    EXPECT_EQ(failures_of_spare(true, 1), "committed_configuration.no_vote ");
    EXPECT_EQ(failures_of_spare(false, 0), "committed_configuration.no_vote ");
}

TEST(CommittedConfiguration, ACandidateThatLosesItsVoteMayFinishOnlyThatElection) {
    CheckerHarness h = after_change(n3_learns);
    h.commit(n3, 2);
    h.term(n3, 2);
    h.role(n3, Role::candidate);
    h.use(n3, n3_learns, 2);
    h.sync(n3);
    h.request(n3, MessageKind::request_vote, 2);
    EXPECT_FALSE(h.failures().contains("committed_configuration")) << h.failures();
    h.term(n3, 3);
    h.sync(n3);
    h.request(n3, MessageKind::request_vote, 3);
    EXPECT_TRUE(h.failures().contains("committed_configuration.no_vote"));
}

TEST(CommittedConfiguration, AnElectionCountsIfItsRequestPrecedesTheStatus) {
    CheckerHarness h = after_change(n3_learns);
    h.use(n3, n3_learns, 2);
    h.commit(n3, 2);
    h.term(n3, 2);
    h.sync(n3);
    h.request(n3, MessageKind::request_vote, 2);
    h.role(n3, Role::candidate);
    EXPECT_TRUE(h.reports(Check::committed_configuration, {"n3", "term 2", "no vote"}));
}

TEST(CommittedConfiguration, ASittingLeaderMayGoOnWithoutItsVote) {
    CheckerHarness h = after_change(Configuration(NodeSet::first(3) - NodeSet::of(n1)));
    h.replicate(n1, n2);
    h.role(n1, Role::follower);
    h.role(n1, Role::leader);
    EXPECT_EQ(h.first(Check::committed_configuration), nullptr);
}

TEST(CommittedConfiguration, ALearnerMayStandAfterItHasRefusedACandidate) {
    for (const bool grants : {false, true}) {
        CheckerHarness h = after_change(n3_learns);
        h.use(n3, n3_learns, 2);
        h.commit(n3, 2);
        h.safety.sent({n3, n2, MessageKind::pre_vote_reply, {1}, false, {}, grants}, h.now, 0);
        stand(h, n3);
        EXPECT_EQ(h.failures(), grants ? "committed_configuration.no_vote " : "");
    }
}

TEST(CommittedConfiguration, ALeaderMayChooseALearnerAsItsSuccessor) {
    for (const NodeId successor : {n2, n3}) {
        CheckerHarness h = after_change(n3_learns);
        h.use(n3, n3_learns, 2);
        h.commit(n3, 2);
        h.safety.sent({n1, successor, MessageKind::timeout_now, {1}}, h.now, 0);
        stand(h, n3);
        EXPECT_EQ(h.failures(), successor == n3 ? "" : "committed_configuration.no_vote ");
    }
}

TEST(CommittedConfiguration, AServerThatSwitchesLateMayStandOnlyWhileNoCommittedChangeWaits) {
    for (const std::uint64_t commit : {1, 2})
        for (const bool is_applied : {false, true}) {
            CheckerHarness h = after_change(n4_votes);
            h.hide(Evidence::configurations);
            h.commit(n3, commit);
            if (is_applied) h.use(n3, n4_votes, 2);
            stand(h, n3);
            EXPECT_EQ(h.failures(),
                      commit == 2 && !is_applied ? "committed_configuration.early_election " : "");
        }
}

TEST(CommittedConfiguration, TheOnlyVoterMayActBeforeItsMembersShow) {
    for (const NodeSet voters : {NodeSet::of(n3), NodeSet::of(n2) | NodeSet::of(n3)}) {
        CheckerHarness h = after_change(Configuration(voters));
        h.hide(Evidence::configurations);
        h.commit(n3, 2);
        h.term(n3, 2);
        h.role(n3, Role::leader);
        EXPECT_EQ(h.first(Check::committed_configuration) == nullptr, voters.size() == 1);
    }
}

TEST(CommittedConfiguration, AWaitingChangeOfLearnersIsOnlyAdvice) {
    CheckerHarness h = after_change(n4_learns);
    h.hide(Evidence::configurations);
    h.commit(n3, 2);
    stand(h, n3);
    EXPECT_EQ(h.failures(), "");
    EXPECT_TRUE(h.reports(Check::committed_configuration, {"n3", "entry 2", "harmless"}));
}

TEST(CommittedConfiguration, ALeaderMayProposeAChangeOnlyAfterItHasAppliedTheLast) {
    CheckerHarness applied = after_change(n4_votes);
    propose_with(applied, n4_votes, {{1}, {2}});
    EXPECT_EQ(applied.first(Check::committed_configuration), nullptr);

    CheckerHarness behind = after_change(n4_votes);
    propose_with(behind, Configuration(NodeSet::first(3)), {});
    EXPECT_EQ(behind.failures(), "committed_configuration.early_change ");
}

}  // namespace
}  // namespace whitewater::raft::committed_configuration_test
