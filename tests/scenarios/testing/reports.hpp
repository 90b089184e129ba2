// Runs a scenario as a test, and returns what that reports.
#pragma once

#include <gtest/gtest.h>

#include <numeric>

#include "scenarios/testing/raft_under_test.hpp"
#include "scenarios/testing/scenario_test.hpp"

namespace whitewater::testing {

struct ScenarioReport : test::detail::Objection {
    std::string printed;
};

// Runs the seeds from 1 to `last`. A failure gets the folder failure_of_NAME.
inline ScenarioReport report_of(const std::string& text, const std::string& name,
                                std::uint64_t last = 1) {
    std::vector<std::uint64_t> seeds(last);
    std::iota(seeds.begin(), seeds.end(), 1);
    ::testing::internal::CaptureStdout();
    const auto result = test_scenario(scenarios::parse(text, name).value(), seeds, {{}, name});
    return {result, ::testing::internal::GetCapturedStdout()};
}

}  // namespace whitewater::testing
