// The part of `whitewater check` that checks the logs of servers.
#pragma once

#include "scenarios/runner/verdict.hpp"
#include "tools/whitewater/traces/check.hpp"
#include "tools/whitewater/traces/server_logs/server_logs.hpp"

namespace whitewater::tools {

// Checks the logs of one cluster, prints the result, and returns the verdict. Logs that let no
// property be checked are vacuous.
scenarios::Verdict check_server_logs(const ServerLogs& logs, ResultFormat format);

}  // namespace whitewater::tools
