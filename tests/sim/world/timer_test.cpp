// Timers follow their machine's clock through all of its changes.
#include <gtest/gtest.h>

#include <cstdlib>
#include <optional>
#include <set>

#include "tests/sim/world/world_harness.hpp"

namespace whitewater::sim::timer_test {

namespace {

constexpr NodeId n1 = node(1);
const NodeSet only_n1 = NodeSet::of(n1);

class MachineTimer : public ::testing::Test {
  protected:
    // Adds a machine that sets its timer once, to 100 ms after its start.
    void boot(const WorldSettings& settings = steady()) {
        harness.emplace(settings);
        harness->add(n1, {.start = [](Machine& machine) {
                         machine.set_timer(machine.now() + milliseconds(100));
                     }});
    }
    // Returns the true times at which the timer fired.
    std::vector<Time> fired_at() const {
        std::vector<Time> times;
        for (const ReceivedCall& call : harness->received())
            if (call.what == "timer") times.push_back(call.at);
        return times;
    }
    void inject_at(Duration when, const Fault& fault) {
        harness->at(time_at(when), [this, fault] { harness->world().inject(fault); });
    }

    std::optional<WorldHarness> harness;
};

using Times = std::vector<Time>;

TEST_F(MachineTimer, FiresOnceAtItsDeadline) {
    boot();
    harness->run_until(time_at(seconds(10)));
    EXPECT_EQ(fired_at(), Times{time_at(milliseconds(100))});
}

TEST_F(MachineTimer, ALaterDeadlineReplacesAnEarlierOne) {
    boot();
    harness->at(time_at(milliseconds(60)),
                [this] { harness->machine(n1).set_timer(LocalTime{160'000}); });
    harness->at(time_at(milliseconds(120)),
                [this] { harness->machine(n1).set_timer(LocalTime{220'000}); });
    harness->run_until(time_at(seconds(10)));
    EXPECT_EQ(fired_at(), Times{time_at(milliseconds(220))});
}

TEST_F(MachineTimer, AnEarlierDeadlineReplacesALaterOne) {
    boot();
    harness->at(time_at(milliseconds(20)),
                [this] { harness->machine(n1).set_timer(LocalTime{30'000}); });
    harness->run_until(time_at(seconds(10)));
    EXPECT_EQ(fired_at(), Times{time_at(milliseconds(30))});
}

TEST_F(MachineTimer, ADeadlineOfNeverDisarmsIt) {
    boot();
    harness->at(time_at(milliseconds(20)),
                [this] { harness->machine(n1).set_timer(LocalTime::never()); });
    harness->run_until(time_at(seconds(10)));
    EXPECT_TRUE(fired_at().empty());
}

TEST_F(MachineTimer, ADeadlineInThePastFiresAtOnceButNotWithinTheCall) {
    WorldHarness here(steady());
    int during_start = -1;
    here.add(n1, {.start = [&](Machine& machine) {
                 machine.set_timer(machine.now() - seconds(1));
                 during_start = static_cast<int>(here.received().size());
             }});
    here.run_until(Time{});
    EXPECT_EQ(during_start, 1);  // its boot
    EXPECT_EQ(here.received_by(n1), (std::vector<std::string>{"boot 1", "timer"}));
}

TEST_F(MachineTimer, AClockThatDriftsTwoPercentFiresTwoPercentEarly) {
    WorldSettings settings = steady();
    settings.clock.drift_min = settings.clock.drift_max = Ratio::percent(2);
    boot(settings);
    harness->run_until(time_at(seconds(1)));
    EXPECT_EQ(fired_at(), Times{Time{98'040}});  // 100,000 / 1.02, rounded up
}

TEST_F(MachineTimer, ALaterDriftAffectsOnlyTheRemainingTime) {
    boot();
    inject_at(milliseconds(50), OnMachines{only_n1, ClockDrift{Ratio::percent(-50)}});
    harness->run_until(time_at(seconds(1)));
    EXPECT_EQ(fired_at(), Times{time_at(milliseconds(150))});
}

TEST_F(MachineTimer, AStepForwardFiresItAtOnce) {
    boot();
    inject_at(milliseconds(30), OnMachines{only_n1, ClockStep{milliseconds(200)}});
    harness->run_until(time_at(seconds(1)));
    EXPECT_EQ(fired_at(), Times{time_at(milliseconds(30))});
    EXPECT_EQ(harness->world().local_time(n1), LocalTime{1'200'000});
}

// Otherwise, the program would wait for a deadline that has moved into the future.
TEST_F(MachineTimer, AStepBackFiresItAtOnce) {
    boot();
    inject_at(milliseconds(30), OnMachines{only_n1, ClockStep{seconds(-200)}});
    harness->run_until(time_at(seconds(1)));
    EXPECT_EQ(fired_at(), Times{time_at(milliseconds(30))});
}

TEST_F(MachineTimer, TheEndOfAStepForwardFiresItAtOnce) {
    boot();
    const Fault forward = OnMachines{only_n1, ClockStep{seconds(200)}};
    harness->at(time_at(milliseconds(30)), [this, forward] {
        harness->world().inject(forward, milliseconds(20));
        harness->machine(n1).set_timer(harness->machine(n1).now() + milliseconds(100));
    });
    harness->run_until(time_at(seconds(1)));
    EXPECT_EQ(fired_at(), Times{time_at(milliseconds(50))});
}

TEST_F(MachineTimer, AStepBackDoesNotFireATimerThatIsNotSet) {
    boot();
    inject_at(milliseconds(200), OnMachines{only_n1, ClockStep{seconds(-200)}});
    harness->run_until(time_at(seconds(1)));
    EXPECT_EQ(fired_at(), Times{time_at(milliseconds(100))});
}

TEST_F(MachineTimer, AStepBackDuringAPauseFiresItWhenTheMachineIsResumed) {
    boot();
    inject_at(milliseconds(30), OnMachines{only_n1, Pause{}});
    inject_at(milliseconds(40), OnMachines{only_n1, ClockStep{seconds(-200)}});
    inject_at(milliseconds(400), OnMachines{only_n1, Resume{}});
    harness->run_until(time_at(seconds(1)));
    EXPECT_EQ(fired_at(), Times{time_at(milliseconds(400))});
}

TEST_F(MachineTimer, AFrozenClockFiresNoTimerUntilItIsMended) {
    boot();
    inject_at(milliseconds(30), OnMachines{only_n1, ClockFreeze{}});
    inject_at(seconds(5), OnMachines{only_n1, ClockMends{}});
    harness->run_until(time_at(seconds(10)));
    EXPECT_EQ(fired_at(), Times{time_at(milliseconds(5'070))});
    EXPECT_EQ(harness->world().local_time(n1).us, 10'000'000 - 4'970'000);  // the offset stays
}

TEST_F(MachineTimer, ATimerOfAnEarlierIncarnationDoesNotFire) {
    boot();
    inject_at(milliseconds(50), OnMachines{only_n1, Crash{CrashStyle::losing}});
    inject_at(milliseconds(60), OnMachines{only_n1, Restart{}});
    harness->run_until(time_at(seconds(1)));
    EXPECT_EQ(fired_at(), Times{time_at(milliseconds(160))});
}

TEST_F(MachineTimer, APausedMachinesTimerFiresWhenItIsResumed) {
    boot();
    inject_at(milliseconds(50), OnMachines{only_n1, Pause{}});
    inject_at(milliseconds(400), OnMachines{only_n1, Resume{}});
    harness->run_until(time_at(seconds(1)));
    EXPECT_EQ(fired_at(), Times{time_at(milliseconds(400))});
}

TEST_F(MachineTimer, EachNodeDrawsItsOwnClockAndClientsHaveTrueTime) {
    WorldSettings settings = steady();
    settings.clock.offset_min = milliseconds(-50);
    settings.clock.offset_max = milliseconds(50);
    WorldHarness here(settings);
    here.add_nodes(60);
    here.add(client(1));
    std::set<std::int64_t> offsets;
    for (std::uint32_t i = 1; i <= 60; ++i) {
        const std::int64_t offset = here.world().local_time(node(i)).us;
        EXPECT_LE(std::abs(offset), 50'000);
        offsets.insert(offset);
    }
    EXPECT_GT(offsets.size(), 50U);
    here.world().inject(OnMachines{NodeSet::of(client(1)), ClockStep{seconds(1)}});
    EXPECT_EQ(here.world().local_time(client(1)), LocalTime{});
}

}  // namespace

}  // namespace whitewater::sim::timer_test
