// How a replica answers its clients.
#include <gtest/gtest.h>

#include <string>

#include "tests/kv/replica/scripted_consensus.hpp"

namespace whitewater::kv::replica_clients_test {
namespace {

using raft::Effects;
using Words = std::vector<std::string>;

// A replica whose consensus appends every proposal, and commits up to `commit`.
class ReplicaClients : public ::testing::Test {
  protected:
    void start(ReplicaSettings settings = {}) {
        harness.emplace(settings);
        harness->script.react = [this](const std::string& input, Effects& effects) {
            if (input == "propose") propose(effects);
            if (input.starts_with("read ") && read_index.has_value())
                effects.reads.push_back({raft::ReadId{std::stoull(input.substr(5))},
                                         raft::ReadAnswer::Answer::at_index, *read_index, node(1)});
            effects.committed = commit;
        };
    }
    void propose(Effects& effects) {
        raft::Proposed& answer = effects.proposed.emplace();
        answer.answer = raft::Proposed::Answer::appended;
        answer.entry = harness->append_proposed(term);
    }
    // Makes the replica notice `commit`, and delivers its answers.
    void nudge() {
        harness->processes.send(node(2), node(1), as_bytes("nudge"));
        run();
    }
    void run() {
        ends = ends + milliseconds(10);
        harness->processes.run_until(ends);
    }
    std::vector<Reply> replies(std::uint32_t ordinal = 1) {
        return harness->processes.replies(client(ordinal));
    }

    std::optional<ReplicaHarness> harness;
    std::uint64_t term = 1;
    raft::Index commit;
    std::optional<raft::Index> read_index;  // the answer to reads; nullopt: no answer
    Duration ends;
};

TEST_F(ReplicaClients, AWriteIsAnsweredWhenItsEntryIsApplied) {
    start();
    harness->ask(1, 1, Request::put("x", "1"));
    run();
    EXPECT_TRUE(replies().empty());
    EXPECT_EQ(harness->replica().store().read("x"), std::nullopt);

    commit = raft::Index{1};
    nudge();
    ASSERT_EQ(replies().size(), 1U);
    EXPECT_EQ(replies()[0].status, ReplyStatus::done);
    EXPECT_EQ(replies()[0].op, OperationId{101});
    EXPECT_EQ(replies()[0].attempt, 1U);
    EXPECT_EQ(replies()[0].index, 1U);
    EXPECT_EQ(replies()[0].entry_term, 1U);
    EXPECT_EQ(harness->replica().store().read("x"), "1");
    EXPECT_EQ(harness->replica().applied(), raft::Index{1});
}

// Both attempts are in the log.
TEST_F(ReplicaClients, ARetryIsAnsweredWithTheFirstResult) {
    start();
    harness->ask(1, 1, Request::append("x", "a"), 1);
    run();
    harness->ask(1, 1, Request::append("x", "a"), 2);
    run();
    commit = raft::Index{2};
    nudge();
    ASSERT_EQ(replies().size(), 2U);
    EXPECT_EQ(replies()[1].attempt, 2U);
    EXPECT_EQ(replies()[1].index, 1U);
    EXPECT_EQ(harness->replica().store().read("x"), "a");
}

TEST_F(ReplicaClients, AnOutdatedCommandGetsNoAnswer) {
    start();
    harness->ask(1, 2, Request::put("x", "new"));
    run();
    harness->ask(1, 1, Request::put("x", "old"));
    run();
    commit = raft::Index{2};
    nudge();
    ASSERT_EQ(replies().size(), 1U);
    EXPECT_EQ(replies()[0].op, OperationId{102});
    EXPECT_EQ(harness->replica().store().read("x"), "new");
}

// Another leader's entry was committed at the index of this replica's proposal.
TEST_F(ReplicaClients, ASupersededProposalIsRefused) {
    start();
    harness->ask(1, 1, Request::put("x", "mine"));
    run();
    raft::Committed& entry = harness->script.log.back();
    entry.entry.term = raft::Term{2};
    entry.kind = raft::EntryKind::noop;
    entry.command = {};
    commit = raft::Index{1};
    nudge();
    ASSERT_EQ(replies().size(), 1U);
    EXPECT_EQ(replies()[0].status, ReplyStatus::refused);
    EXPECT_EQ(replies()[0].leader, nobody);
    EXPECT_EQ(harness->replica().store().read("x"), std::nullopt);
}

TEST_F(ReplicaClients, AProposalSupersededByAnotherCommandIsRefused) {
    start();
    harness->ask(1, 1, Request::put("x", "mine"));
    run();
    harness->ask(2, 1, Request::put("x", "another's"));
    run();
    // Puts the second command at the index of the first one, in another term.
    harness->script.log.erase(harness->script.log.begin());
    harness->script.log[0].entry = {raft::Term{2}, raft::Index{1}};
    commit = raft::Index{1};
    nudge();
    ASSERT_EQ(replies(1).size(), 1U);
    EXPECT_EQ(replies(1)[0].status, ReplyStatus::refused);
    EXPECT_TRUE(replies(2).empty());
    EXPECT_EQ(harness->replica().store().read("x"), "another's");
}

// After a truncation, another proposal got the same index. Only one can be committed.
TEST_F(ReplicaClients, AProposalWhoseIndexWasReusedIsRefusedAtTheCommit) {
    start();
    harness->ask(1, 1, Request::put("x", "1"));
    run();
    harness->script.log.pop_back();
    term = 3;
    harness->ask(2, 1, Request::put("y", "2"));
    run();
    EXPECT_TRUE(replies(1).empty());
    commit = raft::Index{1};
    nudge();
    ASSERT_EQ(replies(1).size(), 1U);
    EXPECT_EQ(replies(1)[0].status, ReplyStatus::refused);
    ASSERT_EQ(replies(2).size(), 1U);
    EXPECT_EQ(replies(2)[0].entry_term, 3U);
}

// The entries 1 and 2 were proposed here, but the leader's snapshot has only the first command.
TEST_F(ReplicaClients, ASnapshotAnswersOrRefusesTheProposalsThatItCovers) {
    start();
    for (const std::uint32_t ordinal : {1U, 2U}) {
        harness->ask(ordinal, 1, Request::append("x", "a"));
        run();
    }
    Store leaders;
    leaders.apply(decode_command(harness->script.commands.front()).value(), 1, 1);
    const Bytes state = leaders.snapshot();
    harness->script.react = [&state](const std::string&, Effects& effects) {
        effects.restore = raft::Restore{{raft::Term{2}, raft::Index{2}}, state};
    };
    nudge();
    ASSERT_EQ(replies(1).size(), 1U);
    EXPECT_EQ(replies(1)[0].status, ReplyStatus::done);
    EXPECT_EQ(replies(1)[0].index, 1U);
    ASSERT_EQ(replies(2).size(), 1U);
    EXPECT_EQ(replies(2)[0].status, ReplyStatus::refused);
}

TEST_F(ReplicaClients, AFollowerNamesTheLeader) {
    start();
    harness->script.react = [](const std::string& input, Effects& effects) {
        if (input == "propose")
            effects.proposed = raft::Proposed{raft::Proposed::Answer::not_leader, {}, node(3)};
        if (input == "read 1")
            effects.reads.push_back(
                {raft::ReadId{1}, raft::ReadAnswer::Answer::not_leader, {}, node(2)});
    };
    harness->ask(1, 1, Request::put("x", "1"));
    harness->ask(2, 1, Request::get("x"));
    run();
    ASSERT_EQ(replies(1).size(), 1U);
    EXPECT_EQ(replies(1)[0].status, ReplyStatus::refused);
    EXPECT_EQ(replies(1)[0].leader, node(3));
    ASSERT_EQ(replies(2).size(), 1U);
    EXPECT_EQ(replies(2)[0].leader, node(2));
}

TEST_F(ReplicaClients, InvalidCommandsAreIgnored) {
    start();
    harness->processes.send(client(1), node(1), as_bytes("nonsense"));
    run();
    EXPECT_EQ(harness->script.inputs, Words{"start"});
}

// -- Reads (§6.4) ---------------------------------------------------------------------------------

TEST_F(ReplicaClients, AReadWaitsUntilItsIndexIsApplied) {
    start();
    read_index = raft::Index{2};
    harness->ask(1, 1, Request::put("x", "1"));
    harness->ask(2, 1, Request::get("x"));
    run();
    commit = raft::Index{1};
    nudge();
    EXPECT_TRUE(replies(2).empty());

    harness->ask(1, 2, Request::put("x", "2"));
    run();
    commit = raft::Index{2};
    nudge();
    ASSERT_EQ(replies(2).size(), 1U);
    EXPECT_EQ(replies(2)[0].response, Response::read("2"));
    EXPECT_EQ(replies(2)[0].index, 2U);
    EXPECT_EQ(replies(2)[0].entry_term, 0U);
    EXPECT_EQ(harness->events.back(), "read at 2");
}

TEST_F(ReplicaClients, AReadWaitsForTheConsensus) {
    start();
    harness->ask(1, 1, Request::put("x", "1"));
    run();
    harness->ask(2, 1, Request::get("x"));
    commit = raft::Index{1};
    run();
    nudge();
    EXPECT_TRUE(replies(2).empty());
}

TEST_F(ReplicaClients, AnEmptyLogCanBeRead) {
    start();
    read_index = raft::Index{0};
    harness->ask(1, 1, Request::get("x"));
    run();
    ASSERT_EQ(replies().size(), 1U);
    EXPECT_EQ(replies()[0].response, Response::read(std::nullopt));
}

TEST_F(ReplicaClients, ReadsThroughTheLogAreProposed) {
    start({.reads = raft::ReadMode::log});
    harness->ask(1, 1, Request::get("x"));
    run();
    EXPECT_EQ(harness->script.inputs, (Words{"start", "propose"}));
    commit = raft::Index{1};
    nudge();
    ASSERT_EQ(replies().size(), 1U);
    EXPECT_EQ(replies()[0].response, Response::read(std::nullopt));
    EXPECT_EQ(replies()[0].index, 1U);
    EXPECT_EQ(replies()[0].entry_term, 1U);
}

}  // namespace
}  // namespace whitewater::kv::replica_clients_test
