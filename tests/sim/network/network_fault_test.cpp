// Network faults affect exactly the links they name, for as long as they are active.
#include <gtest/gtest.h>

#include "tests/sim/world/world_harness.hpp"

namespace whitewater::sim::network_fault_test {

namespace {

constexpr NodeId n1 = node(1);
constexpr NodeId n2 = node(2);
constexpr NodeId n3 = node(3);
constexpr NodeId n4 = node(4);
constexpr NodeId n5 = node(5);
constexpr NodeId c1 = client(1);
constexpr std::uint8_t request_vote = 0;
constexpr std::uint8_t append_entries = 1;
using Words = std::vector<std::string>;

// Five nodes and a client. Every message takes one millisecond.
class NetworkFault : public ::testing::Test {
  protected:
    NetworkFault() {
        harness.add_nodes(5);
        harness.add(c1);
    }

    // Returns the links that deliver a message now: "12 21 1c" means n1 to n2, n2 to n1, and n1 to
    // the client.
    std::string passing() {
        const std::size_t before = harness.received().size();
        const NodeSet all = world.machines();
        for (const NodeId from : all)
            for (const NodeId to : all)
                if (from != to) harness.send(from, to, digit(from) + digit(to));
        harness.run_for(milliseconds(5));
        std::string links;
        for (const NodeId from : all)
            for (const NodeId to : all)
                for (std::size_t i = before; i < harness.received().size(); ++i)
                    if (harness.received()[i].what ==
                        digit(from) + digit(to) + " from " + name_of(from))
                        links += (links.empty() ? "" : " ") + digit(from) + digit(to);
        return links;
    }
    static std::string digit(NodeId id) { return is_client(id) ? "c" : std::to_string(id.value); }
    Words received_by(NodeId id) const {
        Words words = harness.received_by(id);
        words.erase(words.begin());  // its boot
        return words;
    }
    std::vector<std::uint64_t> drop_causes() const {
        std::vector<std::uint64_t> causes;
        for (const Record& drop : harness.records(Kind::drop)) causes.push_back(drop.b);
        return causes;
    }

    WorldHarness harness{steady()};
    World& world = harness.world();
    const std::string everything =
        "12 13 14 15 1c 21 23 24 25 2c 31 32 34 35 3c 41 42 43 45 4c 51 52 53 54 5c c1 c2 c3 c4 c5";
};

TEST_F(NetworkFault, WithoutFaultsAllLinksDeliver) {
    EXPECT_EQ(passing(), everything);
}

TEST_F(NetworkFault, APartitionBlocksExactlyTheLinksBetweenItsGroups) {
    world.inject(Partition{{NodeSet::of(n1, n2), NodeSet::of(n3, n4, n5)}});
    EXPECT_EQ(passing(), "12 1c 21 2c 34 35 3c 43 45 4c 53 54 5c c1 c2 c3 c4 c5");
    EXPECT_FALSE(world.is_connected(n1, n3));
    EXPECT_TRUE(world.is_connected(n1, n2));
}

TEST_F(NetworkFault, ANodeInNoGroupTalksToAll) {
    world.inject(Partition{{NodeSet::of(n1), NodeSet::of(n2)}});
    EXPECT_EQ(
        passing(),
        "13 14 15 1c 23 24 25 2c 31 32 34 35 3c 41 42 43 45 4c 51 52 53 54 5c c1 c2 c3 c4 c5");
}

TEST_F(NetworkFault, ABridgeConnectsBothHalves) {
    world.inject(Partition{{NodeSet::of(n1, n2, n3), NodeSet::of(n3, n4, n5)}});
    EXPECT_EQ(passing(), "12 13 1c 21 23 2c 31 32 34 35 3c 43 45 4c 53 54 5c c1 c2 c3 c4 c5");
}

TEST_F(NetworkFault, ANewPartitionReplacesTheOldOne) {
    const auto first = world.inject(Partition{{NodeSet::of(n1), NodeSet::of(n2, n3, n4, n5)}});
    world.inject(Partition{{NodeSet::of(n1, n2, n3, n4), NodeSet::of(n5)}});
    EXPECT_TRUE(world.is_connected(n1, n2));
    world.undo(first);
    EXPECT_FALSE(world.is_connected(n1, n5));
}

TEST_F(NetworkFault, AOneWayCutBlocksOneWay) {
    world.inject(OnLinks{NodeSet::of(n1), NodeSet::of(n2, n3), Cut{}});
    EXPECT_FALSE(world.is_connected(n1, n2));
    EXPECT_FALSE(world.is_connected(n1, n3));
    EXPECT_TRUE(world.is_connected(n2, n1));
    EXPECT_TRUE(world.is_connected(n1, n4));
}

TEST_F(NetworkFault, ATwoWayCutBlocksBothAndMayNameAClient) {
    world.inject(OnLinks{NodeSet::of(c1), NodeSet::of(n1), Cut{}, Direction::both_ways});
    EXPECT_FALSE(world.is_connected(c1, n1));
    EXPECT_FALSE(world.is_connected(n1, c1));
    EXPECT_TRUE(world.is_connected(c1, n2));
}

TEST_F(NetworkFault, ACutBlocksSendingAndDelivery) {
    harness.send(n1, n2, "on its way");
    const auto cut = world.inject(OnLinks{NodeSet::of(n1), NodeSet::of(n2), Cut{}});
    harness.send(n1, n2, "too late");
    EXPECT_EQ(drop_causes(), (std::vector<std::uint64_t>{std::uint64_t(DropCause::cut)}));
    harness.run_for(milliseconds(2));
    EXPECT_EQ(drop_causes().size(), 2U);
    world.undo(cut);
    harness.send(n1, n2, "open again");
    harness.run_for(milliseconds(2));
    EXPECT_EQ(received_by(n2), Words{"open again from n1"});
}

TEST_F(NetworkFault, SlowDelaysEveryMessageOnItsLinks) {
    world.inject(OnLinks{NodeSet::of(n1), NodeSet::of(n2), Slow{milliseconds(50)}});
    harness.send(n1, n2, "slow");
    harness.send(n1, n3, "quick");
    harness.run_for(milliseconds(50));
    EXPECT_TRUE(received_by(n2).empty());
    EXPECT_EQ(received_by(n3), Words{"quick from n1"});
    harness.run_for(milliseconds(1));
    EXPECT_EQ(received_by(n2), Words{"slow from n1"});
}

TEST_F(NetworkFault, ADropRuleCanDropOnlyTheNthMessageOnEachLink) {
    const auto rule =
        world.inject(OnLinks{.from = NodeSet::of(n1),
                             .to = NodeSet::of(n2, n3),
                             .fault = MessageRule{.effect = MessageRule::Effect::drop, .nth = 2},
                             .message_kind = append_entries});
    harness.send(n1, n2, "vote", request_vote);
    for (const char* text : {"a", "b", "c"}) harness.send(n1, n2, text, append_entries);
    for (const char* text : {"d", "e"}) harness.send(n1, n3, text, append_entries);
    for (const char* text : {"f", "g"}) harness.send(n1, n4, text, append_entries);
    harness.run_for(milliseconds(2));
    EXPECT_EQ(received_by(n2), (Words{"vote from n1", "a from n1", "c from n1"}));
    EXPECT_EQ(received_by(n3), (Words{"d from n1"}));
    EXPECT_EQ(received_by(n4), (Words{"f from n1", "g from n1"}));
    EXPECT_EQ(world.fired(rule), 2U);
    EXPECT_EQ(drop_causes(), std::vector<std::uint64_t>(2, std::uint64_t(DropCause::rule)));
}

TEST_F(NetworkFault, ADropRuleCanDropAShareOfMessages) {
    const auto rule = world.inject(OnLinks{
        .from = NodeSet::of(n1),
        .to = NodeSet::of(n2),
        .fault = MessageRule{.effect = MessageRule::Effect::drop, .share = Ratio::percent(20)}});
    for (int i = 0; i < 10'000; ++i) harness.send(n1, n2, "x");
    harness.run_for(milliseconds(2));
    EXPECT_GT(world.fired(rule), 1'800U);  // standard deviation 40
    EXPECT_LT(world.fired(rule), 2'200U);
    EXPECT_EQ(received_by(n2).size() + world.fired(rule), 10'000U);
}

TEST_F(NetworkFault, ADuplicateRuleDeliversTwice) {
    world.inject(OnLinks{.from = NodeSet::of(n1),
                         .to = NodeSet::of(n2),
                         .fault = MessageRule{.effect = MessageRule::Effect::duplicate, .nth = 1}});
    harness.send(n1, n2, "twice");
    harness.run_for(milliseconds(3));
    EXPECT_EQ(received_by(n2), (Words{"twice from n1", "twice from n1"}));
    const auto deliveries = harness.records(Kind::deliver);
    ASSERT_EQ(deliveries.size(), 2U);
    EXPECT_EQ(deliveries[0].msg, deliveries[1].msg);
    EXPECT_EQ(deliveries[0].b, 0U);
    EXPECT_EQ(deliveries[1].b, 1U);
}

TEST_F(NetworkFault, ADelayedMessageDelaysTheMessagesBehindIt) {
    world.inject(OnLinks{
        .from = NodeSet::of(n1),
        .to = NodeSet::of(n2),
        .fault =
            MessageRule{.effect = MessageRule::Effect::delay, .nth = 1, .by = milliseconds(30)}});
    harness.send(n1, n2, "first");
    harness.send(n1, n2, "second");
    harness.run_for(milliseconds(30));
    EXPECT_TRUE(received_by(n2).empty());
    harness.run_for(milliseconds(1));
    EXPECT_EQ(received_by(n2), (Words{"first from n1", "second from n1"}));
}

OnLinks hold_all(NodeSet from, NodeSet to) {
    return {from, to, MessageRule{MessageRule::Effect::hold}};
}

TEST_F(NetworkFault, ReleaseDeliversHeldMessagesInOrder) {
    const auto hold = world.inject(hold_all(NodeSet::of(n1), NodeSet::of(n2, n3)));
    harness.send(n1, n2, "a");
    harness.send(n1, n3, "b");
    harness.send(n1, n2, "c");
    harness.send(n4, n2, "free");
    harness.run_for(seconds(1));
    EXPECT_EQ(received_by(n2), Words{"free from n4"});
    EXPECT_EQ(world.fired(hold), 3U);
    world.inject(Release{.from = NodeSet::of(n1), .to = NodeSet::of(n2)});
    harness.send(n1, n2, "d");
    harness.run_for(milliseconds(2));
    EXPECT_EQ(received_by(n2), (Words{"free from n4", "a from n1", "c from n1", "d from n1"}));
    EXPECT_TRUE(received_by(n3).empty());
    world.inject(Release{});
    harness.run_for(milliseconds(2));
    EXPECT_EQ(received_by(n3), Words{"b from n1"});
    EXPECT_EQ(harness.records(Kind::fault_off).size(), 1U);
}

TEST_F(NetworkFault, TheEndOfAHoldDeliversItsMessages) {
    world.inject(hold_all(NodeSet::of(n1), NodeSet::of(n2)), milliseconds(100));
    harness.send(n1, n2, "patience");
    harness.run_for(milliseconds(99));
    EXPECT_TRUE(received_by(n2).empty());
    harness.run_for(milliseconds(1));
    EXPECT_EQ(received_by(n2), Words{"patience from n1"});
}

TEST_F(NetworkFault, HealEndsAllFaultsOfLinks) {
    world.inject(Partition{{NodeSet::of(n1, n2), NodeSet::of(n3, n4, n5)}});
    world.inject(OnLinks{NodeSet::of(n1), NodeSet::of(n2), Cut{}, Direction::both_ways});
    world.inject(OnLinks{NodeSet::of(n3), NodeSet::of(n4), Slow{seconds(1)}});
    world.inject(hold_all(NodeSet::of(n4), NodeSet::of(n5)));
    harness.send(n4, n5, "held");
    world.inject(Heal{});
    EXPECT_EQ(passing(), everything);
    EXPECT_EQ(received_by(n5).front(), "held from n4");
    EXPECT_EQ(harness.records(Kind::fault_off).size(), 4U);
}

TEST_F(NetworkFault, HealingANodeFreesOnlyItsLinks) {
    world.inject(Partition{{NodeSet::of(n1, n2), NodeSet::of(n3), NodeSet::of(n4, n5)}});
    const auto cut = world.inject(OnLinks{NodeSet::of(n2), NodeSet::of(n1), Cut{}});
    world.inject(Heal{NodeSet::of(n1)});
    EXPECT_TRUE(world.is_connected(n1, n3));
    EXPECT_TRUE(world.is_connected(n5, n1));
    EXPECT_TRUE(world.is_connected(n2, n1));
    EXPECT_FALSE(world.is_connected(n2, n3));
    EXPECT_FALSE(world.is_connected(n3, n4));
    // The cut has ended because no link was left, so undoing it does nothing.
    const auto off = harness.records(Kind::fault_off);
    ASSERT_EQ(off.size(), 1U);
    EXPECT_EQ(off[0].a, cut);
}

TEST_F(NetworkFault, HealingANodeDoesNotReconnectAnIsolatedOne) {
    const NodeSet all = NodeSet::of(n1, n2, n3) | NodeSet::of(n4, n5);
    const auto isolate = [&](NodeSet nodes) {
        return world.inject(OnLinks{nodes, all, Cut{}, Direction::both_ways});
    };
    const auto first = isolate(NodeSet::of(n1));
    const auto second = isolate(NodeSet::of(n2, n3));
    world.inject(Heal{NodeSet::of(n2, n4)});
    EXPECT_TRUE(world.is_connected(n2, n4));
    EXPECT_TRUE(world.is_connected(n5, n2));
    for (const NodeId healed : {n2, n4})
        for (const NodeId isolated : {n1, n3}) {
            EXPECT_FALSE(world.is_connected(healed, isolated));
            EXPECT_FALSE(world.is_connected(isolated, healed));
        }
    // Each isolation ends when its last node is healed.
    world.inject(Heal{NodeSet::of(n1)});
    EXPECT_TRUE(world.is_connected(n1, n2));
    EXPECT_FALSE(world.is_connected(n1, n3));
    world.inject(Heal{NodeSet::of(n3)});
    EXPECT_EQ(passing(), everything);
    const auto off = harness.records(Kind::fault_off);
    ASSERT_EQ(off.size(), 2U);
    EXPECT_EQ(off[0].a, first);
    EXPECT_EQ(off[1].a, second);
}

TEST_F(NetworkFault, ARuleKeepsItsCountAfterItEnds) {
    const auto rule =
        world.inject(OnLinks{.from = NodeSet::of(n1),
                             .to = NodeSet::of(n2),
                             .fault = MessageRule{.effect = MessageRule::Effect::drop}},
                     milliseconds(10));
    harness.send(n1, n2, "gone");
    harness.run_for(milliseconds(20));
    harness.send(n1, n2, "safe");
    harness.run_for(milliseconds(2));
    EXPECT_EQ(world.fired(rule), 1U);
    EXPECT_EQ(received_by(n2), Words{"safe from n1"});
}

TEST_F(NetworkFault, AMessageToANodeThatIsDownIsLostOnArrival) {
    harness.send(n1, n2, "to a dead machine");
    world.inject(OnMachines{NodeSet::of(n2), Crash{CrashStyle::losing}});
    EXPECT_TRUE(drop_causes().empty());
    harness.run_for(milliseconds(2));
    EXPECT_EQ(drop_causes(), (std::vector<std::uint64_t>{std::uint64_t(DropCause::down)}));
}

TEST_F(NetworkFault, AMessageToAnUnknownAddressIsLost) {
    harness.machine(n1).send(node(9), {}, as_bytes("hello?"));
    harness.run_for(milliseconds(2));
    EXPECT_EQ(drop_causes(), (std::vector<std::uint64_t>{std::uint64_t(DropCause::down)}));
}

}  // namespace

}  // namespace whitewater::sim::network_fault_test
