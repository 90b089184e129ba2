// Each planted bug has its effect, and Raft without it does not.
#include <gtest/gtest.h>

#include "scenarios/bugs/planted.hpp"
#include "tests/raft/core/raft_harness.hpp"

namespace whitewater::raft::durability_and_reads_test {
namespace {

using Disks = RaftHarness::Disks;

Settings settings_without_pre_vote(std::uint32_t voters = 3) {
    Settings settings = settings_for(voters);
    settings.pre_vote = Switch::off;
    return settings;
}

// Returns how many votes S2 has sent before its first sync.
std::size_t votes_before_the_disk(std::string_view bug) {
    const bugs::Planted planted(bug);
    RaftHarness cluster(settings_without_pre_vote(), Disks::sync_by_hand);
    cluster.inject(s1, s2, RequestVote{VoteKind::vote, {1}, {}});
    return cluster.in_flight(s2, s1);
}

TEST(PlantedBug, VoteBeforePersistSendsVotesThatAreNotOnDisk) {
    EXPECT_EQ(votes_before_the_disk(""), 0U);
    EXPECT_EQ(votes_before_the_disk("vote_before_persist"), 1U);
}

// Returns how many vote requests S1 has sent to S2 before its first sync.
std::size_t candidacies_before_the_disk(std::string_view bug) {
    const bugs::Planted planted(bug);
    RaftHarness cluster(settings_without_pre_vote(), Disks::sync_by_hand);
    cluster.time_out(s1);
    return cluster.in_flight(s1, s2);
}

TEST(PlantedBug, VoteBeforePersistAsksForVotesBeforeItsOwnIsOnDisk) {
    EXPECT_EQ(candidacies_before_the_disk(""), 0U);
    EXPECT_EQ(candidacies_before_the_disk("vote_before_persist"), 1U);
}

TEST(PlantedBug, AskBeforePersistAsksForVotesBeforeItsTermIsOnDisk) {
    EXPECT_EQ(candidacies_before_the_disk("ask_before_persist"), 1U);
    EXPECT_EQ(votes_before_the_disk("ask_before_persist"), 0U);
}

// Returns S1's commit index if the disks were only synced for the election.
Index committed_without_disks(std::string_view bug) {
    const bugs::Planted planted(bug);
    RaftHarness cluster(settings_without_pre_vote(), Disks::sync_by_hand);
    cluster.elect(s1, NodeSet::of(s2, s3));
    cluster.deliver_all();
    return cluster.core(s1).commit();
}

TEST(PlantedBug, AckBeforeFsyncCommitsEntriesThatNoDiskHas) {
    EXPECT_EQ(committed_without_disks(""), Index{0});
    EXPECT_EQ(committed_without_disks("ack_before_fsync"), Index{1});
}

// Returns S1's role in term 2 after it received a vote of term 1.
Role role_after_a_stale_vote(std::string_view bug) {
    const bugs::Planted planted(bug);
    RaftHarness cluster(settings_without_pre_vote());
    cluster.time_out(s1);
    cluster.deliver(s1, s2);
    cluster.time_out(s1);
    cluster.deliver(s2, s1);
    return cluster.core(s1).role();
}

TEST(PlantedBug, CountStaleVotesElectsALeaderWithThem) {
    EXPECT_EQ(role_after_a_stale_vote(""), Role::candidate);
    EXPECT_EQ(role_after_a_stale_vote("count_stale_votes"), Role::leader);
}

// S1 leads for the second time. Returns its commit index when S2 has only its entry of the first
// term.
Index committed_of_an_old_term(std::string_view bug) {
    const bugs::Planted planted(bug);
    Settings settings = settings_without_pre_vote();
    settings.batch = 1;
    RaftHarness cluster(settings);
    cluster.elect(s1, NodeSet::of(s2, s3));
    cluster.lose_all();
    cluster.crash(s1);
    cluster.restart(s1);
    cluster.skip(seconds(1));
    cluster.elect(s1, NodeSet::of(s2, s3));
    while (cluster.core(s1).progress(s2)->match() < Index{1}) {
        cluster.deliver(s1, s2);
        cluster.deliver(s2, s1);
    }
    return cluster.core(s1).commit();
}

TEST(PlantedBug, Fig8CommitsAnEntryOfAnOldTermByCounting) {
    EXPECT_EQ(committed_of_an_old_term(""), Index{0});
    EXPECT_EQ(committed_of_an_old_term("fig8_commit_old_term"), Index{1});
}

// Returns how S1 answers a read after it was deposed without noticing.
std::vector<std::string> answers_of_a_deposed_leader(std::string_view bug) {
    const bugs::Planted planted(bug);
    RaftHarness cluster(settings_without_pre_vote());
    cluster.elect(s1, NodeSet::of(s2, s3));
    cluster.deliver_all();
    cluster.skip(seconds(1));
    cluster.elect(s2, NodeSet::of(s3));
    cluster.lose_all();
    cluster.read(s1, 1);
    cluster.deliver_all();
    return cluster.answers();
}

TEST(PlantedBug, ReadLocalLeaderAnswersWithoutAMajority) {
    EXPECT_EQ(answers_of_a_deposed_leader(""), std::vector<std::string>{"1 refused"});
    EXPECT_EQ(answers_of_a_deposed_leader("read_local_leader"), std::vector<std::string>{"1 at 1"});
}

}  // namespace
}  // namespace whitewater::raft::durability_and_reads_test
