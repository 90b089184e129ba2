// Chaos: clauses are independent, hit sensible victims, and are undone.
#include "sim/chaos/injector.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "tests/sim/world/world_harness.hpp"

namespace whitewater::sim::chaos_injector_test {

namespace {

constexpr NodeId n1 = node(1);
const NodeSet five = NodeSet::first(5);

ChaosClause crash_clause() {
    return {.action = ChaosOnMachines{Range<std::uint32_t>{1, 2}, Crash{CrashStyle::any}},
            .every = {milliseconds(200), milliseconds(500)},
            .lasting = Range<Duration>{milliseconds(50), milliseconds(300)},
            .text = "crash 1..2 nodes"};
}

ChaosClause partition_clause() {
    return {.action = ChaosPartition{},
            .every = {milliseconds(300), milliseconds(800)},
            .lasting = Range<Duration>{milliseconds(100), milliseconds(400)},
            .text = "partition any"};
}

ChaosClause drift_clause() {
    return {.action = ChaosOnMachines{Range<std::uint32_t>{1, 3},
                                      ClockDrift{{Ratio{}, Ratio::percent(2)}}},
            .every = {milliseconds(400), milliseconds(900)},
            .text = "clock drift 0..2%"};
}

// Five machines and 20 seconds of chaos.
class ChaosHarness {
  public:
    explicit ChaosHarness(std::vector<ChaosClause> clauses, std::uint64_t seed = 3) {
        harness.add_nodes(5);
        injector = std::make_unique<ChaosInjector>(
            harness.world(), ChaosProfile{seed, five, seconds(20), std::move(clauses)});
    }

    void run() { harness.run_until(time_at(seconds(21))); }

    // Returns the faults of one clause, such as "1.204s crash n2 any for 200ms".
    std::vector<std::string> drawn(std::size_t clause) const {
        std::vector<std::string> lines;
        for (const ChaosInjector::Drawn& drawn : injector->drawn())
            if (drawn.clause == clause)
                lines.push_back(to_text(drawn.at) + " " + to_text(drawn.fault, {}) + " for " +
                                to_text(drawn.lasting));
        return lines;
    }

    WorldHarness harness{steady()};
    std::unique_ptr<ChaosInjector> injector;
};

TEST(ChaosInjector, TheSameSeedDrawsTheSameFaults) {
    ChaosHarness one({crash_clause(), partition_clause()});
    ChaosHarness other({crash_clause(), partition_clause()});
    ChaosHarness another_seed({crash_clause(), partition_clause()}, 4);
    for (ChaosHarness* chaos : {&one, &other, &another_seed}) chaos->run();
    EXPECT_GT(one.injector->drawn().size(), 50U);
    EXPECT_EQ(one.drawn(0), other.drawn(0));
    EXPECT_EQ(one.drawn(1), other.drawn(1));
    EXPECT_NE(one.drawn(0), another_seed.drawn(0));
}

TEST(ChaosInjector, RemovingAClauseDoesNotChangeTheOthers) {
    ChaosHarness all({crash_clause(), partition_clause(), drift_clause()});
    ChaosHarness fewer({partition_clause(), drift_clause()});
    all.run();
    fewer.run();
    EXPECT_EQ(all.drawn(1), fewer.drawn(0));
    EXPECT_EQ(all.drawn(2), fewer.drawn(1));
}

TEST(ChaosInjector, EqualClausesWithDifferentOrdinalsDrawDifferentFaults) {
    ChaosClause second = crash_clause();
    second.ordinal = 1;
    ChaosHarness chaos({crash_clause(), second});
    chaos.run();
    EXPECT_NE(chaos.drawn(0), chaos.drawn(1));
}

TEST(ChaosInjector, FollowsTheIntervalAndDurationOfItsClause) {
    ChaosHarness chaos({crash_clause()});
    chaos.run();
    Time last;
    std::set<Duration> pauses;
    for (const ChaosInjector::Drawn& drawn : chaos.injector->drawn()) {
        const Duration rest = time_at(seconds(20)) - drawn.at;  // no fault outlasts the chaos
        EXPECT_GE(drawn.lasting, std::min(milliseconds(50), rest));
        EXPECT_LE(drawn.lasting, milliseconds(300));
        EXPECT_GE(drawn.at - last, milliseconds(200));
        EXPECT_LE(drawn.at - last, milliseconds(1'000));  // one firing may hit nobody
        pauses.insert(drawn.at - last);
        last = drawn.at;
    }
    EXPECT_GT(pauses.size(), 30U);
    const auto report = chaos.injector->report();
    ASSERT_EQ(report.size(), 1U);
    EXPECT_EQ(report[0].expected, 57U);  // 20 s / 350 ms
    EXPECT_GE(report[0].attempted, 40U);
    EXPECT_LE(report[0].attempted, 100U);
    EXPECT_EQ(report[0].fired, chaos.injector->drawn().size());
}

// Each crash lasts longer than the time between two firings.
TEST(ChaosInjector, NeverCrashesANodeThatIsDown) {
    ChaosClause clause = crash_clause();
    clause.action = ChaosOnMachines{Range<std::uint32_t>{3, 4}, Crash{CrashStyle::any}};
    clause.lasting = Range<Duration>{seconds(1), seconds(3)};
    ChaosHarness chaos({clause});
    chaos.run();
    std::size_t crashed = 0;
    for (const ChaosInjector::Drawn& drawn : chaos.injector->drawn())
        crashed += std::get<OnMachines>(drawn.fault).nodes.size();
    EXPECT_EQ(chaos.harness.records(Kind::crash).size(), crashed);
    const auto report = chaos.injector->report();
    EXPECT_LT(report[0].fired, report[0].attempted);
}

TEST(ChaosInjector, UndoesItsFaultsWhenItEnds) {
    ChaosClause crash = crash_clause();
    crash.lasting = {};
    ChaosClause pause{.action = ChaosOnMachines{.fault = Pause{}},
                      .every = {seconds(1), seconds(2)},
                      .text = "pause 1 nodes"};
    ChaosClause cut{.action = ChaosOnLinks{Range<std::uint32_t>{2, 4}, Cut{}},
                    .every = {seconds(1), seconds(2)},
                    .text = "cut 2..4 links"};
    ChaosHarness chaos({crash, partition_clause(), drift_clause(), pause, cut});
    chaos.harness.run_until(time_at(milliseconds(19'999)));
    EXPECT_FALSE(chaos.injector->is_over());
    EXPECT_FALSE(chaos.harness.world().is_up(n1));
    chaos.run();
    World& world = chaos.harness.world();
    EXPECT_TRUE(chaos.injector->is_over());
    for (const NodeId id : five) {
        EXPECT_TRUE(world.is_up(id));
        EXPECT_FALSE(world.is_paused(id));
        const LocalTime before = world.local_time(id);
        chaos.harness.run_for(seconds(1));
        EXPECT_EQ(world.local_time(id) - before, seconds(1));
        for (const NodeId other : five) EXPECT_TRUE(world.is_connected(id, other));
    }
    const auto on = chaos.harness.records(Kind::fault_on).size();
    EXPECT_EQ(on, chaos.injector->drawn().size());
    EXPECT_EQ(chaos.harness.records(Kind::fault_off).size(), on);
}

TEST(ChaosInjector, StopsEarlyAndThenInjectsNothing) {
    ChaosClause crash = crash_clause();
    crash.lasting = {};
    ChaosHarness chaos({crash});
    chaos.harness.run_until(time_at(seconds(5)));
    const std::size_t drawn = chaos.injector->drawn().size();
    for (const NodeId id : five) EXPECT_FALSE(chaos.harness.world().is_up(id));
    chaos.injector->stop();
    for (const NodeId id : five) EXPECT_TRUE(chaos.harness.world().is_up(id));
    chaos.run();
    EXPECT_EQ(chaos.injector->drawn().size(), drawn);
}

// Injecting the same faults by hand at the same times gives the same run.
TEST(ChaosInjector, ItsFaultsCanBeReplayedByHand) {
    ChaosHarness chaos({crash_clause(), partition_clause(), drift_clause()});
    chaos.run();
    WorldHarness replay(steady());
    replay.add_nodes(5);
    for (const ChaosInjector::Drawn& drawn : chaos.injector->drawn())
        replay.at(drawn.at,
                  [&replay, drawn] { replay.world().inject(drawn.fault, drawn.lasting); });
    replay.run_until(time_at(seconds(21)));
    EXPECT_EQ(replay.world().recorder().fingerprint(),
              chaos.harness.world().recorder().fingerprint());
    EXPECT_EQ(replay.received(), chaos.harness.received());
}

TEST(ChaosInjector, AResolverChoosesTheVictimsAtEachFiring) {
    NodeSet leader = NodeSet::of(node(2));
    ChaosClause clause{
        .action = ChaosPartition{PartitionShape::isolate, Resolver([&](Key) { return leader; })},
        .every = {seconds(1), seconds(1)},
        .text = "partition isolate leader"};
    ChaosHarness chaos({clause});
    chaos.harness.at(time_at(milliseconds(1'500)), [&] { leader = NodeSet::of(node(4)); });
    chaos.harness.at(time_at(milliseconds(2'500)), [&] { leader = {}; });
    // A partition takes effect only if it stops a message.
    for (const Duration at : {milliseconds(1'200), milliseconds(2'200)})
        chaos.harness.at(time_at(at), [&] { chaos.harness.send(node(2), node(4), "lost"); });
    chaos.run();
    EXPECT_EQ(chaos.drawn(0),
              (std::vector<std::string>{"1.000s partition n2 | n1 n3 n4 n5 for 19s",
                                        "2.000s partition n4 | n1 n2 n3 n5 for 18s"}));
    EXPECT_EQ(chaos.injector->report()[0].attempted, 19U);
    EXPECT_EQ(chaos.injector->report()[0].fired, 2U);
}

std::set<std::string> partitions(PartitionShape shape, Range<std::uint32_t> count) {
    ChaosClause clause = partition_clause();
    clause.every = {milliseconds(10), milliseconds(10)};
    clause.action = ChaosPartition{shape, count};
    ChaosHarness chaos({clause});
    chaos.run();
    std::set<std::string> texts;
    for (const ChaosInjector::Drawn& drawn : chaos.injector->drawn())
        texts.insert(to_text(drawn.fault, {}));
    return texts;
}

TEST(ChaosInjector, DrawsEveryPartitionOfItsShape) {
    using Shape = PartitionShape;
    EXPECT_EQ(partitions(Shape::any, {}).size(), 30U);        // 2^5 - 2 ordered pairs of groups
    EXPECT_EQ(partitions(Shape::split, {2, 2}).size(), 10U);  // two of five nodes
    EXPECT_EQ(partitions(Shape::isolate, {1, 1}).size(), 5U);
    EXPECT_EQ(partitions(Shape::bridge, {1, 1}).size(),
              30U);  // 5 bridges, and 6 ways to halve the others
    EXPECT_TRUE(partitions(Shape::isolate, {2, 2}).contains("partition n1 | n2 | n3 n4 n5"));
    EXPECT_TRUE(partitions(Shape::bridge, {1, 1}).contains("partition n1 n2 n3 | n3 n4 n5"));
}

TEST(ChaosInjector, DrawsMessageRulesAndCallsFunctions) {
    std::size_t transfers = 0;
    ChaosClause transfer{.action = ChaosCall([&](Key) { return ++transfers % 2 == 0; }),
                         .every = {seconds(1), seconds(1)},
                         .text = "transfer leadership"};
    ChaosClause drop{
        .action =
            ChaosOnLinks{.fault = MessageRule{.share = {Ratio::percent(5), Ratio::percent(20)}},
                         .message_kind = 1},
        .every = {seconds(4), seconds(4)},
        .lasting = Range<Duration>{seconds(1), seconds(1)},
        .text = "drop append_entries 5%..20%"};
    ChaosHarness chaos({transfer, drop});
    chaos.run();
    EXPECT_EQ(transfers, 19U);
    EXPECT_EQ(chaos.injector->report()[0].fired, 9U);
    ASSERT_EQ(chaos.injector->drawn().size(), 4U);
    for (const ChaosInjector::Drawn& drawn : chaos.injector->drawn()) {
        const auto& on = std::get<OnLinks>(drawn.fault);
        EXPECT_EQ(on.from, five);
        const Ratio share = std::get<MessageRule>(on.fault).share.value();
        EXPECT_GE(share, Ratio::percent(5));
        EXPECT_LE(share, Ratio::percent(20));
    }
}

}  // namespace

}  // namespace whitewater::sim::chaos_injector_test
