// Shrunk scenarios are short, fail in the same way as the original, and are always the same.
#include "scenarios/shrink/shrinker.hpp"

#include <gtest/gtest.h>

#include "scenarios/run/setup/guest_raft.hpp"
#include "scenarios/shrink/convincing.hpp"
#include "scenarios/shrink/draft.hpp"
#include "scenarios/shrink/local_executor.hpp"
#include "scenarios/shrink/shrunk_text.hpp"
#include "scenarios/swarm/chain.hpp"
#include "tests/scenarios/adapters/declared.hpp"
#include "tests/support/project_file.hpp"

namespace whitewater::scenarios::shrinker_test {
namespace {

Scenario scenario_in(const std::string& text) {
    Result<Scenario> scenario = parse(text, "failing.scenario");
    EXPECT_TRUE(scenario) << to_text(scenario.errors().front());
    return std::move(scenario.value());
}

RunResult run_alone(const Scenario& scenario) {
    RunOptions options;
    options.seed = scenario.setup.seed;
    return run(scenario, options);
}

// Returns the scenario of a planted bug with the first seed that shows it.
Scenario failing(const std::string& bug) {
    Scenario scenario =
        scenario_in(testing::read_project_file("scenarios/library/bugs/" + bug + ".scenario"));
    while (judge_must(scenario, run_alone(scenario)) != MustResult::expected) ++scenario.setup.seed;
    return scenario;
}

TEST(Shrinker, KeepsWhatACorrectRaftNeedsToPassTheFailedStep) {
    const Scenario original = scenario_in(
        "nodes 3\nmutation lost_append_not_resent\nliveness off\nelect n1\nwait 100ms\n"
        "crash n3\nc1 put x 1 -> ok\nrestart n3\nawait store of n3 holds x = 1 within 2s\n");
    LocalExecutor executor;
    const std::optional<Shrunk> shrunk = Shrinker(executor).shrink(original);
    ASSERT_TRUE(shrunk);
    EXPECT_EQ(shrunk->finding.name(), "await");
    Scenario correct = shrunk->scenario;
    ASSERT_TRUE(drop_mutation(correct));
    EXPECT_EQ(run_alone(correct).verdict, Verdict::passed) << to_text(*shrunk);
}

TEST(Shrinker, StartsAgainIfManyServersFailByLuck) {
    const Scenario lucky = scenario_in(R"(spares 1
clients 2
seed 149
liveness off
mutation vote_len_only
crash n1
wait 100ms
drop append_entries from n4 to n2 n3 n5
wait 200ms
partition n4 | n2 n3 n5
wait 100ms
drop append_entries from n2 to n4
partition n2 | n4 for 100ms
drop append_entries from n2 n6 c1 c2 to n1 n2 n4 n5 c1 c2 63.8%
wait 1s
)");
    LocalExecutor executor;
    const std::optional<Shrunk> shrunk = Shrinker(executor).shrink(lucky);
    ASSERT_TRUE(shrunk);
    const std::string text = to_text(*shrunk);
    EXPECT_EQ(run_alone(scenario_in(text)).findings.front().id, "leader_completeness.at_election");
    EXPECT_LE(shrunk->scenario.setup.machines(), 3U) << text;
    EXPECT_FALSE(text.contains('%')) << text;
}

class ShrinksABug : public ::testing::TestWithParam<const char*> {};

TEST_P(ShrinksABug, ToAtMostTenSteps) {
    const Scenario original = failing(GetParam());
    const std::string signature = run_alone(original).findings.front().aliases.signature;
    LocalExecutor executor;
    const std::optional<Shrunk> shrunk = Shrinker(executor).shrink(original);
    ASSERT_TRUE(shrunk);
    const std::string text = to_text(*shrunk);
    EXPECT_LE(shrunk->scenario.steps.size(), 10U) << text;
    const RunResult result = run_alone(scenario_in(text));
    ASSERT_FALSE(result.findings.empty()) << text;
    EXPECT_EQ(result.findings.front().aliases.signature, signature) << text;
    EXPECT_EQ(gravest_of_failure(result).sentence, shrunk->finding.sentence) << text;
}

INSTANTIATE_TEST_SUITE_P(Shrinker, ShrinksABug,
                         ::testing::Values("apply_before_commit", "no_dedup", "vote_before_persist",
                                           "count_stale_votes", "session_outside_state"),
                         [](const auto& bug) { return std::string(bug.param); });

TEST(Shrinker, StopsSoonIfTheFailureNeedsNoSpecialSeed) {
    LocalExecutor executor;
    const std::optional<Shrunk> shrunk = Shrinker(executor).shrink(
        scenario_in("nodes 3\nliveness off\nmutation ack_before_fsync\nelect n1\n"
                    "c1 put x 1 -> ok\nisolate n3 for 1s\nc1 put x 2 -> ok\nwait 2s\n"));
    ASSERT_TRUE(shrunk);
    EXPECT_LE(shrunk->scenario.steps.size(), 2U) << to_text(*shrunk);
    EXPECT_LE(shrunk->runs, 100U);
}

TEST(Shrinker, BeginsAgainIfTheEarliestFailureStaysLong) {
    LocalExecutor executor;
    const std::optional<Shrunk> shrunk = Shrinker(executor).shrink(
        scenario_in(testing::read_project_file("tests/scenarios/shrink/lucky_failure.scenario")));
    ASSERT_TRUE(shrunk);
    EXPECT_LE(shrunk->scenario.steps.size(), 10U) << to_text(*shrunk);
}

// To commit an old entry that all servers have is only advice, but has the same ID.
TEST(Shrinker, NeverMakesFigure8Harmless) {
    const Scenario original = scenario_in(
        "nodes 3\nseed 3\nraft batch 1\nliveness off\nmutation fig8_commit_old_term\n"
        "await leader within 5s\ncut n2 <-> n1\ncrash n1\nwait 1s\ncrash leader for 1ms\nwait "
        "1s\n");
    ASSERT_EQ(run_alone(original).findings.at(0).gravity, raft::Gravity::hazard);
    // Each run with fewer steps is milder.
    struct Milder : LocalExecutor {
        void run(const std::vector<Scenario>& scenarios, const Bounds& bounds,
                 const std::function<bool(const RunResult&)>& next) override {
            std::size_t i = 0;
            LocalExecutor::run(scenarios, bounds, [&](RunResult result) {
                if (scenarios[i++].steps.size() < 6)
                    for (Finding& each : result.findings) each.gravity = raft::Gravity::advice;
                return next(result);
            });
        }
    } executor;
    EXPECT_EQ(Shrinker(executor).shrink(original).value().finding.gravity, raft::Gravity::hazard);
}

TEST(Shrinker, ProposesEmptyLogsAndCrashes) {
    const std::vector<Draft> drafts =
        without_preset_logs_or_wipes(draft_of(scenario_in("log n1 terms 1\nwipe n2\nwait 1s\n")));
    ASSERT_EQ(drafts.size(), 2U);
    EXPECT_TRUE(drafts[0].setup.logs.empty());
    EXPECT_EQ(print(drafts[1].steps.at(0).action), "crash n2");
}

TEST(Shrinker, KeepsWhatTheRaftNeeds) {
    const Scenario original = scenario_in("nodes 5\nwait 1s\nexpect leaders = 2\n");
    LocalExecutor ours;
    EXPECT_EQ(Shrinker(ours).shrink(original).value().scenario.setup.nodes, 1U);
    const GuestRaft guest(declaring(0, WW_NEEDS_TWO_VOTERS));
    RunOptions options;
    options.raft.guest = &guest;
    LocalExecutor other(options);
    EXPECT_EQ(Shrinker(other).shrink(original).value().scenario.setup.nodes, 3U);
}

// Fails in a way that needs two of these faults, one operation, and a changed setting.
const char* const with_much_else = R"(nodes      5
clients    3
network    latency 2ms..9ms duplicate 3%
clock      offset -20ms..20ms

await      leader as first within 5s
c1         put y 17
slow       n1 -> n2 by 37ms
c2         put x old   -> ok
wait       1234ms
pause      n4 for 213ms
isolate    first
await      leader among all except first within 5s
c2         put x new
wait       777ms
c3         append z ab
expect     store of first holds x = new
)";

TEST(Shrinker, KeepsTheConditionThatFails) {
    LocalExecutor executor;
    const std::optional<Shrunk> shrunk = Shrinker(executor).shrink(scenario_in(with_much_else));
    ASSERT_TRUE(shrunk);
    EXPECT_EQ(shrunk->finding.verdict, Verdict::expectation);
    EXPECT_LE(shrunk->scenario.steps.size(), 3U) << to_text(*shrunk);
    EXPECT_EQ(shrunk->scenario.setup.clients, 1U) << to_text(*shrunk);
}

TEST(Shrinker, ResetsOneSettingAtATimeAndKeepsTheMachinesAndTheBug) {
    const Draft draft = draft_of(scenario_in(
        "nodes 3\nmutation no_dedup\nseed 9\nraft batch 1\nnetwork latency 0..9ms exponential\n"
        "log n1 terms 1\nwait 1s\n"));
    std::vector<scenarios::Setup> expected(5, draft.setup);
    expected[0].raft.batch = RaftSettings().batch;
    expected[1].network.latency = NetworkSettings().latency;
    expected[2].network.shape = LatencyShape::uniform;
    expected[3].logs.clear();
    expected[4].seed = 1;
    std::vector<scenarios::Setup> found;
    for (const Draft& simpler : with_default_settings(draft)) found.push_back(simpler.setup);
    EXPECT_EQ(found, expected);
}

TEST(Shrinker, HasNothingToShrinkIfTheRunPasses) {
    LocalExecutor executor;
    EXPECT_FALSE(Shrinker(executor).shrink(scenario_in("nodes 3\nawait leader within 5s\n")));
}

TEST(Shrinker, AlwaysFindsTheSameScenario) {
    const Scenario original = failing("no_dedup");
    LocalExecutor executor;
    const std::optional<Shrunk> first = Shrinker(executor).shrink(original);
    const std::optional<Shrunk> second = Shrinker(executor).shrink(original);
    ASSERT_TRUE(first && second);
    EXPECT_EQ(to_text(*first), to_text(*second));
}

// Wants to stop after a number of runs.
class ImpatientExecutor : public LocalExecutor {
  public:
    explicit ImpatientExecutor(std::uint64_t runs) : left_(runs) {}
    void run(const std::vector<Scenario>& scenarios, const Bounds& bounds,
             const std::function<bool(const RunResult&)>& next) override {
        LocalExecutor::run(scenarios, bounds, [&](const RunResult& result) {
            if (left_ > 0) --left_;
            return next(result) && left_ > 0;
        });
    }
    bool is_interrupted() override { return left_ == 0; }
    bool is_applicable(const Scenario&) const override {
        EXPECT_GT(left_, 0U) << "a candidate was prepared after the interrupt";
        return true;
    }

  private:
    std::uint64_t left_;
};

TEST(Shrinker, ReturnsTheShortestScenarioSoFarIfInterrupted) {
    const Scenario original = failing("count_stale_votes");
    for (const std::uint64_t runs : {1U, 50U, 300U}) {
        ImpatientExecutor executor(runs);
        const std::optional<Shrunk> shrunk = Shrinker(executor).shrink(original);
        ASSERT_TRUE(shrunk);
        EXPECT_LE(shrunk->runs, runs);
        const RunResult result = run_alone(shrunk->scenario);
        ASSERT_FALSE(result.findings.empty()) << runs;
        EXPECT_EQ(result.findings.front().aliases.signature, shrunk->finding.aliases.signature);
    }
}

// Returns the next chain after `seed` that has over 300 steps and fails late, and advances `seed`.
Scenario next_long_failed_chain(const std::string& bug, std::uint64_t& seed) {
    Swarm swarm;
    swarm.base = scenario_in("mutation " + bug + "\nwait 1s\n");
    swarm.base.steps.clear();
    while (true) {
        ++seed;
        Scenario chain = random_chain(Draws(Key(seed)), swarm, seed);
        if (chain.steps.size() <= 300) continue;
        const RunResult result = run_alone(chain);
        if (result.verdict == Verdict::safety && result.findings[0].event > 4'000) return chain;
    }
}

TEST(Shrinker, SpendsFewEventsWhileAChainIsLong) {
    // Counts the events of all candidates that are still long.
    struct Counting : LocalExecutor {
        void run(const std::vector<Scenario>& scenarios, const Bounds& bounds,
                 const std::function<bool(const RunResult&)>& next) override {
            std::size_t i = 0;
            LocalExecutor::run(scenarios, bounds, [&](const RunResult& result) {
                if (scenarios[i++].steps.size() > 60) events += result.figures.records;
                return next(result);
            });
        }
        std::uint64_t events = 0;
    } executor;
    std::uint64_t events_of_chains = 0;
    std::uint64_t seed = 0;
    for (int count = 0; count < 3; ++count) {
        const Scenario chain = next_long_failed_chain("fig8_commit_old_term", seed);
        const RunResult original = run_alone(chain);
        events_of_chains += original.figures.records;
        const Shrunk shrunk = Shrinker(executor).shrink(chain).value();
        const std::string text = to_text(shrunk);
        EXPECT_LE(shrunk.scenario.steps.size(), 15U) << text;
        EXPECT_EQ(run_alone(scenario_in(text)).findings.at(0).id, original.findings[0].id) << text;
    }
    EXPECT_LE(executor.events / events_of_chains, 30U);
}

}  // namespace
}  // namespace whitewater::scenarios::shrinker_test
