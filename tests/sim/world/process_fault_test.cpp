// Crashes, restarts, pauses, and crashes in the middle of a process's I/O.
#include <gtest/gtest.h>

#include "sim/base/check.hpp"
#include "tests/sim/world/world_harness.hpp"

namespace whitewater::sim::process_fault_test {

namespace {

constexpr NodeId n1 = node(1);
constexpr NodeId n2 = node(2);
const NodeSet only_n1 = NodeSet::of(n1);
using Words = std::vector<std::string>;

TEST(ProcessFault, ACrashDestroysTheProcessAndARestartMakesANewOne) {
    WorldHarness harness(steady());
    harness.add_nodes(2);
    Process* const before = harness.world().process(n1);
    ASSERT_NE(before, nullptr);
    EXPECT_EQ(harness.alive(), 2);
    harness.world().inject(OnMachines{only_n1, Crash{CrashStyle::losing}});
    EXPECT_EQ(harness.alive(), 1);
    EXPECT_EQ(harness.world().process(n1), nullptr);
    EXPECT_FALSE(harness.world().is_up(n1));
    harness.world().inject(OnMachines{only_n1, Restart{}});
    EXPECT_EQ(harness.alive(), 2);
    EXPECT_TRUE(harness.world().is_up(n1));
    EXPECT_EQ(harness.machine(n1).incarnation(), 2U);
    EXPECT_EQ(harness.received_by(n1), (Words{"boot 1", "boot 2"}));
}

TEST(ProcessFault, ARestartFindsWhatTheDiskKept) {
    WorldHarness harness(steady());
    Words found;
    harness.add(n1,
                {.start = [&](Machine& machine) { found.emplace_back(as_text(machine.read(0))); }});
    harness.machine(n1).write(0, 0, as_bytes("synced"));
    harness.machine(n1).sync(0, 1);
    harness.run_for(milliseconds(2));
    harness.machine(n1).write(0, 6, as_bytes("+not"));
    EXPECT_EQ(harness.world().unsynced_bytes(n1), 4U);
    EXPECT_EQ(as_text(harness.world().durable(n1, 0)), "synced");
    harness.world().inject(OnMachines{only_n1, Crash{CrashStyle::losing}});
    harness.world().inject(OnMachines{only_n1, Restart{}});
    EXPECT_EQ(found, (Words{"", "synced"}));
}

TEST(ProcessFault, ASyncOfAnEarlierIncarnationIsNotReported) {
    WorldHarness harness(steady());
    harness.add(n1);
    harness.machine(n1).write(0, 0, as_bytes("x"));
    harness.machine(n1).sync(0, 7);
    harness.world().inject(OnMachines{only_n1, Crash{CrashStyle::losing}});
    harness.world().inject(OnMachines{only_n1, Restart{}});
    harness.run_for(seconds(1));
    EXPECT_EQ(harness.received_by(n1), (Words{"boot 1", "boot 2"}));
    EXPECT_TRUE(harness.world().durable(n1, 0).empty());
}

TEST(ProcessFault, SkipsMachinesThatTheFaultWouldNotChange) {
    WorldHarness harness(steady());
    harness.add_nodes(2);
    World& world = harness.world();
    EXPECT_EQ(world.fired(world.inject(OnMachines{only_n1, Restart{}})), 0U);
    EXPECT_EQ(world.fired(world.inject(OnMachines{only_n1, Resume{}})), 0U);
    EXPECT_EQ(world.fired(world.inject(OnMachines{NodeSet::of(n1, n2), Crash{CrashStyle::any}})),
              2U);
    EXPECT_EQ(world.fired(world.inject(OnMachines{only_n1, Crash{CrashStyle::any}})), 0U);
    EXPECT_EQ(world.fired(world.inject(OnMachines{only_n1, Pause{}})), 0U);
}

TEST(ProcessFault, ACrashWithADurationEndsInARestart) {
    WorldHarness harness(steady());
    harness.add(n1);
    harness.world().inject(OnMachines{only_n1, Crash{CrashStyle::any}}, milliseconds(500));
    harness.run_for(milliseconds(499));
    EXPECT_FALSE(harness.world().is_up(n1));
    harness.run_for(milliseconds(1));
    EXPECT_TRUE(harness.world().is_up(n1));
}

TEST(ProcessFault, TheEndOfACrashDoesNotUndoALaterCrash) {
    WorldHarness harness(steady());
    harness.add(n1);
    harness.world().inject(OnMachines{only_n1, Crash{CrashStyle::any}}, milliseconds(500));
    harness.run_for(milliseconds(100));
    harness.world().inject(OnMachines{only_n1, Restart{}});
    harness.world().inject(OnMachines{only_n1, Crash{CrashStyle::any}});
    harness.run_for(seconds(10));
    EXPECT_FALSE(harness.world().is_up(n1));
}

TEST(ProcessFault, AResumedMachineProcessesWaitingEventsInOrder) {
    WorldHarness harness(steady());
    harness.add_nodes(2);
    harness.machine(n1).write(0, 0, as_bytes("x"));
    harness.machine(n1).sync(0, 5);  // ends at 2 ms
    harness.world().inject(OnMachines{only_n1, Pause{}});
    harness.send(n2, n1, "a");  // arrives at 1 ms
    harness.at(time_at(milliseconds(3)), [&] { harness.send(n2, n1, "b"); });
    harness.run_until(time_at(milliseconds(50)));
    EXPECT_EQ(harness.received_by(n1), Words{"boot 1"});
    EXPECT_TRUE(harness.world().is_up(n1));
    EXPECT_TRUE(harness.world().is_paused(n1));
    harness.world().inject(OnMachines{only_n1, Resume{}});
    harness.run_for(Duration{});
    EXPECT_EQ(harness.received_by(n1), (Words{"boot 1", "a from n2", "sync 5", "b from n2"}));
    EXPECT_EQ(harness.received().back().at, time_at(milliseconds(50)));
}

// A message that arrives at the moment of the resume comes after those that waited.
TEST(ProcessFault, NewEventsDoNotOvertakeWaitingOnes) {
    WorldHarness harness(steady());
    harness.add_nodes(2);
    harness.at(time_at(milliseconds(9)), [&] { harness.send(n2, n1, "late"); });
    harness.at(time_at(milliseconds(10)),
               [&] { harness.world().inject(OnMachines{only_n1, Resume{}}); });
    harness.world().inject(OnMachines{only_n1, Pause{}});
    harness.send(n2, n1, "early");
    harness.send(n2, n1, "earlier than late");
    harness.run_for(seconds(1));
    EXPECT_EQ(harness.received_by(n1),
              (Words{"boot 1", "early from n2", "earlier than late from n2", "late from n2"}));
}

TEST(ProcessFault, ACrashDropsWaitingEvents) {
    WorldHarness harness(steady());
    harness.add_nodes(2);
    harness.world().inject(OnMachines{only_n1, Pause{}});
    harness.send(n2, n1, "lost");
    harness.run_for(milliseconds(5));
    harness.world().inject(OnMachines{only_n1, Crash{CrashStyle::any}});
    EXPECT_EQ(harness.records(Kind::drop).size(), 1U);
    harness.world().inject(OnMachines{only_n1, Restart{}});
    harness.run_for(milliseconds(5));
    EXPECT_FALSE(harness.world().is_paused(n1));
    EXPECT_EQ(harness.received_by(n1), (Words{"boot 1", "boot 2"}));
}

// -- CrashAt --------------------------------------------------------------------------------------

// For each message, the machine writes "1", "2", and "3". After each write it syncs and replies.
Script busy_script() {
    return {.receive = [](Machine& machine, NodeId from, std::string_view) {
        for (std::uint64_t i = 0; i < 3; ++i) {
            const std::string digit = std::to_string(i + 1);
            machine.write(0, i, as_bytes(digit));
            machine.sync(0, i + 1);
            machine.send(from, {.kind = 2, .term = 1, .index = i, .op = {}}, as_bytes(digit));
        }
    }};
}

struct Completed {
    std::size_t writes = 0;
    std::size_t syncs = 0;
    std::size_t sends = 0;
    friend bool operator==(const Completed&, const Completed&) = default;
};
std::ostream& operator<<(std::ostream& out, const Completed& done) {
    return out << done.writes << " writes, " << done.syncs << " syncs, " << done.sends << " sends";
}

// Returns how many of its nine I/O actions n1 completes if it crashes at this moment.
Completed completed_before(const CrashAt& at) {
    WorldHarness harness(steady());
    harness.add(n1, busy_script());
    harness.add(n2);
    const auto ordinal =
        harness.world().inject(OnMachines{NodeSet::of(n1), Crash{CrashStyle::losing, at}});
    EXPECT_EQ(harness.world().fired(ordinal), 0U);
    harness.send(n2, n1, "go");
    harness.run_for(milliseconds(1));
    EXPECT_EQ(harness.world().fired(ordinal), 1U);
    EXPECT_FALSE(harness.world().is_up(n1));
    EXPECT_EQ(harness.alive(), 1);
    EXPECT_EQ(harness.records(Kind::crash).size(), 1U);
    std::size_t sends = 0;
    for (const Record& send : harness.records(Kind::send)) sends += send.node == n1 ? 1 : 0;
    return {harness.records(Kind::disk_write).size(), harness.records(Kind::sync_begun).size(),
            sends};
}

using Moment = CrashAt::Moment;
using IoAction = CrashAt::IoAction;

TEST(CrashAt, BeforeAnActionPreventsIt) {
    EXPECT_EQ(completed_before({.moment = Moment::before, .action = IoAction::write, .nth = 1}),
              (Completed{0, 0, 0}));
    EXPECT_EQ(completed_before({.moment = Moment::before, .action = IoAction::write, .nth = 3}),
              (Completed{2, 2, 2}));
    EXPECT_EQ(completed_before({.moment = Moment::before, .action = IoAction::sync, .nth = 2}),
              (Completed{2, 1, 1}));
    EXPECT_EQ(completed_before({.moment = Moment::before, .action = IoAction::send, .nth = 2}),
              (Completed{2, 2, 1}));
}

TEST(CrashAt, AfterAnActionMakesItTheLast) {
    EXPECT_EQ(completed_before({.moment = Moment::after, .action = IoAction::write, .nth = 1}),
              (Completed{1, 0, 0}));
    EXPECT_EQ(completed_before({.moment = Moment::after, .action = IoAction::sync, .nth = 2}),
              (Completed{2, 2, 1}));
    EXPECT_EQ(completed_before({.moment = Moment::after, .action = IoAction::send, .nth = 3}),
              (Completed{3, 3, 3}));
}

TEST(CrashAt, CountsActionsFromItsInjectionAcrossCalls) {
    WorldHarness harness(steady());
    harness.add(n1, busy_script());
    harness.add(n2);
    harness.send(n2, n1, "three writes");
    harness.run_for(milliseconds(5));
    harness.world().inject(
        OnMachines{NodeSet::of(n1),
                   Crash{CrashStyle::losing,
                         CrashAt{.moment = Moment::after, .action = IoAction::write, .nth = 4}}});
    harness.send(n2, n1, "three more");
    harness.run_for(milliseconds(5));
    EXPECT_TRUE(harness.world().is_up(n1));
    harness.send(n2, n1, "and the fourth");
    harness.run_for(milliseconds(5));
    EXPECT_FALSE(harness.world().is_up(n1));
    EXPECT_EQ(harness.records(Kind::disk_write).size(), 7U);
}

TEST(CrashAt, ADyingProcessHasNoFurtherEffect) {
    WorldHarness harness(steady());
    std::vector<bool> dying;
    harness.add(n1, {.receive = [&](Machine& machine, NodeId, std::string_view) {
                    dying.push_back(machine.is_dying());
                    machine.send(n2, {.kind = 0, .term = 1, .index = 1, .op = {}}, {});
                    dying.push_back(machine.is_dying());
                    machine.set_timer(machine.now());
                    machine.write(0, 0, as_bytes("x"));
                    EXPECT_EQ(machine.record({.kind = Kind::first_program_kind}, ""), 0U);
                }});
    harness.add(n2);
    harness.world().inject(
        OnMachines{NodeSet::of(n1),
                   Crash{CrashStyle::losing,
                         CrashAt{.moment = Moment::before, .action = IoAction::send, .nth = 1}}});
    harness.send(n2, n1, "go");
    harness.run_for(seconds(1));
    EXPECT_EQ(dying, (std::vector<bool>{false, true}));
    EXPECT_TRUE(harness.records(Kind::disk_write).empty());
    EXPECT_TRUE(harness.records(Kind::timer_fired).empty());
    EXPECT_TRUE(harness.records(Kind::first_program_kind).empty());
}

TEST(CrashAt, CanHappenWhileAProgramStarts) {
    WorldHarness harness(steady());
    harness.add(n1, {.start = [](Machine& machine) { machine.write(0, 0, as_bytes("x")); }});
    harness.world().inject(OnMachines{only_n1, Crash{CrashStyle::losing}});
    harness.world().inject(
        OnMachines{NodeSet::of(n1),
                   Crash{CrashStyle::losing,
                         CrashAt{.moment = Moment::before, .action = IoAction::write, .nth = 1}}});
    harness.world().inject(OnMachines{only_n1, Restart{}});
    EXPECT_FALSE(harness.world().is_up(n1));
    EXPECT_EQ(harness.alive(), 0);
    harness.world().inject(OnMachines{only_n1, Restart{}});
    EXPECT_TRUE(harness.world().is_up(n1));
}

TEST(CrashAt, DoesNotHappenAfterItIsUndone) {
    WorldHarness harness(steady());
    harness.add(n1, busy_script());
    harness.add(n2);
    const auto ordinal = harness.world().inject(
        OnMachines{NodeSet::of(n1), Crash{CrashStyle::losing, CrashAt{.nth = 2}}});
    harness.world().undo(ordinal);
    harness.send(n2, n1, "go");
    harness.run_for(seconds(1));
    EXPECT_TRUE(harness.world().is_up(n1));
}

TEST(CrashAt, UndoingItRestartsOnlyTheMachineItCrashed) {
    WorldHarness harness(steady());
    harness.add_nodes(2, busy_script());
    const auto never_came = harness.world().inject(
        OnMachines{NodeSet::of(n2), Crash{CrashStyle::losing, CrashAt{.nth = 99}}});
    const auto came = harness.world().inject(
        OnMachines{NodeSet::of(n1), Crash{CrashStyle::losing, CrashAt{.nth = 1}}});
    harness.world().inject(OnMachines{NodeSet::of(n2), Crash{CrashStyle::any}});
    harness.machine(n1).write(0, 0, as_bytes("x"));
    EXPECT_FALSE(harness.world().is_up(n1));
    harness.world().undo(came);
    harness.world().undo(never_came);
    EXPECT_TRUE(harness.world().is_up(n1));
    EXPECT_FALSE(harness.world().is_up(n2));
}

TEST(ProcessFault, AFailedCheckLeavesTheWorldUsable) {
    WorldHarness harness(steady());
    harness.add(n1, {.receive = [](Machine& machine, NodeId, std::string_view) {
                    machine.send(machine.id(), {}, {});
                }});
    harness.add(n2);
    harness.send(n2, n1, "go");
    EXPECT_THROW(harness.run_for(seconds(1)), CheckFailure);
    harness.world().inject(OnMachines{only_n1, Crash{CrashStyle::any}});
    EXPECT_EQ(harness.alive(), 1);
}

}  // namespace

}  // namespace whitewater::sim::process_fault_test
