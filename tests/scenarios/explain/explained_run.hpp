// Runs of scenarios with their explanations.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "scenarios/explain/explanation.hpp"
#include "scenarios/run/run.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::scenarios {

struct ExplainedRun {
    std::string name;  // "count_stale_votes"
    sim::Trace trace;
    explain::Explanation explanation;
    std::vector<explain::Step> steps;

    // Returns the explanation, one step per line.
    std::string text() const {
        std::string all;
        for (const explain::Sentence& each : explanation.sentences) all += each.text + "\n";
        return all;
    }
};

// Runs a scenario with this seed.
ExplainedRun explained(const Scenario& scenario, std::uint64_t seed);

// Runs the scenario of a planted bug with this seed.
ExplainedRun explained(const std::string& bug, std::uint64_t seed);

// Returns the run of a planted bug's scenario with the first seed that shows the bug. Runs it only
// at the first call.
const ExplainedRun& run_of(const std::string& bug);

// Returns run_of() each planted bug, sorted by name.
std::vector<std::reference_wrapper<const ExplainedRun>> all_runs();

// Returns the statements of the run's steps whose text has a match of the regular expression.
std::vector<explain::Statement> statements_like(const ExplainedRun& run,
                                                const std::string& pattern);

}  // namespace whitewater::scenarios
