// Tests the Raft of adapter.cpp with GoogleTest and RapidCheck. <whitewater/test.hpp> describes
// each call, and properties.md in the manual has more examples.
#include <whitewater/test.hpp>

#include "scenarios/testing/googletest.hpp"
#include "scenarios/testing/rapidcheck.hpp"

using namespace std::chrono_literals;
using namespace whitewater::test;
using namespace whitewater::testing;

WHITEWATER_ADAPTER(ADAPTER_FILE);  // CMakeLists.txt defines that

// simulate() runs its body with 100 seeds. Every run must also pass all checks of Whitewater.
TEST(MyRaft, KeepsAWriteAfterTheLeaderCrashes) {
    simulate({.nodes = 3}, [](Cluster& cluster) {
        cluster.client().put("x", "1").expect_ok();
        const Node old_leader = cluster.await_leader();
        cluster.crash(old_leader);
        EXPECT_NE(cluster.await_leader(), old_leader);
        cluster.client().get("x").expect_value("1");
    });
}

// RapidCheck generates the outages, and shrinks them if the test fails.
TEST(MyRaft, AgreesAfterOutages) {
    simulate({.nodes = 3, .clients = 2}, [](Cluster& cluster) {
        cluster.start_workload({.keys = 1});
        cluster.inject(*outages(1s), {.max_down = 2});
        cluster.recover();
        for (const Node node : cluster.nodes())
            EXPECT_EQ(cluster.value(node, "x"), cluster.value(n1, "x")) << node;
    });
}

// Whitewater's own random scenarios have all kinds of faults. They follow `set` in whitewater.toml.
TEST(MyRaft, SurvivesRandomFaults) {
    EXPECT_TRUE(holds_for_random_scenarios());
}

// A scenario can be a test, too.
WHITEWATER_SCENARIO(R"(
    nodes  3
    await  leader  within 5s
    c1     put x 1  -> ok
    crash  leader for 100ms
    await  converged  within 5s
    c1     get x    -> 1
)");
