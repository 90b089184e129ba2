// Tests the slow state machines that the swarm draws.
#include <gtest/gtest.h>

#include "scenarios/shrink/local_executor.hpp"
#include "scenarios/swarm/random_scenario.hpp"

namespace whitewater::scenarios::slow_applying_test {
namespace {

TEST(SwarmWithLateApplying, ChangesHardlyMoreThanTheSeedsThatGetTheFaultAndOurRaftSurvivesThem) {
    Swarm swarm;
    swarm.applies_late = true;
    int slowed = 0;
    int replaced = 0;
    for (std::uint64_t seed = 1; seed <= 600; ++seed) {
        const Scenario scenario = random_scenario(seed, swarm);
        const bool has_fault = print(scenario).find("apply ") != std::string::npos;
        // The fault can make a scenario too long to keep. Its seed then gets a single fault.
        if (scenario != random_scenario(seed) && !has_fault) ++replaced;
        if (!has_fault) continue;
        const RunResult result = run_here(scenario, {});
        EXPECT_TRUE(result.verdict == Verdict::passed || result.verdict == Verdict::vacuous)
            << seed << ": " << result.findings.front().sentence;
        if (result.figures.fault_counts.contains(FaultKind::apply)) ++slowed;
    }
    EXPECT_GT(slowed, 80);
    EXPECT_LT(replaced, 20);
}

}  // namespace
}  // namespace whitewater::scenarios::slow_applying_test
