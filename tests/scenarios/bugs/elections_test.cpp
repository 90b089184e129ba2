// Each planted bug of elections has its effect, and Raft without it does not.
#include <gtest/gtest.h>

#include "scenarios/bugs/planted.hpp"
#include "tests/raft/core/raft_harness.hpp"

namespace whitewater::raft::elections_test {
namespace {

Settings settings_without_pre_vote(std::uint32_t voters = 3) {
    Settings settings = settings_for(voters);
    settings.pre_vote = Switch::off;
    settings.check_quorum = Switch::off;
    return settings;
}

RequestVote asks(std::uint64_t term, EntryId last = {}, VoteKind kind = VoteKind::vote) {
    return {kind, {term}, last};
}
RequestVoteReply grants(std::uint64_t term, VoteKind kind = VoteKind::vote) {
    return {kind, {term}, VoteAnswer::granted};
}

// Returns S1's role in a cluster of five after S2's vote arrived twice.
Role role_after_a_doubled_vote(std::string_view bug) {
    const bugs::Planted planted(bug);
    RaftHarness cluster(settings_without_pre_vote(5));
    cluster.time_out(s1);
    cluster.inject(s2, s1, grants(1));
    cluster.inject(s2, s1, grants(1));
    return cluster.core(s1).role();
}

TEST(PlantedElectionBug, DoubleCountVotesElectsALeaderWithADuplicate) {
    EXPECT_EQ(role_after_a_doubled_vote(""), Role::candidate);
    EXPECT_EQ(role_after_a_doubled_vote("double_count_votes"), Role::leader);
}

Role role_after_one_vote_of_four(std::string_view bug) {
    const bugs::Planted planted(bug);
    RaftHarness cluster(settings_without_pre_vote(4));
    cluster.time_out(s1);
    cluster.inject(s2, s1, grants(1));
    return cluster.core(s1).role();
}

TEST(PlantedElectionBug, HalfIsAQuorumElectsALeaderWithTwoOfFourVotes) {
    EXPECT_EQ(role_after_one_vote_of_four(""), Role::candidate);
    EXPECT_EQ(role_after_one_vote_of_four("half_is_a_quorum"), Role::leader);
}

// S2 votes for S1 in term 3 and restarts. Returns its term and vote.
HardState hard_state_after_a_restart(std::string_view bug) {
    const bugs::Planted planted(bug);
    RaftHarness cluster(settings_without_pre_vote());
    cluster.inject(s1, s2, asks(3));
    cluster.crash(s2);
    cluster.restart(s2);
    return cluster.core(s2).hard_state();
}

TEST(PlantedElectionBug, ForgetOnRestartLosesTheTermOrTheVote) {
    EXPECT_EQ(hard_state_after_a_restart(""), (HardState{{3}, s1}));
    EXPECT_EQ(hard_state_after_a_restart("forget_vote_on_restart"), (HardState{{3}, nobody}));
    EXPECT_EQ(hard_state_after_a_restart("forget_term_on_restart"), (HardState{{0}, nobody}));
}

// S1 is a candidate in term 1 and hears that S2 won. Returns S1's vote.
NodeId vote_after_hearing_a_leader(std::string_view bug) {
    const bugs::Planted planted(bug);
    RaftHarness cluster(settings_without_pre_vote());
    cluster.time_out(s1);
    AppendEntries heartbeat;
    heartbeat.term = {1};
    cluster.inject(s2, s1, heartbeat);
    return cluster.core(s1).hard_state().vote;
}

TEST(PlantedElectionBug, ForgetVoteOnStepdownClearsTheVoteWithinATerm) {
    EXPECT_EQ(vote_after_hearing_a_leader(""), s1);
    EXPECT_EQ(vote_after_hearing_a_leader("forget_vote_on_stepdown"), nobody);
}

// S1 is a candidate in term 1, and S2 asks it for its vote. Returns S1's vote.
NodeId vote_of_a_candidate(std::string_view bug) {
    const bugs::Planted planted(bug);
    RaftHarness cluster(settings_without_pre_vote());
    cluster.time_out(s1);
    cluster.inject(s2, s1, asks(1));
    return cluster.core(s1).hard_state().vote;
}

TEST(PlantedElectionBug, LeaderGrantsVoteGivesAwayTheOwnVote) {
    EXPECT_EQ(vote_of_a_candidate(""), s1);
    EXPECT_EQ(vote_of_a_candidate("leader_grants_vote"), s2);
}

// A granted pre-vote arrives when S1 is a candidate already. Returns S1's role.
Role role_after_a_late_pre_vote(std::string_view bug) {
    const bugs::Planted planted(bug);
    Settings settings = settings_without_pre_vote();
    settings.pre_vote = Switch::on;
    RaftHarness cluster(settings);
    cluster.time_out(s1);
    cluster.inject(s2, s1, grants(1, VoteKind::pre_vote));
    cluster.inject(s3, s1, grants(1, VoteKind::pre_vote));
    return cluster.core(s1).role();
}

TEST(PlantedElectionBug, PrevoteReplyAsVoteElectsALeaderWithAPreVote) {
    EXPECT_EQ(role_after_a_late_pre_vote(""), Role::candidate);
    EXPECT_EQ(role_after_a_late_pre_vote("prevote_reply_as_vote"), Role::leader);
}

// S2 votes for S1 and then grants S3 a pre-vote. Returns its vote.
NodeId vote_after_a_pre_vote(std::string_view bug) {
    const bugs::Planted planted(bug);
    RaftHarness cluster(settings_without_pre_vote());
    cluster.inject(s1, s2, asks(1));
    cluster.inject(s3, s2, asks(2, {}, VoteKind::pre_vote));
    return cluster.core(s2).hard_state().vote;
}

TEST(PlantedElectionBug, PrevoteResetsVoteReplacesTheVote) {
    EXPECT_EQ(vote_after_a_pre_vote(""), s1);
    EXPECT_EQ(vote_after_a_pre_vote("prevote_resets_vote"), s3);
}

// S1 led term 1. Returns its vote in term 9 if S2 asks for it and S2's log ends with `last`.
NodeId vote_for_a_log(std::string_view bug, EntryId last) {
    const bugs::Planted planted(bug);
    RaftHarness cluster(settings_without_pre_vote());
    cluster.elect(s1, NodeSet::of(s2));
    cluster.propose(s1, "x");
    cluster.inject(s2, s1, asks(9, last));
    return cluster.core(s1).hard_state().vote;
}

TEST(PlantedElectionBug, WrongUpToDateChecksAcceptLogsThatAreBehind) {
    const EntryId of_an_older_term{{0}, {7}};
    const EntryId shorter{{1}, {1}};
    EXPECT_EQ(vote_for_a_log("", of_an_older_term), nobody);
    EXPECT_EQ(vote_for_a_log("", shorter), nobody);
    EXPECT_EQ(vote_for_a_log("vote_len_only", of_an_older_term), s2);
    EXPECT_EQ(vote_for_a_log("vote_len_only", shorter), nobody);
    EXPECT_EQ(vote_for_a_log("vote_term_and_index", of_an_older_term), s2);
    EXPECT_EQ(vote_for_a_log("vote_term_and_index", shorter), s2);
}

}  // namespace
}  // namespace whitewater::raft::elections_test
