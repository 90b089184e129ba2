// Judges a run from its trace alone, for `check` and `view`.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "scenarios/explain/explanation.hpp"
#include "scenarios/run/run.hpp"
#include "sim/base/result.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::scenarios {

// Whether to explain violations, too.
enum class ExplainMode : std::uint8_t { findings_only, with_explanation };

struct Judgement {
    RunResult result;                  // of its figures, only `checked` and `omitted` are set
    explain::Explanation explanation;  // empty unless requested
    std::uint64_t observations = 0;
    std::uint64_t operations = 0;
};

// Runs the safety checkers and the linearizability checker on the trace. Returns an error if the
// trace contradicts itself. `file` is its name.
Result<Judgement> judge(const sim::Trace& trace, const std::string& file,
                        ExplainMode explain = ExplainMode::findings_only);

// Returns the findings of the judgement, after that of the trace's header if no checker can find
// it.
std::vector<scenarios::Finding> findings_to_show(const Judgement& judgement,
                                                 const sim::Trace& trace);

}  // namespace whitewater::scenarios
