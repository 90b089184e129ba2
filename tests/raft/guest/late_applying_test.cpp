// Tests what a slow state machine does to a guest.
#include <gtest/gtest.h>

#include "tests/raft/guest/scripted_guest.hpp"

namespace whitewater::raft::guest::late_applying_test {
namespace {

// Lets the server apply two commands at its next proposal, and notes the delay that it is told.
void apply_when_proposed(ScriptedGuest& server, std::uint64_t& told_us) {
    server.apply_delay = milliseconds(30);
    server.script.step = [&told_us](ww_harness& harness, const ww_event& event) {
        if (event.kind != WW_PROPOSE) return;
        told_us = event.apply_delay_us;
        for (std::uint64_t index = 1; index <= 2; ++index) {
            guest_tests::Script::append(harness, index, index, 1, "put");
            harness.apply(&harness, index, {"put", 3});
        }
    };
}

TEST(SlowApplying, BlocksAServerOnceForEachCall) {
    ScriptedGuest server(0);
    std::uint64_t told_us = 1;
    apply_when_proposed(server, told_us);
    EXPECT_EQ(server.step(Propose{as_bytes("put")}, milliseconds(10)), 0U);
    EXPECT_EQ(told_us, 0U);
    EXPECT_EQ(server.effects.deadline.us, 40'000);
    EXPECT_EQ(server.step(ReadRequest{}, milliseconds(20)), 0U);
    EXPECT_EQ(server.step(DeadlinePassed{}, milliseconds(39)), 0U);
    EXPECT_EQ(server.script.calls.back(), "step 4") << "the read waits, too";
    EXPECT_EQ(server.step(DeadlinePassed{}, milliseconds(40)), 2U);
    EXPECT_EQ(server.script.calls.back(), "step 5");
}

TEST(SlowApplying, IsLeftToAnAdapterThatAppliesLate) {
    ScriptedGuest server(WW_SUPPORTS_LATE_APPLYING);
    std::uint64_t told_us = 0;
    apply_when_proposed(server, told_us);
    EXPECT_EQ(server.step(Propose{as_bytes("put")}, milliseconds(10)), 2U);
    EXPECT_EQ(told_us, 30'000U);
}

}  // namespace
}  // namespace whitewater::raft::guest::late_applying_test
