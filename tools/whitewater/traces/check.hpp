// The part of `whitewater check` that checks traces.
#pragma once

#include <cstdint>
#include <string>

#include "scenarios/runner/verdict.hpp"
#include "sim/trace.hpp"
#include "tools/whitewater/traces/judge.hpp"

namespace whitewater::tools {

enum class ResultFormat : std::uint8_t { text, json };

// Checks the trace, prints the result, and returns the verdict. A trace without events is vacuous.
scenarios::Verdict check_trace(const sim::Trace& trace, const std::string& file,
                               ExplainMode explain, ResultFormat format);

}  // namespace whitewater::tools
