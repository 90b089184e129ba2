// Tests that a check without its evidence is skipped, and that no other check is.
#include "raft/invariants/safety/names.hpp"

#include <gtest/gtest.h>

#include <string>

#include "sim/base/check.hpp"
#include "tests/raft/invariants/safety/checker_harness.hpp"

namespace whitewater::raft::evidence_test {
namespace {

using enum Evidence;

// Returns the names of the checks that are skipped without this evidence.
std::string skipped_without(EvidenceSet missing) {
    std::string names;
    for (const SkippedCheck& each : checks_skipped_without(missing))
        names += std::string(name_of(each.check)) + " ";
    return names;
}

TEST(Evidence, EachKindIsNeededByTheseChecks) {
    EXPECT_EQ(skipped_without({}), "");
    EXPECT_EQ(skipped_without({votes}), "vote_once_per_term keeps_saved_vote ");
    EXPECT_EQ(skipped_without({disk}),
              "persisted_before_sent quorum_recount acknowledged_before_durable "
              "durable_state_recovered keeps_saved_vote ");
    EXPECT_EQ(skipped_without({recovery}), "durable_state_recovered ");
    EXPECT_EQ(skipped_without({states}), "exactly_once apply_within_commit ");
    EXPECT_EQ(skipped_without({votes_sent}),
              "persisted_before_sent quorum_recount counts_votes_sent entries_from_winner "
              "pre_vote_first ");
    EXPECT_EQ(skipped_without({votes_received}), "counts_votes_sent ");
    EXPECT_EQ(skipped_without({acks_sent}),
              "persisted_before_sent quorum_recount match_is_acknowledged ");
    EXPECT_EQ(skipped_without({matches}), "match_is_acknowledged monotonic_match ");
    EXPECT_EQ(skipped_without({commits}),
              "leader_completeness durability quorum_recount commits_own_term_only "
              "leader_commits_first commit_within_log apply_within_commit keeps_committed "
              "monotonic_commit one_change_at_a_time committed_configuration ");
    EXPECT_EQ(skipped_without({roles}),
              "election_safety leader_append_only leader_completeness durability quorum_recount "
              "counts_votes_sent match_is_acknowledged commits_own_term_only leader_commits_first "
              "removes_only_conflicts monotonic_match one_change_at_a_time exclusive_lease "
              "keeps_saved_vote committed_configuration entries_from_winner read_is_confirmed "
              "pre_vote_first ");
    EXPECT_EQ(skipped_without({log}),
              "leader_append_only log_matching leader_completeness durability "
              "persisted_before_sent quorum_recount commits_own_term_only leader_commits_first "
              "commit_within_log acknowledged_before_durable contiguous_log "
              "removes_only_conflicts keeps_committed durable_state_recovered overlapping_quorums "
              "one_change_at_a_time latest_configuration committed_configuration "
              "snapshot_members ");
    EXPECT_EQ(skipped_without({configurations}), "latest_configuration ");
    EXPECT_EQ(skipped_without({members}),
              "quorum_recount acknowledged_before_durable overlapping_quorums one_change_at_a_time "
              "latest_configuration members_as_requested committed_configuration "
              "entries_from_winner read_is_confirmed snapshot_members pre_vote_first ");
    EXPECT_EQ(skipped_without({members_of_snapshots}), "snapshot_members ");
}

TEST(Evidence, OfOneServerIsNeededForTheOthers) {
    CheckerHarness harness;
    harness.hide(votes_sent);
    harness.term(n1, 1);
    harness.role(n1, Role::candidate);
    harness.count_vote(n1, n2);
    harness.role(n1, Role::leader);
    EXPECT_EQ(harness.broken(), "");
    ASSERT_EQ(harness.safety.skipped().size(), 5U);
    EXPECT_EQ(harness.safety.skipped()[2], (SkippedCheck{Check::counts_votes_sent, {votes_sent}}));
}

TEST(Evidence, ThatIsMissingAlsoKeepsAViolationOutOfTheKnownOnes) {
    CheckerHarness harness;
    harness.hide(roles);
    raft::Findings& findings = harness.safety.findings();
    findings.ignore({"election_safety"});
    findings.add(violation_of(Check::election_safety, "two_leaders", ""));
    EXPECT_TRUE(findings.excused().empty());
}

TEST(Evidence, ThatIsMissingLaterKeepsEarlierViolations) {
    CheckerHarness harness;
    harness.term(n1, 1);
    harness.voted(n1, n1);
    harness.voted(n1, n2);
    harness.hide(votes);
    harness.voted(n1, n3);
    EXPECT_EQ(harness.broken(), "vote_once_per_term ");
    EXPECT_EQ(harness.safety.findings().count(Check::vote_once_per_term), 1U);
    EXPECT_EQ(harness.safety.comparisons(Check::vote_once_per_term), 0U);
}

// Applied entries are compared even if nobody knows the committed log, and the reverse.
TEST(Evidence, OfCommitsOrOfStatesIsEnoughForStateMachineSafety) {
    CheckerHarness without_commits;
    without_commits.hide(commits);
    without_commits.append(n1, 1);
    without_commits.append(n2, 1);
    without_commits.apply(n1, 1, 7);
    without_commits.apply(n2, 1, 8);
    EXPECT_EQ(without_commits.broken(), "state_machine_safety ");

    CheckerHarness without_states;
    without_states.hide(states);
    without_states.elect(n1, 1, n2);
    without_states.replicate(n1, n2);
    without_states.commit(n1, 1);
    without_states.append(n3, 2);
    without_states.commit(n3, 1);
    EXPECT_EQ(without_states.broken(), "state_machine_safety ");
}

// Then nothing says where the lost write still is.
TEST(Evidence, OfDisksOnlyAddsToTheSentenceAboutALostWrite) {
    for (const bool is_disk_known : {true, false}) {
        CheckerHarness harness;
        if (!is_disk_known) harness.hide(disk);
        harness.elect(n1, 1, n2);
        harness.replicate(n1, n2);
        harness.commit(n1, 1);
        harness.acknowledge(n1, 1);
        harness.elect(n3, 2, n2);
        const Violation* lost = harness.first(Check::durability);
        ASSERT_NE(lost, nullptr);
        EXPECT_EQ(lost->sentence.contains("on disk only at n1 and n2"), is_disk_known)
            << lost->sentence;
    }
}

// Nobody knows then whether the state lacks the write.
TEST(Evidence, OfStatesIsNeededToBlameTheStateForALostWrite) {
    for (const bool are_states_known : {true, false}) {
        CheckerHarness harness;
        if (!are_states_known) harness.hide(states);
        harness.elect(n1, 1, n2);
        harness.replicate(n1, n2);
        harness.commit(n1, 1);
        harness.acknowledge(n1, 1);
        harness.safety.converged(NodeSet::of(n1), harness.now, 99);
        EXPECT_EQ(harness.broken(), are_states_known ? "durability " : "");
    }
}

TEST(Evidence, IsNamedInTheDescription) {
    EXPECT_EQ(describe(checks_skipped_without({votes_received, recovery})),
              "checked: 36 of 38; not checked: counts_votes_sent (counted votes are unknown), "
              "durable_state_recovered (Whitewater kept the disk)");
    EXPECT_EQ(reason_for({Check::apply_within_commit, {commits, states}}),
              "commit indexes are unknown, applied entries are unknown");
}

TEST(Evidence, MustExist) {
    CheckerHarness harness;
    EXPECT_THROW(harness.hide(static_cast<Evidence>(evidence_count)), CheckFailure);
}

}  // namespace
}  // namespace whitewater::raft::evidence_test
