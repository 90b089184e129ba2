// The part of `whitewater check` that checks traces and the logs of servers.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "scenarios/report/result/trace_judgement.hpp"
#include "scenarios/verdict/findings/verdict.hpp"
#include "sim/trace/trace.hpp"
#include "tools/importers/server_logs/server_logs.hpp"

namespace whitewater::tools {

enum class ResultFormat : std::uint8_t { text, json };

// Returns " (hazard, event 17)", which follows the sentence of a finding.
std::string gravity_and_event(const scenarios::Finding& finding);
// Returns an indented line "advice: ID: sentence" for each finding.
std::string advice_lines(const std::vector<scenarios::Finding>& advice);

// Checks the trace, prints the result, and returns the verdict. A trace without events is vacuous.
scenarios::Verdict check_trace(const sim::Trace& trace, const std::string& file,
                               scenarios::ExplainMode explain, ResultFormat format);

// Checks the logs of one cluster, prints the result, and returns the verdict. Logs that let no
// property be checked are vacuous.
scenarios::Verdict check_server_logs(const importers::ServerLogs& logs, raft::Gravity fail_on,
                                     ResultFormat format);

}  // namespace whitewater::tools
