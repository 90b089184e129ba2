// Tests the games with a single fault, and the shares of the swarm that leave room for them.
#include <gtest/gtest.h>

#include <algorithm>
#include <numeric>

#include "scenarios/language/print/lines.hpp"
#include "scenarios/shrink/local_executor.hpp"
#include "scenarios/swarm/opponent.hpp"
#include "scenarios/swarm/shares.hpp"

namespace whitewater::scenarios::single_faults_test {
namespace {

// Returns 300 games against our own Raft. Without the audit, a bug must do harm to show.
std::vector<Scenario> games(const std::string& setup) {
    Scenario head = parse(setup + "nodes 3\nclients 6\nlenient on\nwait 1ms\n", "head").value();
    std::vector<Scenario> all;
    for (head.setup.seed = 1; head.setup.seed <= 300; ++head.setup.seed) {
        Script script(Draws(Key(head.setup.seed)), head.setup, {});
        play_single_fault(script);
        const std::vector<Step> steps = script.take_steps();
        Scenario& game = all.emplace_back(head);
        game.steps.append_range(steps);
        lay_out(game);
    }
    return all;
}

int failing_games(const std::string& setup) {
    int failing = 0;
    for (const Scenario& game : games(setup))
        if (run_here(game, {}).verdict != Verdict::passed) ++failing;
    return failing;
}

TEST(SingleFaults, DoNoHarmToACorrectRaft) {
    EXPECT_EQ(failing_games("learners 2\nspares 1\n"), 0);
}

TEST(SingleFaults, ReadFromALeaderThatHasOnlyItsLearners) {
    EXPECT_GE(failing_games("learners 2\nmutation learner_in_read_quorum\n"), 15);
}

TEST(SingleFaults, LoseAMessageOfEachKind) {
    const std::vector<Scenario> all = games("raft keep 0\n");
    for (const std::string kind : {"any", "append_entries", "append_entries_reply", "request_vote",
                                   "request_vote_reply", "install_snapshot", "timeout_now"}) {
        const auto loses_it = [&kind](const Scenario& game) {
            return print(game).contains("drop       " + kind + " #") &&
                   run_here(game, {}).figures.fault_counts.contains(FaultKind::drop);
        };
        EXPECT_TRUE(std::ranges::any_of(all, loses_it)) << kind;
    }
}

// Returns how many of 1,000 seeds keep the scenario.
int kept(const std::string& text, const Swarm& swarm = {}) {
    const Scenario scenario = parse(text, "test").value();
    int count = 0;
    for (std::uint64_t seed = 1; seed <= 1'000; ++seed)
        if (is_kept(scenario, Draws(Key(seed)), swarm)) ++count;
    return count;
}

TEST(Shares, KeepAllShortScenariosAndSomeOfTheLongest) {
    EXPECT_EQ(kept("nodes 3\nwait 1s\n"), 1'000);
    EXPECT_NEAR(kept("nodes 3\nwait 500s\n"), 100, 30);
}

TEST(Shares, KeepAScenarioHalfAsOftenIfItHasTwiceTheServers) {
    EXPECT_NEAR(kept("nodes 3\nwait 10s\n"), 2 * kept("nodes 6\nwait 10s\n"), 80);
}

TEST(Shares, CountTheOperationsOfALoad) {
    EXPECT_LT(kept("nodes 3\nclients 9\nload c1..c9 put 100% on 1 keys every 1ms for 2s\n"), 300);
}

TEST(Shares, DoNotCountTheServersThatTheUserHasAskedFor) {
    Swarm swarm;
    swarm.fixed = {Setting::nodes};
    EXPECT_EQ(kept("nodes 30\nwait 1s\n", swarm), 1'000);
}

TEST(Shares, LeaveTheLongestRunsAQuarterOfTheEvents) {
    std::vector<std::uint64_t> events;
    for (std::uint64_t seed = 1; seed <= 600; ++seed)
        events.push_back(run_here(random_scenario(seed), {}).figures.records);
    std::ranges::sort(events);
    EXPECT_LE(4 * std::accumulate(events.end() - 30, events.end(), std::uint64_t{0}),
              std::accumulate(events.begin(), events.end(), std::uint64_t{0}));
}

}  // namespace
}  // namespace whitewater::scenarios::single_faults_test
