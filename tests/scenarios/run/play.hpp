// Helpers that run scenarios from the text in a test, or from the library.
#pragma once

#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "scenarios/run/run.hpp"
#include "scenarios/run/setup/overrides.hpp"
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

// Runs a scenario and keeps its trace.
struct TracedRun {
    explicit TracedRun(const std::string& text, std::uint64_t seed = 1)
        : TracedRun(scenario_of(text), seed) {}
    explicit TracedRun(Scenario given, std::uint64_t seed = 1) : scenario(std::move(given)) {
        RunOptions options;
        options.seed = seed;
        options.trace = &trace;
        result = run(scenario, options);
    }

    // Returns the number of events with this kind and label.
    template <class Kind, class Label>
    std::ptrdiff_t count(Kind kind, Label label) const {
        return std::ranges::count_if(trace.records, [&](const sim::Record& event) {
            return event.kind == static_cast<sim::Kind>(kind) &&
                   event.label == static_cast<std::uint8_t>(label);
        });
    }

    Scenario scenario;
    sim::Trace trace;
    RunResult result;
};

// Returns the sentence of the first finding, or "" if there is none.
inline std::string complaint(const RunResult& result) {
    return result.findings.empty() ? "" : result.findings.front().sentence;
}

}  // namespace whitewater::scenarios
