// Gives a recorded trace the verdict of its run.
#pragma once

#include <string>

#include "scenarios/report/result/trace_judgement.hpp"

namespace whitewater::analysis {

// Checks the trace again, and adds the findings of its header that no checker can find. A trace
// without events is vacuous. Returns an error if the trace contradicts itself. `file` is its name.
Result<scenarios::Judgement> judge_trace(const sim::Trace& trace, const std::string& file,
                                         scenarios::ExplainMode explain);

}  // namespace whitewater::analysis
