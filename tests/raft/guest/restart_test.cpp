// Servers of another Raft restart in the middle of a scenario.
#include <gtest/gtest.h>

#include <memory>

#include "raft/guest/harness/guest.hpp"
#include "scenarios/run/run.hpp"
#include "tests/raft/guest/scripted_adapter.hpp"

namespace whitewater::scenarios::restart_test {
namespace {

using guest_tests::Script;

RunResult run_scripted(Script& script, const std::string& steps) {
    const ww_raft raft = guest_tests::adapter_for(script);
    raft::guest::Adapter adapter(raft);
    RunOptions options;
    options.consensus = [&adapter](const raft::Settings& settings) {
        return std::make_unique<raft::guest::Guest>(adapter, settings);
    };
    return run(parse("nodes 1\n" + steps, "restart.scenario").value(), options);
}

// The log moves when it grows.
TEST(GuestRestart, KeepsItsEntriesWhileTheServerSaves) {
    Script script;
    std::string read;
    script.start = [&read](ww_harness& harness, const ww_start& from) {
        const std::uint64_t last = from.entry_count;
        for (std::uint64_t i = 1; i <= 100; ++i)
            Script::append(harness, 0, last + i, 1, std::string(1'000, 'b'));
        for (std::size_t i = 0; i < from.entry_count; ++i)
            read.append(static_cast<const char*>(from.entries[i].data.data),
                        from.entries[i].data.size);
    };
    run_scripted(script, "liveness off\nwait 1s\ncrash n1\nrestart n1\nwait 1s\n");
    EXPECT_EQ(read, std::string(100'000, 'b'));
}

TEST(GuestRestart, CanLeaveAGapInAStepAndInTheLivenessPhase) {
    Script script;
    script.start = [](ww_harness& harness, const ww_start& from) {
        if (from.incarnation == 2) Script::append(harness, 0, 50, 1, "a gap");
    };
    const RunResult in_step =
        run_scripted(script, "liveness off\nwait 1s\ncrash n1\nrestart n1\nwait 1s\n");
    ASSERT_FALSE(in_step.findings.empty());
    EXPECT_EQ(in_step.findings.front().name(), "contiguous_log");
    const RunResult in_phase = run_scripted(script, "wait 1s\ncrash n1\nwait 1s\n");
    ASSERT_FALSE(in_phase.findings.empty());
    EXPECT_EQ(in_phase.findings.front().name(), "contiguous_log");
}

TEST(GuestRestart, CanFailInAStepAndInTheLivenessPhase) {
    Script script;
    script.start = [](ww_harness& harness, const ww_start& from) {
        if (from.incarnation == 2) harness.fail(&harness, "no");
    };
    for (const char* steps : {"liveness off\nwait 1s\ncrash n1\nrestart n1\nwait 1s\n",
                              "wait 1s\ncrash n1\nwait 1s\n"}) {
        const RunResult result = run_scripted(script, steps);
        ASSERT_FALSE(result.findings.empty());
        EXPECT_EQ(result.findings.front().name(), "failure");
    }
}

}  // namespace
}  // namespace whitewater::scenarios::restart_test
