// Tests the times that an adapter gets, in whole runs.
#include <gtest/gtest.h>

#include <algorithm>
#include <functional>

#include "scenarios/swarm/random_scenario.hpp"
#include "tests/scenarios/adapters/declared.hpp"
#include "tests/scenarios/run/play.hpp"

namespace whitewater::scenarios::clock_test {
namespace {

std::vector<std::uint64_t> readings;

// Returns the time of each call to the only server. Its first tick is due after 200 ms, and each
// later one after 10 ms.
std::vector<std::uint64_t> readings_in(const std::string& steps, std::uint64_t needs = 0) {
    ww_raft raft = declaring(0, needs);
    raft.start = [](ww_harness*, const ww_start* from) -> void* {
        readings.push_back(from->now_us);
        auto* status = new ww_status{};
        status->role = WW_FOLLOWER;
        status->next_tick_us = from->now_us + 200'000;
        return status;
    };
    raft.step = [](void* server, const ww_event* event) {
        readings.push_back(event->now_us);
        static_cast<ww_status*>(server)->next_tick_us = event->now_us + 10'000;
    };
    raft.status = [](void* server, ww_status* out) { *out = *static_cast<ww_status*>(server); };
    raft.crash = [](void* server) { delete static_cast<ww_status*>(server); };
    GuestRaft guest(raft);
    RunOptions options;
    options.raft.guest = &guest;
    options.consensus = guest.factory();
    readings.clear();
    play("nodes 1\nliveness off\nlenient on\n" + steps, options);
    return readings;
}

const std::string restart = "crash n1\nrestart n1\n";

TEST(AnAdaptersClock, NeverGoesBack) {
    for (const char* steps : {"elect n1 within 5ms\n", "wait 1s\nclock n1 -500ms\nwait 5ms\n",
                              "wait 1s\ncrash n1\nclock n1 -5s\n", "clock offset -3s\nwait 1s\n"}) {
        const std::vector<std::uint64_t> times = readings_in(steps + restart + "wait 300ms\n");
        EXPECT_GT(times.size(), 3U) << steps;
        EXPECT_TRUE(std::ranges::is_sorted(times)) << steps;
    }
}

TEST(AnAdaptersClock, RunsWhileItsServerIsDown) {
    const std::vector<std::uint64_t> times =
        readings_in("wait 100ms\nclock n1 -5s\nwait 1ms\ncrash n1\nwait 2s\nrestart n1\n");
    EXPECT_GE(times.back() - times.front(), 2'000'000U);
}

TEST(AnAdaptersClock, RepeatsNoReadingIfItsAdapterNeedsThat) {
    const auto has_repeat = [](const std::vector<std::uint64_t>& times) {
        return std::ranges::adjacent_find(times, std::greater_equal<>()) != times.end();
    };
    const std::string steps = restart + restart + "wait 300ms\n";
    EXPECT_TRUE(has_repeat(readings_in(steps)));
    const std::vector<std::uint64_t> times = readings_in(steps, WW_NEEDS_DISTINCT_TIMES);
    EXPECT_FALSE(has_repeat(times));
    EXPECT_LE(times.back(), 300'003U);
}

TEST(AnAdaptersClock, DoesNotFreezeIfItsAdapterNeedsDistinctTimes) {
    const auto freezing_seeds = [](const GuestRaft& guest) {
        Swarm swarm;
        fit_to_guest(swarm, guest);
        int count = 0;
        for (std::uint64_t seed = 1; seed <= 600; ++seed)
            if (print(random_scenario(seed, swarm)).contains(" freezes")) ++count;
        return count;
    };
    const std::uint64_t supports = all_changes | WW_SUPPORTS_READS | WW_SUPPORTS_SNAPSHOTS;
    const GuestRaft plain(declaring(supports));
    const GuestRaft needy(declaring(supports, WW_NEEDS_DISTINCT_TIMES));
    EXPECT_GT(freezing_seeds(plain), 50);
    EXPECT_EQ(freezing_seeds(needy), 0);
    const Scenario frozen = scenario_of("clock n1 freezes for 1s\nwait 2s\n");
    EXPECT_EQ(plain.obstacle(frozen), "");
    EXPECT_TRUE(needy.obstacle(frozen).contains("distinct readings"));
}

}  // namespace
}  // namespace whitewater::scenarios::clock_test
