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

// Prints RapidCheck's own result, unless that is a pass without any statistics from RC_TAG.
inline void print_unless_plain_pass(const rc::detail::TestResult& result) {
    rc::detail::SuccessResult success{};
    if (result.match(success) && success.distribution.empty()) return;
    printResultMessage(result, std::cerr);
    std::cerr << '\n';
}

// Lets RapidCheck call `attempt` with random seeds, after the kept failures have passed. Then
// `failure_message` returns the failure that the attempts have found, or an empty string.
inline bool holds_for_seeds(const std::string& name, const Property& property,
                            const std::function<void(std::uint32_t)>& attempt,
                            const std::function<std::string()>& failure_message = {}) {
    std::cout << take_known_failures();  // those of other tests
    if (const auto replayed = replayed_failure(name, property)) {
        std::cout << *replayed;
        return replayed->empty();
    }
    if (const std::string kept = kept_failures(); !kept.empty()) {
        std::cout << kept;
        return false;
    }
    const auto attempt_with_random_seed = [&] {
        // The shrinker simplifies the scenario itself. A smaller seed would not be simpler.
        attempt(*rc::gen::noShrink(
            rc::gen::resize(rc::kNominalSize, rc::gen::arbitrary<std::uint32_t>())));
    };
    // Unlike rc::check(), this prints no result. RapidCheck's own macros for GoogleTest use it,
    // too.
    const rc::detail::TestResult result =
        rc::detail::checkTestable(attempt_with_random_seed, rc::detail::TestMetadata{name, name});
    const std::string lack = vacuity();
    std::cout << take_known_failures() << lack;
    const std::string message = failure_message ? failure_message() : "";
    if (message.empty()) print_unless_plain_pass(result);
    std::cout << message << std::flush;
    return result.is<rc::detail::SuccessResult>() && lack.empty();
}

}  // namespace detail

// Returns whether each scenario passes and has the property, and all together aren't vacuous.
// Prints the shortest counterexample. `name` is for its files.
inline bool holds_for_random_scenarios(const Property& property = {},
                                       const std::string& name = "random_scenario") {
    std::string failure;
    const auto attempt = [&](std::uint32_t seed) {
        // RapidCheck repeats a failed case, which would shrink it a second time.
        if (!failure.empty()) RC_FAIL(failure);
        scenarios::Scenario scenario = scenarios::random_scenario(seed, swarm());
        scenario.source.file = name;
        if (!obstacle(scenario).empty()) RC_DISCARD("not applicable to this Raft");
        failure = first_real_failure(scenario, seed, seed, name, property);
        if (!failure.empty()) RC_FAIL(failure);
    };
    return detail::holds_for_seeds(name, property, attempt, [&] { return failure; });
}

// Does the same for the scenarios that `texts` generates, each with a random seed. RapidCheck
// shrinks a text that fails. If it is a check that fails, Whitewater then shrinks it further.
inline bool holds_for_generated_scenarios(const rc::Gen<std::string>& texts,
                                          const Property& property = {},
                                          const std::string& name = "generated_scenario") {
    std::string first_id;
    std::pair<std::string, std::uint32_t> smallest;
    detail::ShrinkProgress progress;
    const auto attempt = [&](std::uint32_t seed) {
        const std::string text = *texts;
        const std::optional<std::string> id = id_of_failure(text, seed, property);
        if (!id) RC_DISCARD("not applicable to this Raft");
        if (!first_id.empty()) {
            progress.count_run();
        } else if (!id->empty()) {
            first_id = *id;
            detail::announce_failure(name, seed, first_id);
        }
        // A text loses a write. Without its line `crash n1`, it fails at `restart n1` instead, but
        // that must not take the place of the bug.
        if (id->empty() || *id != first_id) return;
        smallest = {text, seed};
        RC_FAIL(*id);
    };
    return detail::holds_for_seeds(name, property, attempt, [&] {
        if (first_id.empty()) return std::string();
        return describe_generated(smallest.first, smallest.second, name, property);
    });
}

}  // namespace whitewater::testing
