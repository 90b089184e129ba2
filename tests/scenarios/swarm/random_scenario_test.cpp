// Random scenarios find no bug in a correct Raft, and find planted bugs quickly.
#include "scenarios/swarm/random_scenario.hpp"

#include <gtest/gtest.h>

#include "scenarios/shrink/local_executor.hpp"
#include "scenarios/shrink/shrunk_text.hpp"
#include "tests/support/scale.hpp"

namespace whitewater::scenarios::random_scenario_test {
namespace {

// Returns the first scenario that fails, up to this seed.
std::optional<Scenario> first_failure(std::uint64_t last, const std::string& mutation = {}) {
    Swarm swarm;
    if (!mutation.empty()) swarm.base.setup.mutation = mutation;
    for (std::uint64_t seed = 1; seed <= last; ++seed) {
        Scenario scenario = random_scenario(seed, swarm);
        const Verdict verdict = run_here(scenario, {}).verdict;
        if (verdict != Verdict::passed && verdict != Verdict::vacuous) return scenario;
    }
    return std::nullopt;
}

TEST(Swarm, FindsNoBugInACorrectRaft) {
    const std::optional<Scenario> failing = first_failure(testing::scaled(1'000));
    EXPECT_FALSE(failing) << print(*failing) << run_here(*failing, {}).findings.front().sentence;
}

// Returns swarms that together play every kind of game.
std::vector<Swarm> all_kinds_of_swarms() {
    Swarm library;
    library.missing = {Feature::own_raft};
    library.operations = {"compact"};
    library.applies_late = library.can_force_cluster = library.can_shut_down = true;
    Swarm with_files = library;
    with_files.has_files = with_files.has_threads = with_files.has_upgrades = true;
    with_files.checked_files = {{DiskRots::Area::log, {"*.log"}},
                                {DiskRots::Area::snapshot, {"*.snap"}}};
    with_files.options = {{"pipeline", {"on", "off"}}};
    Swarm with_state = with_files;
    with_state.missing.insert(Feature::sessions);
    with_state.has_upgrades = false;
    Swarm with_steps;
    with_steps.base = parse("wait 1s\n\n# The last server.\ncrash n5\n", "base").value();
    return {Swarm(), library, with_files, with_state, with_steps};
}

std::vector<int> lines_of(const Scenario& scenario) {
    std::vector<int> lines;
    for (const SetupLine& line : scenario.source.setup) lines.push_back(line.at.line);
    for (const Step& step : scenario.steps) {
        lines.push_back(step.at.line);
        if (const auto* chaos = std::get_if<Chaos>(&step.action))
            for (const ChaosClause& clause : chaos->clauses) lines.push_back(clause.at.line);
    }
    return lines;
}

TEST(Swarm, DrawsScenariosThatTheirTextRepeats) {
    for (const Swarm& swarm : all_kinds_of_swarms())
        for (std::uint64_t seed = 1; seed <= testing::scaled(1'000); ++seed) {
            const Scenario drawn = random_scenario(seed, swarm);
            const Result<Scenario> parsed = parse(print(drawn), "text");
            ASSERT_TRUE(bool(parsed)) << to_text(parsed.errors().front()) << print(drawn);
            ASSERT_TRUE(parsed.value() == drawn) << print(drawn);
            ASSERT_EQ(lines_of(parsed.value()), lines_of(drawn)) << print(drawn);
        }
}

TEST(Swarm, GivesTheSameRunAsItsText) {
    // In the first two, a step fails that had another line in its opening.
    std::vector<std::uint64_t> seeds{861, 1'314};
    for (std::uint64_t seed = 1; seed <= testing::scaled(200); ++seed) seeds.push_back(seed);
    for (const std::uint64_t seed : seeds) {
        const Scenario drawn = random_scenario(seed);
        const RunResult result = run_here(drawn, {});
        const RunResult of_text = run_here(parse(print(drawn), "text").value(), {});
        EXPECT_EQ(result.fingerprint, of_text.fingerprint) << seed;
        EXPECT_TRUE(result.exemptions == of_text.exemptions) << seed;  // these name lines
    }
}

TEST(Swarm, DrawsOnlyWhatTheRaftCanDo) {
    Swarm swarm;
    swarm.missing = {Feature::learners, Feature::single_voter};
    swarm.min_heartbeat = milliseconds(100);
    swarm.min_election = milliseconds(300);
    int with_changes = 0;
    for (std::uint64_t seed = 1; seed <= 400; ++seed) {
        const Scenario scenario = random_scenario(seed, swarm);
        for (const Feature feature : swarm.missing)
            EXPECT_FALSE(features_of(scenario).contains(feature)) << print(scenario);
        EXPECT_GE(scenario.setup.raft.heartbeat, swarm.min_heartbeat);
        if (print(scenario).contains("by one")) ++with_changes;
    }
    EXPECT_GT(with_changes, 20);
}

TEST(Swarm, DoesNotOverloadARaftThatSendsOneMessageAtATime) {
    Swarm swarm;
    swarm.missing = {Feature::inflight};
    int with_small_batches = 0;
    for (std::uint64_t seed = 1; seed <= 300; ++seed) {
        const scenarios::Setup setup = random_scenario(seed, swarm).setup;
        if (setup.raft.batch != 1) continue;
        ++with_small_batches;
        EXPECT_GE(setup.attempt, setup.network.latency.max * 2 * setup.clients) << seed;
    }
    EXPECT_GT(with_small_batches, 10);
}

TEST(Swarm, DrawsManyKindsOfClusters) {
    std::set<std::uint32_t> sizes;
    std::uint64_t idle = 0;
    std::uint64_t without_pre_vote = 0;
    for (std::uint64_t seed = 1; seed <= 200; ++seed) {
        const Scenario scenario = random_scenario(seed);
        sizes.insert(scenario.setup.nodes);
        if (!scenario.setup.raft.pre_vote) ++without_pre_vote;
        if (scenario.steps.size() == 1) ++idle;
        EXPECT_EQ(scenario.setup.seed, seed);
        EXPECT_EQ(scenario, random_scenario(seed));
    }
    EXPECT_EQ(sizes, (std::set<std::uint32_t>{1, 2, 3, 4, 5, 6, 7}));
    EXPECT_GT(without_pre_vote, 50U);
    EXPECT_LT(idle, 50U);
}

TEST(Swarm, KeepsTheStepsAndFixedSettingsOfItsBase) {
    Swarm swarm;
    swarm.base = parse("raft batch 7\nwait 1s\ncrash n5\n", "base").value();
    swarm.fixed = {Setting::raft_batch};
    std::set<std::uint32_t> sizes;
    for (std::uint64_t seed = 1; seed <= 100; ++seed) {
        const Scenario scenario = random_scenario(seed, swarm);
        sizes.insert(scenario.setup.nodes);
        EXPECT_EQ(scenario.setup.raft.batch, 7U);
        EXPECT_TRUE(print(scenario).contains("\ncrash      n5\n")) << print(scenario);
    }
    EXPECT_EQ(sizes, (std::set<std::uint32_t>{5, 6, 7}));
}

TEST(Swarm, KeepsTheClusterAndTheTimesAroundAServerWithItsOwnTimeout) {
    Swarm swarm;
    swarm.base.setup = parse("raft own-election n4 1s..2s\nwait 1s\n", "base").value().setup;
    for (std::uint64_t seed = 1; seed <= 100; ++seed) {
        const RaftSettings raft = random_scenario(seed, swarm).setup.raft;
        EXPECT_EQ(raft.own_election, swarm.base.setup.raft.own_election) << seed;
        EXPECT_EQ(raft.election, swarm.base.setup.raft.election) << seed;
        EXPECT_NE(raft.reads, ReadMethod::lease) << seed;
    }
}

TEST(Swarm, VariesManyScenariosOfTheLibraryButNoneForAPlantedBug) {
    std::set<std::string> first_lines;
    for (std::uint64_t seed = 1; seed <= 500; ++seed)
        if (const std::string text = print(random_scenario(seed)); text[0] == '#')
            first_lines.insert(text.substr(0, text.find('\n')));
    EXPECT_GT(first_lines.size(), 20U);
    for (const std::string& line : first_lines) EXPECT_FALSE(line.contains("@bug"));
}

TEST(Swarm, SwitchesOnWhatARaftNeedsForBadLinks) {
    Swarm swarm;
    swarm.base.setup.liveness = LivenessScope::one_way;
    swarm.fixed = {Setting::liveness};
    for (std::uint64_t seed = 1; seed <= 50; ++seed) {
        const RaftSettings raft = random_scenario(seed, swarm).setup.raft;
        EXPECT_TRUE(raft.pre_vote && raft.check_quorum) << seed;
    }
}

TEST(Swarm, ReachesStatesThatTakeSeveralChosenLeaders) {
    for (const char* bug : {"old_match_index", "ack_of_earlier_life", "transfer_never_ends"})
        EXPECT_TRUE(first_failure(2'000, bug)) << bug;
}

TEST(Swarm, PlaysWithOneOrTwoVoters) {
    Swarm swarm;
    swarm.fixed = {Setting::nodes};
    for (std::uint32_t seed = 1; seed <= 2'000; ++seed) {
        swarm.base.setup.nodes = 1 + seed % 2;
        EXPECT_EQ(random_scenario(seed, swarm).setup.nodes, 1 + seed % 2);
    }
}

TEST(Swarm, ReachesDeepBugsWithoutTheAudit) {
    Swarm swarm;
    swarm.fixed = {Setting::raft_audit};
    for (const char* bug : {"async_append_aba", "follower_finishes_removal",
                            "forget_vote_on_stepdown", "expired_session_revived"}) {
        swarm.base.setup.mutation = bug;
        std::uint64_t seed = 1;
        while (seed < 600 && run_here(random_scenario(seed, swarm), {}).verdict != Verdict::safety)
            ++seed;
        EXPECT_LT(seed, 600U) << bug;
    }
}

class FindsAPlantedBug : public ::testing::TestWithParam<const char*> {};

TEST_P(FindsAPlantedBug, AndShrinksIt) {
    const std::optional<Scenario> failing = first_failure(1'000, GetParam());
    ASSERT_TRUE(failing);
    LocalExecutor executor;
    const std::optional<Shrunk> shrunk = Shrinker(executor).shrink(*failing);
    ASSERT_TRUE(shrunk);
    EXPECT_LE(shrunk->scenario.steps.size(), 10U) << to_text(*shrunk);
}

INSTANTIATE_TEST_SUITE_P(Swarm, FindsAPlantedBug,
                         ::testing::Values("ack_before_fsync", "read_local_leader",
                                           "vote_term_and_index", "forget_vote_on_restart"),
                         [](const auto& bug) { return std::string(bug.param); });

}  // namespace
}  // namespace whitewater::scenarios::random_scenario_test
