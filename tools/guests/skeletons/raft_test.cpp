// Tests the Raft of adapter.cpp with GoogleTest and RapidCheck. properties.md in the manual shows
// how to add a property or a generator of your own.
#include "scenarios/testing/googletest.hpp"
#include "scenarios/testing/rapidcheck.hpp"

using namespace whitewater::testing;

WHITEWATER_ADAPTER(ADAPTER_FILE);  // CMakeLists.txt defines that

// A scenario runs with 100 seeds.
WHITEWATER_SCENARIO(R"(
    nodes  3
    await  leader  within 5s
    c1     put x 1  -> ok
    crash  leader for 100ms
    await  converged  within 5s
    c1     get x    -> 1
)");

// Random scenarios follow `set` in whitewater.toml. Each must pass all checks of Whitewater.
TEST(MyRaft, SurvivesRandomFaults) {
    EXPECT_TRUE(holds_for_random_scenarios());
}
