// The part of `whitewater check` that checks traces and the logs of servers.
#pragma once

#include <cstdint>
#include <string>

#include "scenarios/runner/verdict.hpp"
#include "sim/trace.hpp"
#include "tools/whitewater/traces/judge.hpp"
#include "tools/whitewater/traces/server_logs/server_logs.hpp"

namespace whitewater::tools {

enum class ResultFormat : std::uint8_t { text, json };

// Checks the trace, prints the result, and returns the verdict. A trace without events is vacuous.
scenarios::Verdict check_trace(const sim::Trace& trace, const std::string& file,
                               ExplainMode explain, ResultFormat format);

// Checks the logs of one cluster, prints the result, and returns the verdict. Logs that let no
// property be checked are vacuous.
scenarios::Verdict check_server_logs(const ServerLogs& logs, ResultFormat format);

}  // namespace whitewater::tools
