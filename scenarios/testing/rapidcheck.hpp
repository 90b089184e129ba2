// Checks properties of random runs with RapidCheck.
//
//     TEST(MyRaft, SurvivesRandomFaults) {
//         EXPECT_TRUE(whitewater::testing::holds_for_random_scenarios());
//     }
//     TEST(MyRaft, ElectsRarely) {
//         EXPECT_TRUE(whitewater::testing::holds_for_random_scenarios([](const auto& run) {
//             return run.figures.elections < 200 ? "" : "there are too many elections";
//         }));
//     }
//
// RC_PARAMS="max_success=1000 seed=7" sets the number of runs and their seed, as for any property.
#pragma once

#include <rapidcheck.h>

#include <iostream>

#include "scenarios/swarm/random_scenario.hpp"
#include "scenarios/testing/scenario_test.hpp"
#ifdef GTEST_TEST
#include "scenarios/testing/test_name.hpp"
#endif

namespace whitewater::testing {

// Returns whether each scenario passes and has the property, and all together aren't vacuous.
// Prints the shortest counterexample. `name` is for its files.
inline bool holds_for_random_scenarios(const Property& property = {},
                                       const std::string& name = "random_scenario") {
    std::cout << take_exemptions();  // those of other tests
    if (const auto replayed = replayed_failure(name, property)) {
        std::cout << *replayed;
        return replayed->empty();
    }
    if (const std::string kept = kept_failures(); !kept.empty()) {
        std::cout << kept;
        return false;
    }
    const bool holds = rc::check(name, [&] {
        // The shrinker simplifies the scenario itself. A smaller seed would not be simpler.
        const auto seed = *rc::gen::noShrink(
            rc::gen::resize(rc::kNominalSize, rc::gen::arbitrary<std::uint32_t>()));
        scenarios::Scenario scenario = scenarios::random_scenario(seed, swarm());
        if (!obstacle(scenario).empty()) RC_DISCARD("not applicable to this Raft");
        const std::string failure = first_real_failure(scenario, seed, seed, name, property);
        if (!failure.empty()) RC_FAIL(failure);
    });
    const std::string lack = vacuity();
    std::cout << take_exemptions() << lack;
    return holds && lack.empty();
}

}  // namespace whitewater::testing
