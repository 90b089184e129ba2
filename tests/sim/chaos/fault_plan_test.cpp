// Random faults: the trace stays consistent, runs repeat exactly, and healing ends every fault.
#include <gtest/gtest.h>
#include <rapidcheck.h>

#include "sim/trace/files/invariants.hpp"
#include "tests/sim/world/world_harness.hpp"

namespace whitewater::sim::fault_plan_test {

namespace {

constexpr std::uint32_t node_count = 4;

struct Planned {
    Time at;
    Fault fault;
    std::optional<Duration> lasting;
};

std::uint64_t below(std::uint64_t end) {
    return *rc::gen::resize(1'000, rc::gen::inRange<std::uint64_t>(0, end));
}

NodeSet some_nodes() {
    NodeSet nodes;
    for (std::uint32_t i = 1; i <= node_count; ++i)
        if (below(2) == 1) nodes.insert(node(i));
    if (below(4) == 0) nodes.insert(client(1));
    return nodes;
}

Duration some_time(Duration most) {
    return {static_cast<std::int64_t>(below(static_cast<std::uint64_t>(most.us)))};
}

template <class E>
E one_of(std::initializer_list<E> values) {
    return values.begin()[below(values.size())];
}

OnLinks some_rule() {
    using enum MessageRule::Effect;
    const MessageRule rule{.effect = one_of({drop, delay, duplicate, hold}),
                           .nth = below(3),
                           .share = Ratio::percent(static_cast<std::int64_t>(below(101))),
                           .by = some_time(milliseconds(50))};
    return {.from = some_nodes(),
            .to = some_nodes(),
            .fault = rule,
            .message_kind = one_of({std::uint8_t{1}, any_kind})};
}

CrashStyle some_style() {
    using enum CrashStyle;
    return one_of({losing, keeping, prefix, any, tearing});
}

OnMachines some_crash_at() {
    using enum CrashAt::IoAction;
    const CrashAt at{.moment = one_of({CrashAt::Moment::before, CrashAt::Moment::after}),
                     .action = one_of({write, sync, send}),
                     .nth = 1 + below(5)};
    const NodeId id = node(static_cast<std::uint32_t>(1 + below(node_count)));
    return {NodeSet::of(id), Crash{some_style(), at}};
}

Fault some_fault() {
    const NodeSet nodes = some_nodes();
    const NodeSet others = some_nodes();
    const auto drift = static_cast<std::int64_t>(below(1'800'000)) - 900'000;
    switch (below(15)) {
        case 0:
            return Partition{{nodes, others}};
        case 1:
            return OnLinks{nodes, others, Cut{}};
        case 2:
            return OnLinks{nodes, others, Slow{some_time(milliseconds(50))}};
        case 3:
            return some_rule();
        case 4:
            return Release{.from = nodes, .to = others};
        case 5:
            return Heal{nodes};
        case 6:
            return OnMachines{nodes, Crash{some_style()}};
        case 7:
            return some_crash_at();
        case 8:
            return OnMachines{nodes, Restart{}};
        case 9:
            return OnMachines{nodes, Pause{}};
        case 10:
            return OnMachines{nodes, Resume{}};
        case 11:
            return OnMachines{nodes, ClockStep{some_time(milliseconds(200)) - milliseconds(100)}};
        case 12:
            return OnMachines{nodes, ClockDrift{Ratio{drift}}};
        case 13:
            return OnMachines{nodes, ClockFreeze{}};
        default:
            return OnMachines{nodes, ClockMends{}};
    }
}

std::vector<Planned> some_plan() {
    std::vector<Planned> plan;
    const std::uint64_t size = below(25);
    for (std::uint64_t i = 0; i < size; ++i) {
        Planned planned{Time{} + some_time(seconds(1)), some_fault(), {}};
        if (below(2) == 0) planned.lasting = some_time(milliseconds(300));
        plan.push_back(planned);
    }
    return plan;
}

// Every 10 ms on its own clock, a machine writes, syncs, and sends a message to the next one.
Script busy() {
    const auto start = [](Machine& machine) {
        machine.set_timer(machine.now() + milliseconds(10));
    };
    return {.start = start, .timer_fired = [start](Machine& machine) {
                const std::uint32_t next = machine.id().value % node_count + 1;
                machine.write(0, 0, as_bytes("state"));
                machine.sync(0, 1);
                machine.send(node(next), {.kind = 1, .term = 1, .index = 1, .op = {}},
                             as_bytes("hello"));
                start(machine);
            }};
}

class PlannedRun {
  public:
    PlannedRun(std::uint64_t seed, const std::vector<Planned>& plan) : harness(settings(seed)) {
        harness.add_nodes(node_count, busy());
        harness.add(client(1));
        for (const Planned& planned : plan)
            harness.at(planned.at,
                       [this, planned] { harness.world().inject(planned.fault, planned.lasting); });
        harness.run_until(time_at(milliseconds(1'500)));
    }

    static WorldSettings settings(std::uint64_t seed) {
        WorldSettings settings = steady();
        settings.seed = seed;
        settings.network = {};
        settings.network.loss = Ratio::percent(10);
        settings.network.duplicate = Ratio::percent(10);
        settings.network.reorder = Ratio::percent(10);
        return settings;
    }

    WorldHarness harness;
};

TEST(FaultPlan, AnyPlanGivesAConsistentAndRepeatableTrace) {
    EXPECT_TRUE(rc::check([] {
        const std::uint64_t seed = below(1'000'000);
        const std::vector<Planned> plan = some_plan();
        PlannedRun one(seed, plan);
        PlannedRun other(seed, plan);
        RC_ASSERT(violated_invariant(one.harness.trace()) == std::nullopt);
        RC_ASSERT(one.harness.world().recorder().fingerprint() ==
                  other.harness.world().recorder().fingerprint());
        int up = 0;
        for (const NodeId id : one.harness.world().machines()) up += one.harness.world().is_up(id);
        RC_ASSERT(one.harness.alive() == up);
    }));
}

// Each fault_on has at most one fault_off, and exactly one once all faults have ended.
TEST(FaultPlan, HealingEndsEveryFault) {
    EXPECT_TRUE(rc::check([] {
        PlannedRun run(below(1'000'000), some_plan());
        WorldHarness& harness = run.harness;
        World& world = harness.world();
        world.heal_everything();
        world.inject(OnMachines{world.machines(), Restart{}});
        std::map<std::uint64_t, int> offs;
        for (const Record& off : harness.records(Kind::fault_off)) ++offs[off.a];
        for (const auto& [ordinal, count] : offs) RC_ASSERT(count == 1);

        const std::size_t crashes = harness.records(Kind::crash).size();
        std::map<NodeId, LocalTime> before;
        for (const NodeId id : world.machines()) before[id] = world.local_time(id);
        harness.run_for(seconds(1));
        RC_ASSERT(harness.records(Kind::fault_off).size() == offs.size());
        RC_ASSERT(harness.records(Kind::crash).size() == crashes);
        for (const NodeId id : world.machines()) {
            RC_ASSERT(world.is_up(id));
            RC_ASSERT(!world.is_paused(id));
            RC_ASSERT(world.local_time(id) - before[id] == seconds(1));
            for (const NodeId other : world.machines()) RC_ASSERT(world.is_connected(id, other));
        }
        for (std::uint32_t i = 1; i <= node_count; ++i)
            RC_ASSERT(harness.received_by(node(i)).back() != "boot 1");
    }));
}

}  // namespace

}  // namespace whitewater::sim::fault_plan_test
