// Tests the Raft of adapter.cpp with GoogleTest and RapidCheck. properties.md in the manual shows
// how to add a property or a generator of your own.
#include <whitewater.h>

#include "scenarios/testing/googletest.hpp"
#include "scenarios/testing/rapidcheck.hpp"

using namespace whitewater::testing;

WHITEWATER_RAFT(whitewater_raft());

// A scenario runs with 100 seeds. The example has only one server; give your Raft more.
WHITEWATER_SCENARIO(R"(
    nodes  1
    await  leader  within 5s
    c1     put x 1  -> ok
    crash  leader for 100ms
    c1     get x    -> 1
)");

// Random scenarios follow `set` in whitewater.toml. Each must pass all checks of Whitewater.
TEST(MyRaft, SurvivesRandomFaults) {
    EXPECT_TRUE(holds_for_random_scenarios());
}
