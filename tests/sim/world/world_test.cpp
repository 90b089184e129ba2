// The event loop: order, causes, determinism, and the end of faults.
#include "sim/world/world.hpp"

#include <gtest/gtest.h>

#include <map>

#include "sim/base/check.hpp"
#include "sim/base/prng.hpp"
#include "tests/sim/world/world_harness.hpp"

namespace whitewater::sim::world_test {

namespace {

constexpr NodeId n1 = node(1);
constexpr NodeId n2 = node(2);
constexpr NodeId n3 = node(3);
using Words = std::vector<std::string>;

TEST(World, TimeAdvancesOnlyByEventsOrAdvanceTo) {
    WorldHarness harness(steady());
    harness.add_nodes(2);
    harness.send(n1, n2, "x");
    EXPECT_EQ(harness.world().next_event(), time_at(milliseconds(1)));
    harness.world().advance_to(Time{400});
    EXPECT_EQ(harness.world().now(), Time{400});
    EXPECT_THROW(harness.world().advance_to(Time{300}), CheckFailure);
    EXPECT_THROW(harness.world().advance_to(time_at(milliseconds(2))), CheckFailure);
    harness.world().step();
    EXPECT_EQ(harness.world().now(), time_at(milliseconds(1)));
    EXPECT_EQ(harness.world().steps(), 1U);
    EXPECT_EQ(harness.world().next_event(), Time::never());
    EXPECT_THROW(harness.world().step(), CheckFailure);
}

TEST(World, AStretchEndsAtItsHorizon) {
    WorldHarness harness(steady());
    World& world = harness.world();
    Horizon open{.time = Time::never()};
    for (const std::int64_t us : {1, 2, 3, 3, 4, 5, 6, 7, 8, 9}) harness.at(Time{us}, [] {});
    harness.at(Time{7}, [&] { open = {}; });
    world.step({.time = Time{3}});
    EXPECT_EQ(world.steps(), 3U);  // the caller may want to act before the second one at that time
    world.step({.time = Time::never(), .steps = 6});
    EXPECT_EQ(world.now(), Time{5});
    world.step(open);
    EXPECT_EQ(world.next_event(), Time{8});
}

TEST(World, CallsForTheSameTimeRunInOrder) {
    WorldHarness harness(steady());
    Words order;
    harness.at(time_at(seconds(1)), [&] { order.emplace_back("first"); });
    harness.at(time_at(seconds(1)), [&] {
        order.emplace_back("second");
        harness.at(time_at(seconds(1)), [&] { order.emplace_back("made meanwhile"); });
    });
    harness.at(time_at(seconds(1)), [&] { order.emplace_back("third"); });
    harness.run_until(time_at(seconds(1)));
    EXPECT_EQ(order, (Words{"first", "second", "third", "made meanwhile"}));
    EXPECT_THROW(harness.at(Time{}, [] {}), CheckFailure);
}

TEST(World, CancelledCallsDoNotRun) {
    WorldHarness harness(steady());
    bool has_come = false;
    harness.at(time_at(seconds(1)), [&] { has_come = true; });
    harness.world().cancel_calls(harness);
    harness.run_until(time_at(seconds(2)));
    EXPECT_FALSE(has_come);
}

TEST(World, AnAddressCanBeUsedOnlyOnce) {
    WorldHarness harness(steady());
    harness.add(n1);
    EXPECT_THROW(harness.add(n1), CheckFailure);
    EXPECT_THROW(harness.add(NodeId{64}), CheckFailure);
    EXPECT_EQ(harness.world().machines(), NodeSet::of(n1));
}

// -- Causes ---------------------------------------------------------------------------------------

std::string name_of_kind(Kind kind) {
    for (const Schema::KindRow& row : simulator_schema().kinds)
        if (row.kind == kind) return row.name;
    return "program";
}

// Returns the kinds of a record and all its causes: "deliver < send < timer_fired < boot".
std::string chain(const WorldHarness& harness, Seq from) {
    std::string text;
    for (Seq seq = from; seq != 0;) {
        const Record& record = harness.trace().records.at(seq - 1);
        EXPECT_LT(record.cause, seq);
        text += (text.empty() ? "" : " < ") + name_of_kind(record.kind);
        seq = record.cause;
    }
    return text;
}

std::string chain_of_last(const WorldHarness& harness, Kind kind) {
    return chain(harness, harness.records(kind).back().seq);
}

TEST(Causes, LeadFromADeliveryToTheBootThatArmedTheTimer) {
    WorldHarness harness(steady());
    harness.add(
        n1, {.start = [](Machine& machine) { machine.set_timer(machine.now() + milliseconds(10)); },
             .timer_fired = [](Machine& machine) { machine.send(n2, {}, {}); }});
    harness.add(
        n2, {.receive =
                 [](Machine& machine, NodeId, std::string_view) {
                     machine.write(0, 0, as_bytes("x"));
                     machine.sync(0, 1);
                 },
             .synced = [](Machine& machine, std::uint8_t, Ticket,
                          SyncResult) { machine.record({.kind = Kind::first_program_kind}, ""); }});
    harness.run_until(time_at(seconds(1)));
    EXPECT_EQ(chain_of_last(harness, Kind::first_program_kind),
              "program < sync_done < sync_begun < deliver < send < timer_fired < boot");
    EXPECT_EQ(chain_of_last(harness, Kind::disk_write),
              "disk_write < deliver < send < timer_fired < boot");
}

TEST(Causes, OfATimerAreTheFirstEventThatSetItsDeadline) {
    WorldHarness harness(steady());
    const auto set_again = [](Machine& machine) { machine.set_timer(LocalTime{10'000}); };
    harness.add(
        n1, {.start = set_again,
             .receive = [&](Machine& machine, NodeId, std::string_view) { set_again(machine); }});
    harness.add(n2, {.start = [](Machine& machine) { machine.send(n1, {}, {}); }});
    harness.run_until(time_at(milliseconds(9)));
    ASSERT_EQ(harness.records(Kind::deliver).size(), 1U);
    harness.run_until(time_at(milliseconds(11)));
    EXPECT_EQ(chain_of_last(harness, Kind::timer_fired), "timer_fired < boot");
}

TEST(Causes, LeadFromADropToItsSend) {
    WorldHarness harness(steady());
    harness.add_nodes(2);
    harness.send(n1, n2, "x");
    harness.world().inject(OnMachines{NodeSet::of(n2), Crash{CrashStyle::any}});
    harness.run_for(seconds(1));
    EXPECT_EQ(chain_of_last(harness, Kind::drop), "drop < send");
    const Record drop = harness.records(Kind::drop).back();
    EXPECT_EQ(drop.msg, drop.cause);
}

TEST(Causes, LeadFromARestartToItsFault) {
    WorldHarness harness(steady());
    harness.add(n1);
    harness.machine(n1).write(0, 0, as_bytes("x"));
    harness.world().inject(OnMachines{NodeSet::of(n1), Crash{CrashStyle::losing}}, seconds(1));
    EXPECT_EQ(chain_of_last(harness, Kind::disk_lost), "disk_lost < crash < fault_on");
    harness.run_for(seconds(2));
    EXPECT_EQ(chain_of_last(harness, Kind::boot), "boot < fault_off < fault_on");
    harness.world().inject(OnMachines{NodeSet::of(n1), Crash{CrashStyle::losing}});
    harness.world().inject(OnMachines{NodeSet::of(n1), Restart{}});
    EXPECT_EQ(chain_of_last(harness, Kind::boot), "boot < fault_on");
}

TEST(Causes, LeadFromACrashDuringACallToItsFault) {
    WorldHarness harness(steady());
    harness.add(n1);
    harness.world().inject(OnMachines{NodeSet::of(n1), Crash{CrashStyle::losing, CrashAt{}}});
    harness.machine(n1).write(0, 0, as_bytes("x"));
    EXPECT_EQ(chain_of_last(harness, Kind::crash), "crash < fault_on");
}

TEST(Causes, LeadFromAnActorsEventsToTheEventThatScheduledIt) {
    WorldHarness harness(steady());
    harness.add_nodes(2);
    const Seq step = harness.world().recorder().record({.kind = Kind::first_program_kind});
    harness.world().set_cause(step);
    harness.at(time_at(seconds(1)), [&] {
        EXPECT_EQ(harness.world().current_cause(), step);
        harness.at(time_at(seconds(2)), [&] { harness.send(n1, n2, "x"); });
    });
    harness.world().set_cause(0);
    harness.run_until(time_at(seconds(3)));
    EXPECT_EQ(chain_of_last(harness, Kind::deliver), "deliver < send < program");
}

TEST(Causes, OfEventsThatWaitedAreUnchanged) {
    WorldHarness harness(steady());
    harness.add_nodes(2);
    harness.world().inject(OnMachines{NodeSet::of(n2), Pause{}}, milliseconds(10));
    harness.send(n1, n2, "x");
    harness.run_for(seconds(1));
    EXPECT_EQ(chain_of_last(harness, Kind::deliver), "deliver < send");
    EXPECT_EQ(chain_of_last(harness, Kind::resume), "resume < fault_off < fault_on");
}

// -- Determinism and keyed randomness -------------------------------------------------------------

WorldSettings stormy(std::uint64_t seed) {
    WorldSettings settings;
    settings.seed = seed;
    settings.network.loss = Ratio::percent(5);
    settings.network.duplicate = Ratio::percent(5);
    settings.network.reorder = Ratio::percent(5);
    return settings;
}

// Three machines that send messages at random intervals for ten seconds.
void gossip(WorldHarness& harness) {
    const auto later = [](Machine& machine) {
        const Key key = Key(machine.id().value).with(static_cast<std::uint64_t>(machine.now().us));
        machine.set_timer(machine.now() + uniform(key, milliseconds(1), milliseconds(9)));
    };
    const auto send_to_next = [later](Machine& machine) {
        for (const NodeId to : NodeSet::of(n1, n2, n3)) {
            // The index comes from the local clock, so that other differences between runs don't
            // change it.
            const auto index = static_cast<std::uint64_t>(machine.now().us);
            if (to != machine.id())
                machine.send(to, {.kind = 1, .term = 1, .index = index, .op = {}},
                             as_bytes("gossip"));
        }
        machine.write(0, 0, as_bytes("state"));
        machine.sync(0, 1);
        later(machine);
    };
    harness.add_nodes(3, {.start = later, .timer_fired = send_to_next});
    harness.run_until(time_at(seconds(2)));
}

TEST(Determinism, TheSameSeedGivesTheSameRun) {
    WorldHarness one(stormy(42));
    WorldHarness other(stormy(42));
    gossip(one);
    gossip(other);
    EXPECT_GT(one.world().steps(), 1'000U);
    EXPECT_EQ(one.world().recorder().fingerprint(), other.world().recorder().fingerprint());
    EXPECT_EQ(one.received(), other.received());
}

TEST(Determinism, AnotherSeedGivesAnotherRun) {
    WorldHarness one(stormy(42));
    WorldHarness other(stormy(43));
    gossip(one);
    gossip(other);
    EXPECT_NE(one.world().recorder().fingerprint(), other.world().recorder().fingerprint());
}

TEST(Determinism, TheFingerprintDoesNotDependOnTheSink) {
    WorldHarness heard(stormy(42));
    WorldHarness unheard(stormy(42));
    unheard.world().recorder().attach(nullptr);
    gossip(heard);
    gossip(unheard);
    EXPECT_TRUE(unheard.trace().records.empty());
    EXPECT_EQ(heard.world().recorder().fingerprint(), unheard.world().recorder().fingerprint());
}

// Maps each message, by sender, receiver, and index, to the kinds of its events.
using MessageName = std::tuple<NodeId, NodeId, std::uint64_t>;
std::map<MessageName, std::string> fates(const WorldHarness& harness) {
    std::map<MessageName, std::string> all;
    for (const Record& record : harness.trace().records) {
        if (record.kind == Kind::deliver)
            all[{record.peer, record.node, record.a}] += 'd';
        else if (record.kind == Kind::drop)
            all[{record.node, record.peer, record.a}] += 'x';
    }
    return all;
}

// Messages on links without the fault have the same fate in both runs. Before the fault, the runs
// are identical.
TEST(Determinism, RemovingAFaultDoesNotChangeOtherMessages) {
    WorldHarness with(stormy(7));
    WorldHarness without(stormy(7));
    with.at(time_at(milliseconds(500)), [&] {
        with.world().inject(OnLinks{NodeSet::of(n1), NodeSet::of(n3), Cut{}, Direction::both_ways});
        with.world().inject(OnMachines{NodeSet::of(n3), Crash{CrashStyle::any}}, milliseconds(300));
    });
    gossip(with);
    gossip(without);
    const auto fates_with = fates(with);
    const auto fates_without = fates(without);
    std::size_t compared = 0;
    for (const auto& [name, fate] : fates_with) {
        const auto [from, to, index] = name;
        const bool is_before = index < 490'000;
        const bool is_at_the_end = index > 1'990'000;
        if (is_at_the_end || (!is_before && (from == n3 || to == n3))) continue;
        ASSERT_TRUE(fates_without.contains(name));
        EXPECT_EQ(fate, fates_without.at(name));
        ++compared;
    }
    EXPECT_GT(compared, 900U);
    EXPECT_NE(with.world().recorder().fingerprint(), without.world().recorder().fingerprint());
}

// -- The end of all faults ------------------------------------------------------------------------

TEST(HealEverything, EndsAllFaultsButRestartsNoMachine) {
    WorldHarness harness(steady());
    harness.add_nodes(3);
    World& world = harness.world();
    world.inject(Partition{{NodeSet::of(n1), NodeSet::of(n2, n3)}});
    world.inject(OnLinks{.from = NodeSet::of(n2),
                         .to = NodeSet::of(n3),
                         .fault = MessageRule{.effect = MessageRule::Effect::hold}});
    harness.send(n2, n3, "held");
    world.inject(OnMachines{NodeSet::of(n1), ClockDrift{Ratio::percent(2)}});
    world.inject(OnMachines{NodeSet::of(n2), ClockFreeze{}});
    world.inject(OnMachines{NodeSet::of(n1), Pause{}}, seconds(5));
    world.inject(OnMachines{NodeSet::of(n3), Crash{CrashStyle::losing, CrashAt{}}});
    world.inject(OnMachines{NodeSet::of(n2), Crash{CrashStyle::any}}, seconds(5));
    harness.run_for(seconds(1));
    world.heal_everything();
    const LocalTime n1_then = world.local_time(n1);
    const LocalTime n2_then = world.local_time(n2);
    harness.machine(n3).write(0, 0, as_bytes("x"));
    harness.run_for(seconds(10));
    EXPECT_TRUE(world.is_connected(n1, n2));
    EXPECT_EQ(harness.received_by(n3).back(), "held from n2");
    EXPECT_FALSE(world.is_paused(n1));
    EXPECT_TRUE(world.is_up(n3));
    EXPECT_FALSE(world.is_up(n2));
    EXPECT_EQ(world.local_time(n1) - n1_then, seconds(10));
    EXPECT_EQ(world.local_time(n2) - n2_then, seconds(10));
    EXPECT_EQ(harness.records(Kind::fault_off).size(),
              6U);  // all but the crash, which is still active
    world.inject(OnMachines{NodeSet::of(n2), Restart{}});
    EXPECT_EQ(harness.records(Kind::fault_off).size(), 7U);
}

TEST(Undo, EndsAClockFaultUnlessALaterOneReplacedIt) {
    WorldHarness harness(steady());
    harness.add(n1);
    World& world = harness.world();
    const NodeSet nodes = NodeSet::of(n1);
    const auto slow = world.inject(OnMachines{nodes, ClockDrift{Ratio::percent(-10)}});
    world.inject(OnMachines{nodes, ClockDrift{Ratio::percent(10)}}, seconds(1));
    world.undo(slow);  // does nothing, because a later fault replaced it
    harness.run_for(seconds(1));
    EXPECT_EQ(world.local_time(n1), LocalTime{1'100'000});
    harness.run_for(seconds(1));
    EXPECT_EQ(world.local_time(n1), LocalTime{2'100'000});
    world.inject(OnMachines{nodes, ClockStep{milliseconds(-50)}}, seconds(1));
    EXPECT_EQ(world.local_time(n1), LocalTime{2'050'000});
    harness.run_for(seconds(1));
    EXPECT_EQ(world.local_time(n1), LocalTime{3'100'000});
}

}  // namespace

}  // namespace whitewater::sim::world_test
