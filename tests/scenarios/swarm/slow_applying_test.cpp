// Tests the slow state machines that the swarm draws.
#include <gtest/gtest.h>

#include "scenarios/shrink/local_executor.hpp"
#include "scenarios/swarm/random_scenario.hpp"

namespace whitewater::scenarios::slow_applying_test {
namespace {

bool slows_applying(const Scenario& scenario) {
    return print(scenario).find("apply ") != std::string::npos;
}

// Without games, no seed gets a single fault in the place of a long scenario.
TEST(SwarmWithLateApplying, ChangesOnlyTheChaosThatGetsTheFault) {
    Swarm prompt;
    prompt.fixed.insert(Setting::lenient);
    Swarm late = prompt;
    late.applies_late = true;
    for (std::uint64_t seed = 1; seed <= 400; ++seed) {
        const Scenario scenario = random_scenario(seed, late);
        ASSERT_EQ(scenario != random_scenario(seed, prompt), slows_applying(scenario)) << seed;
    }
}

TEST(SwarmWithLateApplying, HasGamesInWhichOldMembersCampaign) {
    Swarm late;
    late.applies_late = true;
    int slowed = 0;
    for (std::uint64_t seed = 1; seed <= 2'000; ++seed) {
        const Draws draws(Key(seed).with("swarm"));
        const bool is_game = !draws["is chain"].one_in(3) && !draws["only chaos"].one_in(2);
        if (!is_game || !draws["old members"].one_in(12)) continue;
        EXPECT_FALSE(slows_applying(random_scenario(seed))) << seed;
        if (slows_applying(random_scenario(seed, late))) ++slowed;
    }
    EXPECT_GT(slowed, 5);
}

TEST(SwarmWithLateApplying, DoesNoHarmToOurRaft) {
    Swarm swarm;
    swarm.applies_late = true;
    int slowed = 0;
    for (std::uint64_t seed = 1; seed <= 600; ++seed) {
        const Scenario scenario = random_scenario(seed, swarm);
        if (!slows_applying(scenario)) continue;
        const RunResult result = run_here(scenario, {});
        EXPECT_TRUE(result.verdict == Verdict::passed || result.verdict == Verdict::vacuous)
            << seed << ": " << result.findings.front().sentence;
        if (result.figures.fault_counts.contains(FaultKind::apply)) ++slowed;
    }
    EXPECT_GT(slowed, 80);
}

}  // namespace
}  // namespace whitewater::scenarios::slow_applying_test
