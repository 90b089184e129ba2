// Our own Raft behind whitewater.h gets the same verdicts as inside.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "raft/guest/guest.hpp"
#include "scenarios/runner/guest_raft.hpp"
#include "scenarios/runner/run.hpp"
#include "tests/raft/guest/our_adapter.hpp"
#include "tests/support/project_file.hpp"

namespace whitewater::scenarios {
namespace {

namespace fs = std::filesystem;

const fs::path library = testing::project_file("scenarios/library");

std::vector<std::string> names() {
    std::vector<std::string> names;
    for (const auto& entry : fs::recursive_directory_iterator(library))
        if (entry.path().extension() == ".scenario")
            names.push_back(fs::relative(entry.path(), library).generic_string());
    std::sort(names.begin(), names.end());
    return names;
}

RunResult run_behind_header(const Scenario& scenario, std::uint64_t seed) {
    static raft::guest::Adapter adapter(*guest_tests::our_adapter());
    RunOptions options;
    options.seed = seed;
    options.consensus = [](const raft::Settings& settings) {
        guest_tests::set_limits(settings);
        return std::make_unique<raft::guest::Guest>(adapter, settings);
    };
    return run(scenario, options);
}

// These bugs are planted in code that the adapter replaces: the storage, and what connects it to
// the core (raft/server.cpp).
const std::set<std::string> elsewhere = {
    "bugs/apply_before_commit.scenario",         "bugs/torn_tail_accepted.scenario",
    "bugs/failed_sync_ignored.scenario",         "bugs/rotten_log_truncated.scenario",
    "bug_demos/failed_sync_ignored.scenario",    "bug_demos/apply_before_commit.scenario",
    "bugs/truncated_entries_resurrect.scenario", "bug_demos/truncated_entries_resurrect.scenario"};

// Only a leader must not do what this run shows: it removes an entry that no other server has. From
// outside, it has stepped down by then.
const std::string looks_correct = "bug_demos/rollback_on_stepdown.scenario";

class OurRaft : public ::testing::TestWithParam<std::string> {};

// In one step, a leader steps down and truncates its log. From outside, that looks like a follower
// that removes more than it should.
const std::map<std::string, std::string> found_as = {
    {"bugs/rollback_on_stepdown.scenario", "removes_only_conflicts"},
    // The disk of a guest refuses these before a checker sees them.
    {"bugs/snapshot_term_wrong.scenario", "impossible log"},
    {"bugs/stale_snapshot_installed.scenario", "impossible log"}};

bool shows_the_bug(const Scenario& scenario, const RunResult& result) {
    const auto other_name = found_as.find(scenario.source.file);
    if (other_name == found_as.end()) return judge_must(scenario, result) == MustResult::expected;
    return !result.findings.empty() && result.findings.front().name == other_name->second;
}

// Returns the first seed that shows the bug; 0 if none does.
std::uint64_t first_seed(const Scenario& scenario) {
    for (std::uint64_t seed = 1; seed <= 200; ++seed) {
        const RunResult result = run_behind_header(scenario, seed);
        if (shows_the_bug(scenario, result)) return seed;
        EXPECT_NE(judge_must(scenario, result), MustResult::unexpected)
            << seed << ": " << result.findings.front().sentence;
    }
    return 0;
}

TEST_P(OurRaft, GetsTheSameVerdictBehindTheHeader) {
    const Result<Scenario> scenario =
        parse(testing::read_project_file("scenarios/library/" + GetParam()), GetParam());
    ASSERT_TRUE(scenario.is_ok());
    // The adapter saves no chunks.
    if (GetParam().starts_with("snapshots/a_transfer_resumes") || elsewhere.contains(GetParam()) ||
        GetParam() == looks_correct || !scenario.value().setup.logs.empty())
        GTEST_SKIP() << "this scenario needs a part of our Raft that the adapter replaces";
    if (scenario.value().setup.must) {
        EXPECT_GT(first_seed(scenario.value()), 0U);
        return;
    }
    for (std::uint64_t seed = 1; seed <= 5; ++seed) {
        const RunResult result = run_behind_header(scenario.value(), seed);
        EXPECT_EQ(result.verdict, Verdict::passed)
            << seed << ": " << result.findings.front().sentence;
        EXPECT_GT(result.figures.committed, 0U);
    }
}

TEST(OurRaftBehindTheHeader, CanBeMadeTheLeader) {
    for (const char* raft : {"", "raft pre-vote off\n", "raft pre-vote off check-quorum off\n"}) {
        const Result<Scenario> scenario =
            parse(fmt::format("nodes 5\n{}elect n4 within 1s\nawait converged within 5s\n"
                              "elect n2 within 1s\nexpect n2 is leader\n",
                              raft),
                  "elect.scenario");
        ASSERT_TRUE(scenario.is_ok());
        for (std::uint64_t seed = 1; seed <= 20; ++seed) {
            const RunResult result = run_behind_header(scenario.value(), seed);
            EXPECT_EQ(result.verdict, Verdict::passed)
                << raft << seed << ": " << result.findings.front().sentence;
        }
    }
}

INSTANTIATE_TEST_SUITE_P(Library, OurRaft, ::testing::ValuesIn(names()), [](const auto& test) {
    std::string name = test.param.substr(0, test.param.find('.'));
    std::replace(name.begin(), name.end(), '/', '_');
    return name;
});

}  // namespace
}  // namespace whitewater::scenarios
