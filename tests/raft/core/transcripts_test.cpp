// Transcripts of Raft's decisions, compared with files.
#include <gtest/gtest.h>

#include "tests/raft/core/raft_harness.hpp"
#include "tests/support/transcript.hpp"

namespace whitewater::raft::transcripts_test {
namespace {

using testing::expect_transcript;

constexpr NodeSet three = NodeSet::first(3);

Settings without_pre_vote(std::uint32_t voters) {
    Settings settings = settings_for(voters);
    settings.pre_vote = Switch::off;
    return settings;
}

TEST(Transcript, Election) {
    RaftHarness cluster(without_pre_vote(3));
    cluster.title("S1 times out first and gathers the votes of all three");
    cluster.time_out(s1);
    cluster.deliver(s1, s2);
    cluster.deliver(s2, s1);
    cluster.deliver_all();

    cluster.title("The leader is cut off. S3 starts an election in term 2, and S2 votes for it");
    cluster.propose(s1, "a");
    cluster.lose_all();
    cluster.skip(seconds(1));
    cluster.time_out(s3);
    cluster.lose(s3, s1);
    cluster.deliver(s3, s2);

    cluster.title("S1 has the longer log and asks in term 3, in which everybody can vote again");
    cluster.lose_all();
    cluster.time_out(s1);  // no quorum was heard: it steps down
    cluster.time_out(s1);
    cluster.lose_all();
    cluster.time_out(s1);
    cluster.deliver(s1, s2);
    cluster.deliver(s1, s3);
    cluster.deliver_all();

    cluster.title("S2 lacks an entry of S1 and cannot win");
    cluster.propose(s1, "b");
    cluster.lose(s1, s2);
    cluster.deliver(s1, s3);
    cluster.lose_all();
    cluster.skip(seconds(1));
    cluster.time_out(s2);
    cluster.deliver(s2, s3);
    cluster.deliver(s3, s2);
    expect_transcript("tests/raft/transcripts/election.txt", cluster.text());
}

TEST(Transcript, ReplicationAndConflict) {
    RaftHarness cluster(3);
    cluster.elect(s1, NodeSet::of(s2));
    cluster.lose_all();
    cluster.clear_text();

    cluster.title("S1 leads, and S3 has no entries. A probe finds out, and S1 sends them");
    cluster.propose(s1, "a");
    cluster.deliver_between(NodeSet::of(s1, s2));
    cluster.lose_all();
    cluster.time_out(s1);
    cluster.deliver_all();

    cluster.title("Two entries reach nobody. S2 becomes leader and replaces them");
    cluster.propose(s1, "lost 1");
    cluster.propose(s1, "lost 2");
    cluster.lose_all();
    cluster.skip(seconds(1));
    cluster.time_out(s2);
    cluster.deliver_between(NodeSet::of(s2, s3));
    cluster.lose_all();
    cluster.propose(s2, "b");
    cluster.deliver_between(NodeSet::of(s2, s3));
    cluster.lose_all();
    cluster.title("A heartbeat informs S1");
    cluster.time_out(s2);
    cluster.deliver_all();

    cluster.title(
        "S2 sends two entries without waiting, and the first is lost. The gap is found and filled");
    cluster.propose(s2, "c");
    cluster.propose(s2, "d");
    cluster.lose(s2, s1);
    cluster.deliver_all();
    expect_transcript("tests/raft/transcripts/replication_and_conflict.txt", cluster.text());
}

// Figure 3.7 of the dissertation (Figure 8 of the paper). Unlike there, leaders append no-ops. A
// batch size of one keeps them in messages of their own.
TEST(Transcript, CommitRule) {
    Settings settings = without_pre_vote(5);
    settings.batch = 1;
    RaftHarness cluster(settings);
    cluster.title("(a) S1 leads term 1 and replicates its entries to S2 only");
    cluster.elect(s1, NodeSet::of(s2, s3));
    cluster.propose(s1, "x");
    cluster.deliver_between(NodeSet::of(s1, s2));
    cluster.lose_all();
    cluster.crash(s1);

    cluster.title(
        "(b) S5 wins with the votes of S3 and S4 and appends an entry that reaches nobody");
    cluster.skip(seconds(1));
    cluster.elect(s5, NodeSet::of(s3, s4));
    cluster.lose_all();
    cluster.crash(s5);

    cluster.title(
        "(c) S1 wins again and sends its old entries to S3. Three servers have them, but they are "
        "not committed");
    cluster.restart(s1);
    cluster.skip(seconds(1));
    cluster.elect(s1, NodeSet::of(s2, s3));
    cluster.lose(s1, s2);
    for (int i = 0; i < 3; ++i) {
        cluster.deliver(s1, s3);
        cluster.deliver(s3, s1);
    }
    EXPECT_EQ(cluster.log_of(s3), "1^1 2^1");
    EXPECT_EQ(cluster.core(s1).commit(), Index{0});

    cluster.title(
        "(e) An entry of the current term reaches a majority, and all earlier ones are committed");
    cluster.time_out(s1);
    cluster.deliver_between(NodeSet::of(s1, s2, s3));
    EXPECT_EQ(cluster.core(s1).commit(), Index{3});
    expect_transcript("tests/raft/transcripts/commit_rule.txt", cluster.text());
}

TEST(Transcript, PreVote) {
    RaftHarness cluster(3);
    cluster.elect(s1, NodeSet::of(s2, s3));
    cluster.deliver_all();
    cluster.clear_text();

    cluster.title(
        "S3 was cut off and sends pre-votes. Nobody who hears from the leader grants one");
    cluster.skip(milliseconds(140));
    cluster.time_out(s1);
    cluster.deliver_between(NodeSet::of(s1, s2));
    cluster.lose_all();
    cluster.skip(milliseconds(110));
    cluster.time_out(s3);
    cluster.deliver_all();
    cluster.title("A heartbeat of the leader reaches S3, whose term has not changed");
    cluster.time_out(s1);
    cluster.deliver_all();

    cluster.title("The leader crashes. Now a pre-vote succeeds, and an election follows");
    cluster.crash(s1);
    cluster.skip(milliseconds(200));
    cluster.time_out(s2);
    cluster.deliver_between(NodeSet::of(s2, s3));

    cluster.title("S1 restarts in an old term, sends a pre-vote, and learns the current term");
    cluster.lose_all();
    cluster.restart(s1);
    cluster.skip(milliseconds(400));
    cluster.time_out(s1);
    cluster.deliver_between(NodeSet::of(s1, s3));
    expect_transcript("tests/raft/transcripts/pre_vote.txt", cluster.text());
}

TEST(Transcript, CheckQuorum) {
    RaftHarness cluster(3);
    cluster.elect(s1, NodeSet::of(s2, s3));
    cluster.deliver_all();
    cluster.clear_text();

    cluster.title("One follower is enough for a majority");
    for (int i = 0; i < 8; ++i) {
        cluster.skip(milliseconds(50));
        cluster.time_out(s1);
        cluster.lose(s1, s3);
        cluster.deliver_between(NodeSet::of(s1, s2));
    }
    cluster.title("Without followers, the leader steps down after an election timeout");
    for (int i = 0; i < 7 && cluster.core(s1).role() == Role::leader; ++i) {
        cluster.skip(milliseconds(50));
        cluster.time_out(s1);
        cluster.lose_all();
    }
    cluster.propose(s1, "too late");
    expect_transcript("tests/raft/transcripts/check_quorum.txt", cluster.text());
}

TEST(Transcript, ReadIndex) {
    RaftHarness cluster(3);
    cluster.elect(s1, NodeSet::of(s2, s3));
    cluster.clear_text();
    cluster.title("A new leader delays a read until its no-op is committed");
    cluster.read(s1, 0);
    cluster.deliver_between(NodeSet::of(s1, s2));
    cluster.lose_all();

    cluster.title("A read starts a round at once. Two more reads share the next one");
    cluster.read(s1, 1);
    cluster.read(s1, 2);
    cluster.read(s1, 3);
    cluster.deliver_between(NodeSet::of(s1, s2));
    cluster.lose_all();

    cluster.title("A heartbeat repeats the probe that n3 never got");
    cluster.time_out(s1);
    cluster.deliver_all();

    cluster.title("New entries carry the next round");
    cluster.read(s1, 4);
    cluster.read(s1, 5);
    cluster.propose(s1, "b");
    cluster.deliver_between(NodeSet::of(s1, s3));
    cluster.lose_all();

    cluster.title("A deposed leader refuses the reads that it cannot confirm");
    cluster.read(s1, 6);
    cluster.lose_all();
    cluster.skip(seconds(1));
    cluster.elect(s3, NodeSet::of(s2));
    cluster.deliver_all();
    cluster.read(s1, 7);
    expect_transcript("tests/raft/transcripts/read_index.txt", cluster.text());
}

TEST(Transcript, Recovery) {
    RaftHarness cluster(3, RaftHarness::Disks::sync_by_hand);
    cluster.title("A vote leaves once it is on disk");
    cluster.time_out(s1);
    cluster.deliver_between(three);
    cluster.sync(s1);
    cluster.deliver(s1, s2);
    cluster.sync(s2);
    cluster.deliver(s2, s1);

    cluster.title(
        "Entries are acknowledged once they are on disk, and the leader counts its own copy the "
        "same way");
    cluster.deliver(s1, s2);
    cluster.sync(s2);
    cluster.deliver(s2, s1);
    cluster.sync(s1);

    cluster.title("A crash loses everything that was not synced");
    cluster.propose(s1, "a");
    cluster.propose(s1, "b");
    cluster.deliver_between(NodeSet::of(s1, s2));
    cluster.crash(s2);
    cluster.restart(s2);
    cluster.title("The leader notices and sends the entries again");
    cluster.time_out(s1);
    cluster.deliver_between(NodeSet::of(s1, s2));
    cluster.sync(s2);
    cluster.sync(s1);
    cluster.deliver_between(NodeSet::of(s1, s2));

    cluster.title("A sync fails, and nobody knows what the disk holds");
    cluster.propose(s1, "c");
    cluster.fail_sync(s1, FileId::log);
    cluster.crash(s1);
    cluster.restart(s1);
    expect_transcript("tests/raft/transcripts/recovery.txt", cluster.text());
}

}  // namespace
}  // namespace whitewater::raft::transcripts_test
