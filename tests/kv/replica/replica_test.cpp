// A replica carries out the effects of its consensus in the right order and at the right time.
#include <gtest/gtest.h>

#include <string>

#include "tests/kv/replica/scripted_consensus.hpp"

namespace whitewater::kv::replica_test {
namespace {

using raft::Effects;
using Words = std::vector<std::string>;

// Sends `word` from n2, so that it arrives at the time `at`.
void on_packet(ReplicaHarness& harness, Duration at, const std::string& word) {
    harness.processes.at(at - milliseconds(1), [&harness, word] {
        harness.processes.send(node(2), node(1), as_bytes(word));
    });
}

// -- Persist before you send (§3.8) ---------------------------------------------------------------

// On "go", the consensus writes with token 1. It sends "early" at once, and "late" when the write
// is durable, 2 ms later.
void write_then_send(const std::string& input, Effects& effects) {
    if (input == "packet go") {
        add_write(effects, 1, "promise");
        add_message(effects, node(2), "late", 1);
        add_message(effects, node(2), "early", 0);
    }
    if (input == "synced 1") effects.durable = raft::Token{1};
}

TEST(Replica, HoldsAMessageUntilItsTokenIsDurable) {
    ReplicaHarness harness;
    harness.script.react = write_then_send;
    on_packet(harness, milliseconds(10), "go");
    harness.processes.run_until(milliseconds(50));
    const auto& received = harness.processes.received();
    ASSERT_EQ(received.size(), 2U);
    EXPECT_EQ(as_text(received[0].bytes), "early");
    EXPECT_EQ(received[0].at, Time{milliseconds(11).us});
    EXPECT_EQ(as_text(received[1].bytes), "late");
    EXPECT_EQ(received[1].at, Time{milliseconds(13).us});
}

TEST(Replica, ReportsAPromiseWhenItIsSent) {
    ReplicaHarness harness;
    harness.script.react = [](const std::string& input, Effects& effects) {
        if (input == "packet go") add_write(effects, 1, "promise");
        if (input == "packet go") add_message(effects, node(2), "late", 1);
        if (input == "synced 1") effects.durable = raft::Token{1};
    };
    on_packet(harness, milliseconds(10), "go");
    harness.processes.run_until(milliseconds(11));
    EXPECT_EQ(harness.events, Words{});
    harness.processes.run_until(milliseconds(12));
    EXPECT_EQ(harness.events, Words{"observed ack_sent"});
}

TEST(Replica, ReleasesHeldMessagesInOrder) {
    ReplicaHarness harness;
    harness.script.react = [](const std::string& input, Effects& effects) {
        if (input == "packet go") {
            add_message(effects, node(2), "a2", 2);
            add_message(effects, node(3), "b1", 1);
            add_message(effects, node(2), "c1", 1);
            add_message(effects, node(2), "d2", 2);
            add_message(effects, node(2), "e3", 3);
        }
        if (input == "packet 2") {
            add_message(effects, node(2), "f2", 2);
            effects.durable = raft::Token{2};
        }
        if (input == "packet 1") effects.durable = raft::Token{1};
    };
    on_packet(harness, milliseconds(10), "go");
    on_packet(harness, milliseconds(20), "1");
    on_packet(harness, milliseconds(30), "2");
    harness.processes.run_until(milliseconds(25));
    EXPECT_EQ(harness.processes.texts(node(2)), Words{"c1"});
    EXPECT_EQ(harness.processes.texts(node(3)), Words{"b1"});
    harness.processes.run_until(milliseconds(50));
    EXPECT_EQ(harness.processes.texts(node(2)), (Words{"c1", "a2", "d2", "f2"}));
}

TEST(Replica, NeverSendsAMessageWhoseWriteWasLost) {
    ReplicaHarness harness;
    harness.script.react = write_then_send;
    on_packet(harness, milliseconds(10), "go");
    harness.processes.at(milliseconds(11), [&harness] {
        harness.processes.world().inject(
            sim::OnMachines{NodeSet::of(node(1)), Crash{CrashStyle::losing}}, milliseconds(10));
    });
    harness.processes.run_until(milliseconds(50));
    EXPECT_EQ(harness.processes.texts(node(2)), Words{"early"});
    EXPECT_EQ(harness.script.recovered, "");
    EXPECT_EQ(harness.events, (Words{"observed ack_sent", "stopped"}));
    EXPECT_EQ(harness.script.inputs, (Words{"start", "packet go", "start"}));
}

TEST(Replica, StartsWithTheContentsOfTheDisk) {
    ReplicaHarness harness;
    harness.script.react = write_then_send;
    on_packet(harness, milliseconds(10), "go");
    harness.processes.at(milliseconds(20), [&harness] {
        harness.processes.world().inject(
            sim::OnMachines{NodeSet::of(node(1)), Crash{CrashStyle::losing}}, milliseconds(10));
    });
    harness.processes.run_until(milliseconds(50));
    EXPECT_EQ(harness.script.recovered, "promise");
    EXPECT_EQ(harness.replica().applied(), raft::Index{0});
}

// -- The order that Effects prescribes ------------------------------------------------------------

// One step has all kinds of effects. The trace shows their order.
TEST(Replica, CarriesOutEffectsInThePrescribedOrder) {
    ReplicaHarness harness;
    harness.script.react = [&harness](const std::string& input, Effects& effects) {
        if (input != "propose") return;
        const raft::EntryId entry = harness.append_proposed(1);
        effects.proposed = raft::Proposed{raft::Proposed::Answer::appended, entry, {}};
        effects.observations.emplace_back().kind = raft::ObservationKind::appended;
        add_write(effects, 1, "entry");
        add_message(effects, node(2), "append", 0);
        effects.committed = entry.index;
        effects.reads.push_back(
            {raft::ReadId{1}, raft::ReadAnswer::Answer::at_index, entry.index, node(1)});
    };
    sim::Trace trace;
    sim::Collector collector(trace);
    harness.ask(1, 1, Request::get("x"));
    harness.ask(2, 1, Request::put("x", "1"));
    harness.processes.world().recorder().attach(&collector);
    harness.processes.run_until(milliseconds(1));
    harness.processes.world().recorder().attach(nullptr);

    EXPECT_EQ(harness.events, (Words{"proposed 1", "observed appended", "observed ack_sent",
                                     "observed applied", "applied 1", "read at 1"}));
    std::vector<sim::Kind> actions;
    std::vector<NodeId> peers;
    for (const sim::Record& record : trace.records) {
        if (record.kind == sim::Kind::deliver) continue;
        actions.push_back(record.kind);
        if (record.kind == sim::Kind::send) peers.push_back(record.peer);
    }
    using enum sim::Kind;
    EXPECT_EQ(actions, (std::vector{disk_write, sync_begun, send, send, send}));
    EXPECT_EQ(peers, (std::vector{node(2), client(2), client(1)}));
}

TEST(Replica, WakesTheConsensusAtItsDeadline) {
    ReplicaHarness harness;
    harness.script.react = [](const std::string& input, Effects& effects) {
        if (input == "packet go") effects.deadline = LocalTime{milliseconds(25).us};
    };
    on_packet(harness, milliseconds(10), "go");
    harness.processes.run_until(milliseconds(24));
    EXPECT_EQ(harness.script.inputs, (Words{"start", "packet go"}));
    harness.processes.run_until(milliseconds(99));
    EXPECT_EQ(harness.script.inputs, (Words{"start", "packet go", "deadline"}));
}

// After a failed sync, the contents of the disk are unknown, so the server must stop.
TEST(Replica, DoesNothingAfterItHalted) {
    ReplicaHarness harness;
    harness.script.react = [](const std::string& input, Effects& effects) {
        if (input == "packet halt") effects.halted = true;
    };
    on_packet(harness, milliseconds(10), "halt");
    harness.processes.run_until(milliseconds(20));
    harness.ask(1, 1, Request::put("x", "1"));
    harness.ask(2, 1, Request::get("x"));
    harness.processes.send(node(2), node(1), as_bytes("hello"));
    harness.processes.run_until(milliseconds(99));
    EXPECT_EQ(harness.script.inputs, (Words{"start", "packet halt"}));
    EXPECT_TRUE(harness.processes.received().empty());
}

}  // namespace
}  // namespace whitewater::kv::replica_test
