// Tests of other projects can set the options of their adapter, and the swarm draws them.
#include <gtest/gtest.h>

#include <cstdlib>
#include <stdexcept>

#include "tests/scenarios/testing/reports.hpp"

namespace whitewater::testing::options_test {
namespace {

// Returns a Raft that gives up at once, and names the value of its option.
ww_raft with_option() {
    static const ww_option option{"storage", "sync async"};
    ww_raft raft{};
    raft.struct_size = sizeof raft;
    raft.header_version = WW_HEADER_VERSION;
    raft.name = "mine";
    raft.start = [](ww_harness* harness, const ww_start* from) -> void* {
        harness->fail(harness, from->options[0]);
        return harness;
    };
    raft.step = [](void*, const ww_event*) {};
    raft.status = [](void*, ww_status*) {};
    raft.crash = [](void*) {};
    raft.options = &option;
    raft.option_count = 1;
    return raft;
}

void expect_failure(const std::string& setup, const char* words) {
    const std::string text = "nodes 1\n" + setup + "\nwait 1ms\n";
    EXPECT_PRED_FORMAT2(::testing::IsSubstring, words, report_of(text, "options").message);
}

[[noreturn]] void try_options() {
    ::setenv("WHITEWATER_COUNTEREXAMPLES", ::testing::TempDir().c_str(), 1);
    static const ww_raft raft = with_option();
    use_raft(raft);
    expect_failure("", "n1: sync");
    expect_failure("option storage async", "n1: async");
    expect_failure("option storage fast", "known: sync async");
    EXPECT_EQ(swarm().options.at("storage").size(), 2U);
    EXPECT_THROW(use_option("disk", "async"), std::runtime_error);
    use_option("storage", "async");
    expect_failure("", "n1: async");
    EXPECT_EQ(swarm().base.setup.options.at("storage"), "async");
    std::_Exit(::testing::Test::HasFailure() ? 1 : 0);
}

// It runs in another process, because use_raft() can't be undone.
TEST(AdapterOptions, ReachTheServersOfPropertyTests) {
    EXPECT_EXIT(try_options(), ::testing::ExitedWithCode(0), "");
}

}  // namespace
}  // namespace whitewater::testing::options_test
