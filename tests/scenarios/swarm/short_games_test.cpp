// Tests the short games and the lost last write, which the swarm draws for guests.
#include <gtest/gtest.h>

#include "scenarios/shrink/local_executor.hpp"
#include "scenarios/swarm/opponent.hpp"
#include "scenarios/swarm/random_scenario.hpp"

namespace whitewater::scenarios::short_games_test {
namespace {

Swarm swarm_for_guests() {
    Swarm swarm;
    swarm.missing = {Feature::own_raft};
    return swarm;
}

bool has(const Scenario& scenario, const char* text) {
    return print(scenario).contains(text);
}

// A third of the seeds are chains, which differ for guests, too.
TEST(ShortGames, TakeAQuarterOfTheSeedsAndOurRaftSurvivesThem) {
    int changed = 0;
    for (std::uint64_t seed = 1; seed <= 1'000; ++seed) {
        const Scenario scenario = random_scenario(seed, swarm_for_guests());
        if (scenario == random_scenario(seed)) continue;
        ++changed;
        const RunResult result = run_here(scenario, {});
        EXPECT_TRUE(result.verdict == Verdict::passed || result.verdict == Verdict::vacuous)
            << print(scenario) << result.findings.front().sentence;
    }
    EXPECT_GT(changed, 333 + 180);
    EXPECT_LT(changed, 333 + 300);
}

TEST(ShortGames, UseOnlyWhatTheGuestCanDo) {
    using enum Feature;
    for (const Feature feature :
         {snapshots, membership, learners, joint_consensus, transfers, single_voter}) {
        Swarm swarm = swarm_for_guests();
        swarm.missing.insert(feature);
        if (feature == membership) swarm.missing.insert(joint_consensus);
        for (std::uint64_t seed = 1; seed <= 200; ++seed) {
            const Scenario scenario = random_scenario(seed, swarm);
            ASSERT_FALSE(features_of(scenario).contains(feature)) << print(scenario);
        }
    }
}

TEST(ShortGames, KeepAFixedNumberOfServersAndClients) {
    Swarm swarm = swarm_for_guests();
    swarm.fixed = {Setting::nodes, Setting::clients};
    for (std::uint32_t seed = 1; seed <= 600; ++seed) {
        swarm.base.setup.nodes = seed % 10 == 0 ? max_nodes : 1 + seed % 3;
        swarm.base.setup.clients = seed % 2;
        const scenarios::Setup setup = random_scenario(seed, swarm).setup;
        EXPECT_EQ(setup.nodes, swarm.base.setup.nodes);
        EXPECT_EQ(setup.clients, swarm.base.setup.clients);
    }
}

TEST(ShortGames, LetOldRepliesReachADeposedLeaderWithANewRead) {
    Swarm swarm = swarm_for_guests();
    swarm.fixed = {Setting::raft_audit};
    swarm.base.setup.mutation = "readindex_ctx_reuse";
    int stale_reads = 0;
    for (std::uint64_t seed = 1; seed <= 1'000; ++seed) {
        const Scenario scenario = random_scenario(seed, swarm);
        if (!has(scenario, "wait       2us")) continue;  // only that game has this step
        if (run_here(scenario, {}).verdict != Verdict::passed) ++stale_reads;
    }
    EXPECT_GE(stale_reads, 3);
}

TEST(PurgedLog, ShowsALeaderThatSendsNoSnapshotWithoutAWrite) {
    Swarm swarm = swarm_for_guests();
    swarm.base.setup.mutation = "empty_log_sends_nothing";
    int found = 0;
    for (std::uint64_t seed = 1; seed <= 1'000; ++seed) {
        const Scenario scenario = random_scenario(seed, swarm);
        if (scenario.setup.liveness != LivenessScope::idle || scenario.setup.spares != 1) continue;
        for (const Finding& finding : run_here(scenario, {}).findings)
            if (finding.id == "recovery.idle_stall") ++found;
    }
    EXPECT_GE(found, 5);
}

TEST(LostLastWrite, IsInTheLogOfTheLeaderButNotCommitted) {
    Scenario head;
    for (head.setup.seed = 1; head.setup.seed <= 20; ++head.setup.seed) {
        Script script(Draws(Key(head.setup.seed)), head.setup, {});
        lose_last_write(script);
        const std::string checks = "expect log of leader holds last\nnever committed last for 5ms";
        const Scenario scenario = parse(print(game_of(script)) + checks, "test").value();
        EXPECT_EQ(run_here(scenario, {}).verdict, Verdict::passed) << print(scenario);
    }
}

TEST(LostLastWrite, ShowsALeaderThatSendsNothingAgain) {
    Swarm swarm;
    swarm.fixed = {Setting::raft_audit, Setting::liveness};
    swarm.base.setup.liveness = LivenessScope::each_voter;
    swarm.base.setup.mutation = "lost_append_not_resent";
    int found = 0;
    for (std::uint64_t seed = 1; seed <= 400; ++seed) {
        const Scenario scenario = random_scenario(seed, swarm);
        if (!has(scenario, "put x last")) continue;
        for (const Finding& finding : run_here(scenario, {}).findings)
            if (finding.id == "recovery.uncommitted_write") ++found;
    }
    EXPECT_GE(found, 5);
}

}  // namespace
}  // namespace whitewater::scenarios::short_games_test
