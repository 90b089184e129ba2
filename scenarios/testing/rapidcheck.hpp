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
// holds_for_generated_scenarios() takes a generator of your own; see tools/docs/properties.md.
// RC_PARAMS="max_success=1000 seed=7" sets the number of runs and their seed, as for any property.
#pragma once

#include <rapidcheck.h>

#include <iostream>

#include "scenarios/search/swarm/random_scenario.hpp"
#include "scenarios/testing/scenario_test.hpp"
#ifdef GTEST_TEST
#include "scenarios/testing/test_name.hpp"
#endif

namespace whitewater::testing {

namespace detail {

// Lets RapidCheck call `attempt` with random seeds, after the kept failures have passed.
inline bool holds_for_seeds(const std::string& name, const Property& property,
                            const std::function<void(std::uint32_t)>& attempt) {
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
        attempt(*rc::gen::noShrink(
            rc::gen::resize(rc::kNominalSize, rc::gen::arbitrary<std::uint32_t>())));
    });
    const std::string lack = vacuity();
    std::cout << take_exemptions() << lack;
    return holds && lack.empty();
}

}  // namespace detail

// Returns whether each scenario passes and has the property, and all together aren't vacuous.
// Prints the shortest counterexample. `name` is for its files.
inline bool holds_for_random_scenarios(const Property& property = {},
                                       const std::string& name = "random_scenario") {
    return detail::holds_for_seeds(name, property, [&](std::uint32_t seed) {
        scenarios::Scenario scenario = scenarios::random_scenario(seed, swarm());
        scenario.source.file = name;
        if (!obstacle(scenario).empty()) RC_DISCARD("not applicable to this Raft");
        const std::string failure = first_real_failure(scenario, seed, seed, name, property);
        if (!failure.empty()) RC_FAIL(failure);
    });
}

// Does the same for the scenarios that `texts` generates, each with a random seed. RapidCheck
// shrinks a text that fails. If it is a check that fails, Whitewater then shrinks it further.
inline bool holds_for_generated_scenarios(const rc::Gen<std::string>& texts,
                                          const Property& property = {},
                                          const std::string& name = "generated_scenario") {
    std::string first_id;
    std::pair<std::string, std::uint32_t> smallest;
    const bool holds = detail::holds_for_seeds(name, property, [&](std::uint32_t seed) {
        const std::string text = *texts;
        const std::optional<std::string> id = id_of_failure(text, seed, property);
        if (!id) RC_DISCARD("not applicable to this Raft");
        if (first_id.empty()) first_id = *id;
        // A text loses a write. Without its line `crash n1`, it fails at `restart n1` instead, but
        // that must not take the place of the bug.
        if (id->empty() || *id != first_id) return;
        smallest = {text, seed};
        RC_FAIL(*id);
    });
    if (!first_id.empty())
        std::cout << describe_generated(smallest.first, smallest.second, name, property);
    return holds;
}

}  // namespace whitewater::testing
