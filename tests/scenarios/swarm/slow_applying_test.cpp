// Tests the slow state machines that the swarm draws.
#include <gtest/gtest.h>

#include <algorithm>

#include "scenarios/shrink/local_executor.hpp"
#include "scenarios/swarm/random_scenario.hpp"
#include "sim/base/text.hpp"

namespace whitewater::scenarios::slow_applying_test {
namespace {

bool slows_applying(const Scenario& scenario) {
    const std::string text = print(scenario);
    const auto lines = lines_of(text);
    return std::ranges::any_of(lines, [](std::string_view line) {
        return line.contains("apply ") && line.contains(" slow by ");
    });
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
        if (draws["is chain"].in_percent(25) || !draws["old members"].one_in(24)) continue;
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
