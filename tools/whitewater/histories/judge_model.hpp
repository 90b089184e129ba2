// Checks histories of the models that search through orders.
#pragma once

#include "tools/whitewater/histories/judge_log.hpp"

namespace whitewater::tools {

// Each function returns an error if the log has an operation that the model doesn't know.
Result<LogVerdict> judge_mutex(const linearizability::Log& log, const JudgeOptions& options);
Result<LogVerdict> judge_queue(const linearizability::Log& log, const JudgeOptions& options);
Result<LogVerdict> judge_stack(const linearizability::Log& log, const JudgeOptions& options);
Result<LogVerdict> judge_registers(const linearizability::Log& log, const JudgeOptions& options);

}  // namespace whitewater::tools
