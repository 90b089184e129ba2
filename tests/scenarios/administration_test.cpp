// Requests to a cluster, and what fails when a guard of Raft is removed.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include "kv/offline.hpp"
#include "scenarios/runner/overrides.hpp"
#include "scenarios/runner/void_checks.hpp"
#include "tests/scenarios/play.hpp"
#include "tests/support/project_file.hpp"

namespace whitewater::scenarios {
namespace {

std::string in_library(const char* name) {
    return testing::read_project_file(fmt::format("scenarios/library/{}.scenario", name));
}

// Returns the names of all findings in a few seeds.
std::set<std::string> findings_with(const char* name, const std::string& setting) {
    Scenario scenario = parse(in_library(name), name).value();
    EXPECT_TRUE(override_setup(scenario, {setting}).empty());
    std::set<std::string> names;
    RunOptions options;
    for (options.seed = 1; options.seed <= 10; ++options.seed)
        for (const Finding& finding : run(scenario, options).findings) names.insert(finding.name);
    return names;
}

TEST(WithoutAGuard, ItsScenarioFailsWithTheRightProperty) {
    const std::array<const char*, 3> cases[] = {
        {"membership/a_removed_server_does_not_disrupt", "raft pre-vote=off", "always"},
        {"clients/a_retry_is_applied_once", "mutation=no_dedup", "exactly_once"},
        {"clients/an_expired_session_executes_nothing", "mutation=expired_session_revived",
         "exactly_once"},
        {"reads/a_lease_allows_for_a_slow_clock", "raft drift-bound=1%", "linearizability"},
        {"transfer/a_late_transfer_finds_no_lease", "mutation=lease_survives_transfer",
         "linearizability"},
        {"membership/two_removals_cannot_compete", "mutation=conf_without_noop", "durability"},
        {"membership/two_additions_cannot_compete", "mutation=conf_without_noop", "durability"},
        {"membership/an_addition_and_a_removal_cannot_compete", "mutation=conf_without_noop",
         "durability"},
    };
    for (const auto& [name, setting, finding] : cases)
        EXPECT_TRUE(findings_with(name, setting).contains(finding)) << name;
}

TEST(Requests, ThatChangeNothingMakeTheRunVacuous) {
    const std::pair<const char*, const char*> cases[] = {
        {"add n1", "nothing to change"},
        {"remove n4", "nothing to change"},
        {"promote n4", "n4 was not a learner"},
        {"remove all", "no voter would be left"},
        {"transfer leadership to n4", "n4 was not a voter"},
        {"add n4 for 1ms", "no leader to ask"},
        {"wipe n3\nremove n2", "no majority would have intact disks"},
        {"liveness off\nadd n4\nwait 1ms", "the steps ended before"},
    };
    for (const auto& [steps, reason] : cases) {
        const RunResult result = play(fmt::format("nodes 3\nspares 1\n{}\n", steps));
        EXPECT_EQ(result.verdict, Verdict::vacuous) << steps;
        EXPECT_NE(complaint(result).find(reason), std::string::npos) << complaint(result);
    }
}

TEST(Requests, AreCompletedInTheirOrderAfterTheLastStep) {
    const TracedRun run("nodes 3\nspares 1\ncrash n4\nadd n4\nremove n1\nadd n1 as learner\n");
    EXPECT_EQ(describe(kv::configuration_at(run.trace, run.trace.records.size())),
              "n2 n3 n4, learners n1");
}

TEST(Membership, GetsTheSameVerdictFromTheTrace) {
    for (const char* name :
         {"chaos/everything_changes", "membership/a_wiped_server_returns_as_a_new_one"}) {
        const TracedRun run(in_library(name));
        EXPECT_TRUE(kv::judge_offline(run.trace).findings.is_empty()) << name;
        EXPECT_EQ(void_reason(run.trace), "") << name;
    }
}

TEST(Leases, AreSafeFromChaosButNotFromSteps) {
    const std::string start = "nodes 3\nraft reads lease\nelect n1\nwait 200ms\nisolate n1\n";
    EXPECT_EQ(play(start + "chaos for 1s\n    clock n1 drift -50% every 1ms\n    clock n1 freezes "
                           "every 1ms just in case\n")
                  .verdict,
              Verdict::passed);
    EXPECT_EQ(play(start + "clock n1 freezes\nwait 1s\n").findings.at(0).name, "exclusive_lease");
}

// The audit reports any byte that stays after the last record.
TEST(Recovery, CutsATornRecord) {
    const std::string text =
        "nodes 1\nraft audit on\ndisk crash tearing\nc1 put x 1 -> ok\n"
        "crash n1 after write #1\nc1 put x 2\nawait n1 is down within 1s\n";
    std::vector<std::size_t> sizes;
    RunOptions options;
    options.watch = [&sizes](const kv::Cluster& cluster) {
        sizes.push_back(cluster.world().durable(node(1), 1).size());
    };
    const RunResult result = play(text, options);
    EXPECT_EQ(result.verdict, Verdict::passed) << complaint(result);
    EXPECT_FALSE(std::is_sorted(sizes.begin(), sizes.end()));
}

}  // namespace
}  // namespace whitewater::scenarios
