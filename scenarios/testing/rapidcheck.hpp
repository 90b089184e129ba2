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
// The reason for a failure is printed, and recorded as the property `whitewater` in JUnit's XML. To
// look inside the cluster, or to choose the faults, use <whitewater/test.hpp> instead.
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

// Makes a failed assertion in a property count like a problem that it returns.
class AssertingProperty {
  public:
    explicit AssertingProperty(const Property& property) : property_(property) {}

    Property property() {
        if (!property_) return {};
        return [this](const scenarios::RunResult& run) { return problem_of(run); };
    }

    // Reports a failure, and returns the result of a holds_for_* function.
    bool fail_with(const std::string& reason) const {
        const GoogleTestCalls& googletest = googletest_calls();
        if (googletest.record_reason != nullptr) googletest.record_reason(reason);
        if (!has_hidden_failure_) {
            std::cout << reason << std::flush;
            return false;
        }
        // EXPECT_EQ must fail the test even if the caller ignores our result. That result covers
        // only what the property returns, so EXPECT_TRUE adds no second failure.
        googletest.fail(reason);
        return true;
    }

  private:
    std::string problem_of(const scenarios::RunResult& run) {
        std::string problem;
        const auto judge_run = [&] {
            try {
                problem = property_(run);
            } catch (const rc::detail::CaseResult& result) {
                if (result.type != rc::detail::CaseResult::Type::Failure) throw;
                problem = assertion_text(result.description, "", 0);
            }
        };
        std::string assertion;
        if (googletest_calls().intercept != nullptr)
            assertion = googletest_calls().intercept(judge_run);
        else
            judge_run();
        if (assertion.empty()) return problem;
        has_hidden_failure_ = true;
        return assertion;
    }

    const Property& property_;
    bool has_hidden_failure_ = false;  // from GoogleTest
};

// Lets RapidCheck call `attempt` with random seeds, after the kept failures have passed. Then
// `failure_message` returns the failure that the attempts have found, or an empty string.
inline bool holds_for_seeds(const std::string& name, AssertingProperty& asserting,
                            const std::function<void(std::uint32_t)>& attempt,
                            const std::function<std::string()>& failure_message = {}) {
    std::cout << take_known_failures();  // those of other tests
    if (const auto replayed = replayed_failure(name, asserting.property()))
        return replayed->empty() || asserting.fail_with(*replayed);
    if (const std::string kept = kept_failures(); !kept.empty()) return asserting.fail_with(kept);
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
    std::cout << take_known_failures();
    const std::string message = failure_message ? failure_message() : "";
    if (message.empty()) print_unless_plain_pass(result);
    const bool holds = result.is<rc::detail::SuccessResult>() && lack.empty();
    return holds || asserting.fail_with(lack + message);
}

}  // namespace detail

// Returns whether each scenario passes and has the property, and all together aren't vacuous.
// Prints the shortest counterexample. `name` is for its files.
inline bool holds_for_random_scenarios(const Property& property = {},
                                       const std::string& name = "random_scenario") {
    detail::AssertingProperty asserting(property);
    std::string failure;
    const auto attempt = [&](std::uint32_t seed) {
        // RapidCheck repeats a failed case, which would shrink it a second time.
        if (!failure.empty()) RC_FAIL(failure);
        scenarios::Scenario scenario = scenarios::random_scenario(seed, swarm());
        scenario.source.file = name;
        if (!obstacle(scenario).empty()) RC_DISCARD("not applicable to this Raft");
        failure = first_real_failure(scenario, seed, seed, name, asserting.property());
        if (!failure.empty()) RC_FAIL(failure);
    };
    return detail::holds_for_seeds(name, asserting, attempt, [&] { return failure; });
}

// Does the same for the scenarios that `texts` generates, each with a random seed. RapidCheck
// shrinks a text that fails. If it is a check that fails, Whitewater then shrinks it further.
inline bool holds_for_generated_scenarios(const rc::Gen<std::string>& texts,
                                          const Property& property = {},
                                          const std::string& name = "generated_scenario") {
    detail::AssertingProperty asserting(property);
    std::string first_id;
    std::pair<std::string, std::uint32_t> smallest;
    detail::ShrinkProgress progress;
    const auto attempt = [&](std::uint32_t seed) {
        const std::string text = *texts;
        const std::optional<std::string> id = id_of_failure(text, seed, asserting.property());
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
    return detail::holds_for_seeds(name, asserting, attempt, [&] {
        if (first_id.empty()) return std::string();
        return describe_generated(smallest.first, smallest.second, name, asserting.property());
    });
}

}  // namespace whitewater::testing
