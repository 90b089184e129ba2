// Tells Whitewater which test of GoogleTest is running, for the command that repeats its failure.
#pragma once

#include <gtest/gtest.h>

#include <string>

#include "scenarios/testing/scenario_test.hpp"

namespace whitewater::testing {

inline std::string googletest_filter() {
    const auto* const test = ::testing::UnitTest::GetInstance()->current_test_info();
    if (test == nullptr) return {};
    return std::string("--gtest_filter=") + test->test_suite_name() + "." + test->name();
}

inline const bool uses_googletest_filter = (selector_of_test() = googletest_filter, true);

}  // namespace whitewater::testing
