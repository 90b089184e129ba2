// Requests to a cluster, and what fails when a guard of Raft is removed.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include "kv/cluster/observers/offline.hpp"
#include "scenarios/verdict/exemption.hpp"
#include "scenarios/verdict/void_checks.hpp"
#include "tests/scenarios/run/play.hpp"

namespace whitewater::scenarios::administration_test {
namespace {

sim::Trace passing_trace_of(const Scenario& scenario, std::uint64_t seed = 1) {
    TracedRun run(scenario, seed);
    EXPECT_EQ(run.result.verdict, Verdict::passed);
    return std::move(run.trace);
}

// Returns the names of all findings in a few seeds.
std::set<std::string> findings_with(const char* name, const std::string& setting) {
    const Scenario scenario = in_library(name, {setting});
    std::set<std::string> names;
    RunOptions options;
    for (options.seed = 1; options.seed <= 10; ++options.seed)
        for (const Finding& finding : run(scenario, options).findings) names.insert(finding.name());
    return names;
}

TEST(WithoutAGuard, ItsScenarioFailsWithTheRightProperty) {
    const std::array<const char*, 3> cases[] = {
        {"membership/a_removed_server_does_not_disrupt", "raft pre-vote=off", "always"},
        {"partition/pre_vote_rides_out_a_partial_partition", "raft pre-vote=off", "always"},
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
        {"liveness off\nadd n4 for 1s\nwait 60ms", "no leader to ask"},
        {"crash n1 n2\nchaos for 5s\n    members by one every 100ms", "it was due"},
        {"wipe n3\nremove n2", "no majority would have intact disks"},
        {"liveness off\nadd n4\nwait 1ms", "the steps ended before"},
    };
    for (const auto& [steps, reason] : cases) {
        const RunResult result = play(fmt::format("nodes 3\nspares 1\n{}\n", steps));
        EXPECT_EQ(result.verdict, Verdict::vacuous) << steps;
        EXPECT_TRUE(complaint(result).contains(reason)) << complaint(result);
    }
}

TEST(Requests, AreCompletedInTheirOrderAfterTheLastStep) {
    const sim::Trace trace = passing_trace_of(
        scenario_of("nodes 3\nspares 1\ncrash n4\nadd n4\nremove n1\nadd n1 as learner\n"));
    EXPECT_EQ(describe(kv::configuration_at(trace, trace.records.size())), "n2 n3 n4, learners n1");
}

TEST(Membership, GetsTheSameVerdictFromTheTrace) {
    for (const char* name :
         {"chaos/everything_changes", "membership/a_wiped_server_returns_as_a_new_one"}) {
        const sim::Trace trace = passing_trace_of(in_library(name));
        EXPECT_TRUE(kv::judge_offline(trace).findings.is_empty()) << name;
        EXPECT_FALSE(void_exemption(trace)) << name;
    }
}

TEST(Leases, AreSafeFromChaosButNotFromSteps) {
    const std::string start = "nodes 3\nraft reads lease\nelect n1\nwait 200ms\nisolate n1\n";
    EXPECT_EQ(play(start + "chaos for 1s\n    clock n1 drift -50% every 1ms\n    clock n1 freezes "
                           "every 1ms just in case\n")
                  .verdict,
              Verdict::passed);
    EXPECT_EQ(play(start + "clock n1 freezes\nwait 1s\n").findings.at(0).name(), "exclusive_lease");
}

TEST(CorrectRaft, IsNotBlamedForWhatTheRunnerDoes) {
    for (const char* text :
         {"raft reads lease\nelect n1\ncut n3 <-> n1\nwait 1s\nisolate n1\nelect n2\n",
          "clients 20\nraft session-expiry 5\nwait 1s\n",
          "spares 1\nrepeat 2 times\n    add n4\n"}) {
        const RunResult result = play(std::string("nodes 3\n") + text);
        EXPECT_EQ(result.verdict, Verdict::passed) << complaint(result);
    }
}

// n1 doesn't learn that it is removed before n3 has a snapshot, and that takes seconds.
TEST(WithoutPreVote, AServerIsStoppedBeforeItsRemovalIsCommitted) {
    const RunResult result = play(
        "nodes 3\nraft pre-vote off check-quorum off keep 0 chunk 1B\nnetwork latency 20ms\n"
        "elect n1\ncrash n3\nc1 put x 1 -> ok\nwait 200ms\nsnapshot n1 n2\n"
        "remove n1\nwait 200ms\ncrash n1\nrestart n3\nelect n2\n");
    EXPECT_EQ(result.verdict, Verdict::passed) << complaint(result);
    EXPECT_LE(result.figures.elections, 3U);
}

// Only n1 and n2 know of the removal. Messages are so slow that n2 often wins an election, which
// stops n1, and is then deposed by a server that still counts n1 as a voter.
TEST(WithoutPreVote, AStoppedServerIsRestartedIfItsRemovalIsUndone) {
    const Scenario scenario = scenario_of(
        "nodes 5\nraft pre-vote off check-quorum off\nnetwork latency 1ms..200ms\n"
        "elect n1\nawait converged within 600s\npartition n1 n2 | n3 n4 n5\n"
        "remove n1\nwait 50ms\ncrash n1\n");
    int runs_with_a_return = 0;
    for (std::uint64_t seed = 1; seed <= 50; ++seed) {
        int boots = 0;
        for (const sim::Record& record : passing_trace_of(scenario, seed).records)
            if (record.kind == sim::Kind::boot && record.node == node(1)) ++boots;
        // The first two are at the start of the run and at the start of the liveness phase.
        if (boots > 2) ++runs_with_a_return;
    }
    EXPECT_GT(runs_with_a_return, 0);
}

// n3 needs the vote of n2, which raises its term and tells only n1.
TEST(WithoutPreVote, AVoterWithAnOldConfigurationOnlyDelaysTheRecovery) {
    RunOptions options;
    for (options.seed = 1; options.seed <= 50; ++options.seed) {
        const RunResult result = play(
            "nodes 2\nspares 1\nraft pre-vote off election 150ms..180ms\nelect n1\n"
            "add n3 as learner\nawait converged within 2s\nwait 1s\nisolate n2\npromote n3\n"
            "await members = n1 n2 n3 within 2s\nwipe n1\n",
            options);
        EXPECT_EQ(result.verdict, Verdict::passed) << options.seed << complaint(result);
    }
}

TEST(Leases, LastLongerIfTheirClockSlowsDownAfterTheLastRenewal) {
    const RunResult result = play(
        "nodes 3\nclients 2\nraft reads lease drift-bound 0%\nawait converged within 5s\n"
        "c1 put x 1 -> ok\nlet old = leader\nclock old drift -50%\nisolate old\n"
        "await leader among all except old within 5s\nc1 put x 2 via leader -> ok\nwait 1s\n");
    ASSERT_EQ(result.verdict, Verdict::safety);
    EXPECT_EQ(result.findings.front().name(), "exclusive_lease");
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
    EXPECT_FALSE(std::ranges::is_sorted(sizes));
}

}  // namespace
}  // namespace whitewater::scenarios::administration_test
