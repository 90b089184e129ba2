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
// <whitewater/detail/ended_run.hpp> lists the figures of a run.
//
// The reason for a failure is printed, and recorded as the property `whitewater` in JUnit's XML. To
// look inside the cluster, or to choose the faults, use <whitewater/test.hpp> instead.
// RC_PARAMS="max_success=1000 seed=7" sets the number of runs and their seed, as for any property.
#pragma once

#include <whitewater/detail/ended_run.hpp>
#include <whitewater/detail/rapidcheck.hpp>
#ifdef GTEST_TEST
#include <whitewater/detail/googletest.hpp>
#endif

namespace whitewater::testing {

// Returns whether each scenario passes and has the property, and all together aren't vacuous.
// Prints the shortest counterexample. `name` is for its files. The project's kept failures run
// first.
inline bool holds_for_random_scenarios(const Property& property = {},
                                       const std::string& name = "random_scenario",
                                       test::Caller caller = {}) {
    using namespace test::detail;
    return holds(search_with_rapidcheck({caller, name}, random_cases(property)));
}

// Does the same for the scenarios that `texts` generates, each with a random seed. RapidCheck
// shrinks a text that fails. If it is a check that fails, Whitewater then shrinks it further.
inline bool holds_for_generated_scenarios(const rc::Gen<std::string>& texts,
                                          const Property& property = {},
                                          const std::string& name = "generated_scenario",
                                          test::Caller caller = {}) {
    using namespace test::detail;
    const std::function<std::string()> draw = [&texts] { return *texts; };
    return holds(search_with_rapidcheck({caller, name}, generated_cases(draw, property)));
}

}  // namespace whitewater::testing
