// How a client finds the leader, retries, and gives up.
#include "tests/kv/client/client_harness.hpp"

namespace whitewater::kv::client_test {
namespace {

using Ending = OperationResult::Ending;

TEST_F(ClientTest, FollowsTheHintToTheLeaderAndRemembersIt) {
    boot();
    for (std::uint64_t op = 1; op <= 8; ++op) {
        const NodeId leader = node(1 + static_cast<std::uint32_t>(op) % 3);
        for (const NodeId server : settings.servers) behaviors[server] = {Reaction::refuse, leader};
        behaviors[leader] = {Reaction::answer};
        attempts.clear();
        submit(op);
        processes.run_until(milliseconds(50) * static_cast<std::int64_t>(op));
        ASSERT_EQ(ended.size(), op);
        EXPECT_EQ(ended.back().result.ending, Ending::answered);
        EXPECT_EQ(ended.back().result.by, leader);
        EXPECT_EQ(ended.back().result.index, 7U);
        EXPECT_EQ(ended.back().result.term, 2U);
        if (op == 1) continue;  // it asked a random server first
        EXPECT_EQ(servers_contacted(),
                  (std::vector{node(1 + static_cast<std::uint32_t>(op - 1) % 3), leader}));
    }
}

// If no server knows the leader, the client pauses 10 to 30 ms between attempts, and never asks the
// same server twice in a row.
TEST_F(ClientTest, PausesAndAsksAnotherServerIfNobodyKnowsTheLeader) {
    for (const NodeId server : settings.servers) behaviors[server] = {Reaction::refuse};
    boot();
    submit(1);
    processes.run_until(milliseconds(500));
    ASSERT_GE(attempts.size(), 10U);
    for (std::size_t i = 1; i < attempts.size(); ++i) {
        const Duration between = attempts[i].at - attempts[i - 1].at;
        EXPECT_GE(between, milliseconds(12)) << i;  // a round trip takes 2 ms
        EXPECT_LE(between, milliseconds(32)) << i;
        EXPECT_NE(attempts[i].server, attempts[i - 1].server) << i;
    }
}

TEST_F(ClientTest, RetriesWithTheSameSequenceNumber) {
    boot();
    submit(1);
    processes.run_until(milliseconds(350));
    ASSERT_EQ(attempts.size(), 4U);
    for (std::size_t i = 0; i < attempts.size(); ++i) {
        EXPECT_EQ(attempts[i].at, Time{milliseconds(100 * static_cast<int>(i) + 1).us});
        EXPECT_EQ(attempts[i].sequence, 1U);
        EXPECT_EQ(attempts[i].attempt, i + 1);
        EXPECT_EQ(attempts[i].request, Request::append("x", "v1"));
        if (i == 0) continue;
        EXPECT_NE(attempts[i].server, attempts[i - 1].server);
    }
}

TEST_F(ClientTest, ReportsATimeoutIfNoServerAnswers) {
    settings.timeout = milliseconds(350);
    boot();
    submit(1);
    processes.run_until(seconds(5));
    ASSERT_EQ(ended.size(), 1U);
    EXPECT_EQ(ended[0].at, Time{milliseconds(350).us});
    EXPECT_EQ(ended[0].result.ending, Ending::timed_out);
    EXPECT_EQ(attempts.size(), 4U);
    EXPECT_TRUE(c1->is_idle());
}

TEST_F(ClientTest, ReportsARefusalOnlyIfEveryAttemptWasRefused) {
    for (const NodeId server : settings.servers) behaviors[server] = {Reaction::refuse};
    boot();
    submit(1);
    processes.run_until(milliseconds(1500));
    ASSERT_EQ(ended.size(), 1U);
    EXPECT_EQ(ended[0].at, Time{seconds(1).us});
    EXPECT_EQ(ended[0].result.ending, Ending::refused);

    // One attempt gets no answer, so it may have taken effect.
    behaviors.clear();
    processes.at(milliseconds(1550), [this] {
        for (const NodeId server : settings.servers) behaviors[server] = {Reaction::refuse};
    });
    submit(2);
    processes.run_until(seconds(3));
    ASSERT_EQ(ended.size(), 2U);
    EXPECT_EQ(ended[1].result.ending, Ending::timed_out);
}

TEST_F(ClientTest, AsksOnlyTheRequestedReplica) {
    for (const NodeId server : {node(1), node(3)}) behaviors[server] = {Reaction::answer};
    behaviors[node(2)] = {Reaction::refuse, node(3)};
    boot();
    submit(1, node(2));
    processes.run_until(milliseconds(500));
    EXPECT_EQ(servers_contacted(), std::vector{node(2)});
    ASSERT_EQ(ended.size(), 1U);
    EXPECT_EQ(ended[0].result.ending, Ending::refused);

    behaviors[node(2)] = {};
    submit(2, node(2));
    processes.run_until(milliseconds(800));
    EXPECT_EQ(servers_contacted(), (std::vector{node(2), node(2), node(2), node(2)}));
}

TEST_F(ClientTest, AcceptsALateAnswerToAnEarlierAttempt) {
    boot();
    submit(1);
    processes.run_until(milliseconds(150));
    ASSERT_EQ(attempts.size(), 2U);
    reply(attempts[0], {Reaction::answer});
    processes.run_until(milliseconds(160));
    ASSERT_EQ(ended.size(), 1U);
    EXPECT_EQ(ended[0].result.ending, Ending::answered);
    EXPECT_EQ(ended[0].result.by, attempts[0].server);
}

// A late refusal says nothing about the current attempt.
TEST_F(ClientTest, IgnoresLateRefusalsAndAnswersToFinishedOperations) {
    boot();
    submit(1);
    processes.run_until(milliseconds(150));
    reply(attempts[0], {Reaction::refuse, attempts[0].server});
    processes.run_until(milliseconds(160));
    EXPECT_EQ(attempts.size(), 2U);
    reply(attempts[1], {Reaction::answer});
    processes.run_until(milliseconds(170));
    submit(2);
    reply(attempts[1], {Reaction::answer});
    processes.run_until(milliseconds(200));
    ASSERT_EQ(ended.size(), 1U);
    EXPECT_EQ(ended[0].op, OperationId{1});
}

}  // namespace
}  // namespace whitewater::kv::client_test
