// Each planted bug of replication has its effect, and Raft without it does not.
#include <gtest/gtest.h>

#include "scenarios/bugs/planted.hpp"
#include "tests/raft/core/raft_harness.hpp"

namespace whitewater::raft::replication_test {
namespace {

Settings settings_without_pre_vote() {
    Settings settings = settings_for(3);
    settings.pre_vote = Switch::off;
    settings.check_quorum = Switch::off;
    return settings;
}

// A message of the leader of `leader_term`, with entries of these terms after `prev`.
struct Carried {
    std::uint64_t leader_term = 1;
    EntryId prev = {};
    std::vector<std::uint64_t> terms = {};
    std::uint64_t commit = 0;
};
void inject(RaftHarness& cluster, NodeId from, NodeId to, const Carried& carried) {
    Bytes bytes;
    for (const std::uint64_t term : carried.terms)
        encode(Entry{{term}, EntryKind::noop, {}}, bytes);
    AppendEntries m;
    m.term = {carried.leader_term};
    m.prev = carried.prev;
    m.commit = {carried.commit};
    m.entries = {static_cast<std::uint32_t>(carried.terms.size()), bytes};
    cluster.inject(from, to, m);
}

// S1 sends three entries and then the first one again. Returns S2's log.
std::string log_after_an_old_message(std::string_view bug) {
    const bugs::Planted planted(bug);
    RaftHarness cluster(settings_without_pre_vote());
    inject(cluster, s1, s2, {.terms = {1, 1, 1}});
    inject(cluster, s1, s2, {.terms = {1}});
    return cluster.log_of(s2);
}

TEST(PlantedReplicationBug, TruncateOnStaleAeRemovesLaterEntries) {
    EXPECT_EQ(log_after_an_old_message(""), "1^1 2^1 3^1");
    EXPECT_EQ(log_after_an_old_message("truncate_on_stale_ae"), "1^1");
}

// S2 has 1^1 2^1 3^1, and S3 leads term 2 with 1^1 2^2. Returns S2's log.
std::string log_after_a_conflict(std::string_view bug) {
    const bugs::Planted planted(bug);
    RaftHarness cluster(settings_without_pre_vote());
    inject(cluster, s1, s2, {.terms = {1, 1, 1}});
    inject(cluster, s3, s2, {.leader_term = 2, .prev = {{1}, {1}}, .terms = {2}});
    return cluster.log_of(s2);
}

TEST(PlantedReplicationBug, EntryTermsUncheckedKeepsConflictingEntries) {
    EXPECT_EQ(log_after_a_conflict(""), "1^1 2^2");
    EXPECT_EQ(log_after_a_conflict("entry_terms_unchecked"), "1^1 2^1 3^1");
}

std::string log_after_an_entry_that_does_not_fit(std::string_view bug) {
    const bugs::Planted planted(bug);
    RaftHarness cluster(settings_without_pre_vote());
    inject(cluster, s1, s2, {.terms = {1, 1}});
    inject(cluster, s3, s2, {.leader_term = 2, .prev = {{2}, {2}}, .terms = {2}});
    return cluster.log_of(s2);
}

TEST(PlantedReplicationBug, PrevTermUncheckedAppendsAfterAConflictingEntry) {
    EXPECT_EQ(log_after_an_entry_that_does_not_fit(""), "1^1 2^1");
    EXPECT_EQ(log_after_an_entry_that_does_not_fit("prev_term_unchecked"), "1^1 2^1 3^2");
}

// S2 has 1^1 2^1 3^1. S3 leads term 2, has committed up to 3, and its message only proves that the
// logs match at 1. Returns the commit index of S2.
Index committed_beyond_what_matched(std::string_view bug) {
    const bugs::Planted planted(bug);
    RaftHarness cluster(settings_without_pre_vote());
    inject(cluster, s1, s2, {.terms = {1, 1, 1}});
    inject(cluster, s3, s2, {.leader_term = 2, .prev = {{1}, {1}}, .commit = 3});
    return cluster.core(s2).commit();
}

TEST(PlantedReplicationBug, FollowerCommitLastindexCommitsUnmatchedEntries) {
    EXPECT_EQ(committed_beyond_what_matched(""), Index{1});
    EXPECT_EQ(committed_beyond_what_matched("follower_commit_lastindex"), Index{3});
}

// Returns the commit index of S2, whose log is empty, after a heartbeat with commit index 5.
Index committed_by_a_heartbeat_that_does_not_match(std::string_view bug) {
    const bugs::Planted planted(bug);
    RaftHarness cluster(settings_without_pre_vote());
    inject(cluster, s1, s2, {.prev = {{1}, {5}}, .commit = 5});
    return cluster.core(s2).commit();
}

TEST(PlantedReplicationBug, HeartbeatCommitsUnmatchedCommitsMissingEntries) {
    EXPECT_EQ(committed_by_a_heartbeat_that_does_not_match(""), Index{0});
    EXPECT_EQ(committed_by_a_heartbeat_that_does_not_match("heartbeat_commits_unmatched"),
              Index{5});
}

Index committed_after_an_old_message(std::string_view bug) {
    const bugs::Planted planted(bug);
    RaftHarness cluster(settings_without_pre_vote());
    inject(cluster, s1, s2, {.terms = {1, 1}, .commit = 2});
    inject(cluster, s1, s2, {.terms = {1}, .commit = 1});
    return cluster.core(s2).commit();
}

TEST(PlantedReplicationBug, CommitRegressMovesTheCommitIndexBack) {
    EXPECT_EQ(committed_after_an_old_message(""), Index{2});
    EXPECT_EQ(committed_after_an_old_message("commit_regress"), Index{1});
}

// S1 was deposed in term 2 and still sends entries. Returns S2's log.
std::string log_after_a_deposed_leader_spoke(std::string_view bug) {
    const bugs::Planted planted(bug);
    RaftHarness cluster(settings_without_pre_vote());
    inject(cluster, s3, s2, {.leader_term = 2, .terms = {2}});
    inject(cluster, s1, s2, {.leader_term = 1, .terms = {1}});
    return cluster.log_of(s2);
}

TEST(PlantedReplicationBug, MissingReturnStaleTermObeysADeposedLeader) {
    EXPECT_EQ(log_after_a_deposed_leader_spoke(""), "1^2");
    EXPECT_EQ(log_after_a_deposed_leader_spoke("missing_return_stale_term"), "1^1");
}

// S1 leads term 1 with three entries. Returns its match index for S2 after these replies.
Index match_after(std::string_view bug, const std::vector<AppendEntriesReply>& answers) {
    const bugs::Planted planted(bug);
    RaftHarness cluster(settings_without_pre_vote());
    cluster.elect(s1, NodeSet::of(s2));
    cluster.propose(s1, "x");
    cluster.propose(s1, "y");
    for (const AppendEntriesReply& answer : answers) cluster.inject(s2, s1, answer);
    return cluster.core(s1).progress(s2)->match();
}
AppendEntriesReply accepted(std::uint64_t term, std::uint64_t match) {
    AppendEntriesReply reply;
    reply.term = {term};
    reply.match = {match};
    return reply;
}

TEST(PlantedReplicationBug, MatchNotMonotonicMovesTheMatchIndexBack) {
    const std::vector<AppendEntriesReply> answers{accepted(1, 3), accepted(1, 2)};
    EXPECT_EQ(match_after("", answers), Index{3});
    EXPECT_EQ(match_after("match_not_monotonic", answers), Index{2});
}

TEST(PlantedReplicationBug, AckFromOldTermCountsIt) {
    const std::vector<AppendEntriesReply> answers{accepted(0, 2)};
    EXPECT_EQ(match_after("", answers), Index{0});
    EXPECT_EQ(match_after("ack_from_old_term", answers), Index{2});
}

// Returns S1's log after it learned about term 9 and stepped down.
std::string log_after_stepping_down(std::string_view bug) {
    const bugs::Planted planted(bug);
    RaftHarness cluster(settings_without_pre_vote());
    cluster.elect(s1, NodeSet::of(s2));
    cluster.propose(s1, "x");
    inject(cluster, s3, s1, {.leader_term = 9, .prev = {{9}, {7}}});
    return cluster.log_of(s1);
}

TEST(PlantedReplicationBug, RollbackOnStepdownRemovesUncommittedEntries) {
    EXPECT_EQ(log_after_stepping_down(""), "1^1 2^1");
    EXPECT_EQ(log_after_stepping_down("rollback_on_stepdown"), "");
}

}  // namespace
}  // namespace whitewater::raft::replication_test
