// A recorded run must treat a test's own Consensus as an unrecorded run does.
#include "scenarios/report/calls/call_tap.hpp"

#include <gtest/gtest.h>

#include <memory>

namespace whitewater::scenarios::call_tap_test {
namespace {

struct ServerWithThreads final : raft::Consensus {
    void start(LocalTime, const raft::DiskImage&, raft::Effects&) override {}
    void step(LocalTime, const raft::Input&, raft::Effects&) override {}
    raft::Committed committed(raft::Index) const override { return {}; }
    std::string stacks() const override { return "waits in append"; }
    bool shut_down(LocalTime, raft::Effects&) override { return true; }
};

TEST(CallTap, PassesOnShutdownsAndStacks) {
    sim::Trace trace;
    RunOptions options;
    options.trace = &trace;
    options.consensus = [](const raft::Settings&) { return std::make_unique<ServerWithThreads>(); };
    const CallTap tap(options, [](const CallPart&) {});
    const std::unique_ptr<raft::Consensus> server = options.consensus({});
    raft::Effects effects;
    EXPECT_TRUE(server->shut_down({}, effects));
    EXPECT_EQ(server->stacks(), "waits in append");
}

}  // namespace
}  // namespace whitewater::scenarios::call_tap_test
