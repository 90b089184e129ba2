// Tests what the swarm draws for a guest with its own files.
#include <gtest/gtest.h>

#include "scenarios/shrink/local_executor.hpp"
#include "scenarios/swarm/random_scenario.hpp"

namespace whitewater::scenarios::own_files_test {
namespace {

Swarm swarm_with_files() {
    Swarm swarm;
    swarm.missing = {Feature::own_raft};
    swarm.has_files = true;
    return swarm;
}

std::string text_of_many(const Swarm& swarm) {
    std::string text;
    for (std::uint64_t seed = 1; seed <= 400; ++seed) text += print(random_scenario(seed, swarm));
    return text;
}

TEST(SwarmWithFiles, HasFaultsThatOtherGuestsNeverGetButNoRot) {
    Swarm swarm = swarm_with_files();
    const std::string with_files = text_of_many(swarm);
    swarm.has_files = false;
    const std::string without = text_of_many(swarm);
    const std::string large_value(250, 'x');
    for (const char* words :
         {"\nkill ", "\n    kill ", "\nstop       n", "before rename", "after rename",
          "fails read once", "fails read  ", large_value.c_str()}) {
        EXPECT_TRUE(with_files.contains(words)) << words;
        EXPECT_FALSE(without.contains(words)) << words;
    }
    EXPECT_TRUE(without.contains(" rots "));
    EXPECT_FALSE(with_files.contains(" rots "));
    EXPECT_FALSE(with_files.contains("posix"));
}

TEST(SwarmWithFiles, LeavesTimeForVotesOfSixSyncs) {
    for (std::uint64_t seed = 1; seed <= 400; ++seed) {
        const scenarios::Setup setup = random_scenario(seed, swarm_with_files()).setup;
        EXPECT_LT((setup.network.latency.max + setup.disk.sync.max * 6) * 2,
                  setup.raft.election.min)
            << seed;
    }
}

TEST(SwarmWithFiles, IsFairToOurRaft) {
    for (std::uint64_t seed = 1; seed <= 200; ++seed) {
        const Scenario scenario = random_scenario(seed, swarm_with_files());
        const RunResult result = run_here(scenario, {});
        EXPECT_TRUE(result.verdict == Verdict::passed || result.verdict == Verdict::vacuous)
            << seed << ": " << result.findings.front().sentence;
    }
}

TEST(SwarmWithFiles, KeepsWhatIsFixedAndUsesNothingThatIsMissing) {
    Swarm swarm = swarm_with_files();
    swarm.fixed = {Setting::nodes, Setting::clients, Setting::disk_sync};
    swarm.missing.insert(Feature::snapshots);
    swarm.base.setup.disk.sync = milliseconds(40);
    for (std::uint32_t seed = 1; seed <= 300; ++seed) {
        swarm.base.setup.nodes = 1 + seed % 4;
        swarm.base.setup.clients = seed % 3;
        const Scenario scenario = random_scenario(seed, swarm);
        EXPECT_EQ(scenario.setup.nodes, swarm.base.setup.nodes);
        EXPECT_EQ(scenario.setup.clients, swarm.base.setup.clients);
        EXPECT_EQ(scenario.setup.disk.sync, swarm.base.setup.disk.sync);
        EXPECT_FALSE(features_of(scenario).contains(Feature::snapshots)) << seed;
    }
}

}  // namespace
}  // namespace whitewater::scenarios::own_files_test
