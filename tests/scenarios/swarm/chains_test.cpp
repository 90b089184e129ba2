// Tests the chains of the swarm, and the steps that only they needed.
#include <gtest/gtest.h>

#include <sstream>

#include "scenarios/language/applicability.hpp"
#include "scenarios/shrink/local_executor.hpp"
#include "scenarios/swarm/chain.hpp"
#include "tests/scenarios/run/play.hpp"
#include "tests/support/scale.hpp"

namespace whitewater::scenarios::chains_test {
namespace {

Scenario chain(std::uint64_t seed, const Swarm& swarm = {}) {
    return random_chain(Draws(Key(seed)), swarm, seed);
}

std::string text_of_many(const Swarm& swarm) {
    std::string text;
    for (std::uint64_t seed = 1; seed <= 100; ++seed) text += print(chain(seed, swarm));
    return text;
}

TEST(Chains, RaiseNoAlarmForOurRaft) {
    for (std::uint64_t seed = 1; seed <= testing::scaled(1'000); ++seed) {
        const RunResult result = run_here(chain(seed), {});
        ASSERT_EQ(complaint(result), "") << seed;
    }
}

TEST(Chains, RaceThroughTermsAndConfigurations) {
    std::uint64_t most_elections = 0;
    std::ptrdiff_t most_changes = 0;
    for (std::uint64_t seed = 1; seed <= 80; ++seed) {
        const TracedRun run(chain(seed), seed);
        most_elections = std::max(most_elections, run.result.figures.elections);
        most_changes = std::max(most_changes, run.count(kv::TraceKind::members, 0));
    }
    EXPECT_GE(most_elections, 20U);
    EXPECT_GE(most_changes, 8);
}

// A share of the messages would let an endless exchange grow exponentially.
TEST(Chains, DuplicateOnlyAFixedNumberOfMessages) {
    std::istringstream lines(text_of_many({}));
    int duplicating = 0;
    for (std::string line; std::getline(lines, line);) {
        if (!line.contains("duplicate")) continue;
        ++duplicating;
        EXPECT_TRUE(line.contains('#')) << line;
    }
    EXPECT_GT(duplicating, 0);
}

// The other steps stay, so that such a Raft still meets what it met without the stops.
TEST(Chains, StopServersAmidWorkIfTheRaftCanShutDown) {
    Swarm stoppable;
    stoppable.can_shut_down = true;
    int with_stops = 0;
    for (std::uint64_t seed = 1; seed <= 100; ++seed) {
        const Scenario plain = chain(seed);
        const Scenario stopping = chain(seed, stoppable);
        EXPECT_FALSE(print(plain).contains("\nstop "));
        std::size_t stops = 0;
        for (const Step& step : stopping.steps) stops += step.text.starts_with("stop ") ? 1U : 0U;
        constexpr std::size_t steps_per_stop = 4;  // let, wait, stop, and restart
        EXPECT_EQ(stopping.steps.size(), plain.steps.size() + stops * steps_per_stop) << seed;
        if (stops > 0) ++with_stops;
    }
    EXPECT_GE(with_stops, 25);
}

TEST(Chains, HaveOnlyWhatTheRaftSupports) {
    Swarm plain;
    for (const FeatureRow& row : feature_rows) plain.missing.insert(row.feature);
    for (std::uint64_t seed = 1; seed <= 200; ++seed) {
        const std::optional<UnmetLine> line = first_obstacle(chain(seed, plain), plain.missing);
        ASSERT_FALSE(line) << to_text(*line);
    }
    const std::string text = text_of_many(plain);
    for (const char* word : {"\nisolate", "\nhold", "\ncrash", "\nduplicate", "former leader"})
        EXPECT_TRUE(text.contains(word)) << word;
}

TEST(Chains, UseTheOperationsOfAnAdapter) {
    Swarm swarm;
    swarm.missing = {Feature::own_raft};
    swarm.operations = {"tidy"};
    EXPECT_TRUE(text_of_many(swarm).contains("tidy on"));
}

TEST(Chains, GiveARaftWithALongTimeoutSlowerLinks) {
    Swarm swarm;
    swarm.min_election = seconds(2);
    for (std::uint64_t seed = 1; seed <= 50; ++seed) {
        const scenarios::Setup setup = chain(seed, swarm).setup;
        EXPECT_GE(setup.raft.election.min, seconds(2));
        EXPECT_LE(setup.raft.election.min, trip_of_chain(setup, swarm) * 14) << seed;
    }
}

TEST(Chains, KeepWhatTheUserHasFixed) {
    Swarm swarm;
    swarm.fixed = {Setting::nodes, Setting::clients, Setting::raft_election,
                   Setting::raft_snapshot_every};
    for (std::uint32_t seed = 1; seed <= 60; ++seed) {
        swarm.base.setup.nodes = 1 + seed % 7;
        swarm.base.setup.clients = seed % 3;
        const Scenario scenario = chain(seed, swarm);
        EXPECT_EQ(scenario.setup.nodes, swarm.base.setup.nodes);
        EXPECT_EQ(scenario.setup.clients, swarm.base.setup.clients);
        EXPECT_EQ(scenario.setup.raft.election, swarm.base.setup.raft.election);
        EXPECT_FALSE(print(scenario).contains("\nsnapshot"));
        EXPECT_EQ(complaint(run_here(scenario, {})), "") << seed;
    }
}

TEST(ALateDuplicate, ArrivesThatLongAfterItsOriginal) {
    const TracedRun run(
        "nodes 3\nnetwork latency 1ms\nelect n1\n"
        "duplicate append_entries #1 from n1 to n2 by 700ms\nwait 1s\n");
    ASSERT_EQ(complaint(run.result), "");
    std::vector<Duration> ages;
    for (const sim::Record& event : run.trace.records)
        if (event.kind == sim::Kind::deliver && event.b != 0)
            ages.push_back(event.time - run.trace.records[event.msg - 1].time);
    EXPECT_EQ(ages, std::vector{milliseconds(702)});
    EXPECT_TRUE(print(run.scenario).contains("n2 by 700ms"));
}

TEST(AnAimedCrashWithATime, EndsWithARestartOrIsCalledOff) {
    const std::string start = "nodes 3\nelect n1\nawait converged within 1s\nwait 10ms\n";
    EXPECT_EQ(complaint(play(start + "crash n2 before sync #1 for 100ms\nc1 put x 1 -> ok\n"
                                     "expect n2 is down\nwait 100ms\nexpect n2 is follower\n")),
              "");
    EXPECT_EQ(complaint(play(start + "crash n2 before sync #1 for 1ms just in case\nwait 2ms\n"
                                     "c1 put x 1 -> ok\nnever n2 is down for 100ms\n")),
              "");
}

TEST(TheFormerLeader, IsTheOneBeforeTheLatestEvenIfItIsDown) {
    EXPECT_EQ(complaint(play("nodes 3\nelect n1\nelect n2\nawait converged within 1s\nelect n3\n"
                             "crash former leader\nexpect n2 is down\nrestart former leader\n")),
              "");
    EXPECT_TRUE(complaint(play("nodes 3\nelect n1\ncrash former leader\n"))
                    .starts_with("no former leader"));
}

TEST(TheFormerLeader, ReservesNoWord) {
    EXPECT_EQ(complaint(play("nodes 5\nelect n1\nlet former = n3\ncrash former leader\n"
                             "expect n1 n3 is down\n")),
              "");
}

}  // namespace
}  // namespace whitewater::scenarios::chains_test
