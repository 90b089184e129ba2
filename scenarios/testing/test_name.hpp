// Tells Whitewater which test of GoogleTest is running, and how to report to it.
#pragma once

#include <gtest/gtest-spi.h>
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

namespace detail {

inline std::string intercepted_failure(const std::function<void()>& code) {
    ::testing::TestPartResultArray parts;
    {
        const ::testing::ScopedFakeTestPartResultReporter reporter(&parts);
        code();
    }
    for (int i = 0; i < parts.size(); ++i) {
        const ::testing::TestPartResult& part = parts.GetTestPartResult(i);
        const char* const file = part.file_name() == nullptr ? "" : part.file_name();
        if (part.failed()) return assertion_text(part.message(), file, part.line_number());
    }
    return "";
}

inline const GoogleTestCalls& uses_googletest = googletest_calls() = {
    intercepted_failure, [](const std::string& message) { ADD_FAILURE() << message; },
    [](const std::string& reason) { ::testing::Test::RecordProperty("whitewater", reason); }};

}  // namespace detail

}  // namespace whitewater::testing
