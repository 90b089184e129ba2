// Helpers that run scenarios from the text in a test, or from the library.
#pragma once

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "scenarios/runner/overrides.hpp"
#include "scenarios/runner/run.hpp"
#include "tests/support/project_file.hpp"

namespace whitewater::scenarios {

// Parses a scenario. If the text has mistakes, fails the test and returns an empty scenario.
inline Scenario scenario_of(const std::string& text) {
    Result<Scenario> parsed = parse(text, "test.scenario");
    if (!parsed) {
        for (const Diagnostic& wrong : parsed.errors()) ADD_FAILURE() << to_text(wrong);
        return {};
    }
    return std::move(parsed.value());
}

// Reads a scenario such as "reads/a_lease_allows_for_a_slow_clock", and changes it as --set does.
inline Scenario in_library(const std::string& name, const std::vector<std::string>& settings = {}) {
    Scenario scenario =
        scenario_of(testing::read_project_file("scenarios/library/" + name + ".scenario"));
    EXPECT_TRUE(override_setup(scenario, settings).empty()) << name;
    return scenario;
}

inline RunResult play(const std::string& text, RunOptions options = {}) {
    return run(scenario_of(text), options);
}

// Returns the sentence of the first finding, or "" if there is none.
inline std::string complaint(const RunResult& result) {
    return result.findings.empty() ? "" : result.findings.front().sentence;
}

}  // namespace whitewater::scenarios
