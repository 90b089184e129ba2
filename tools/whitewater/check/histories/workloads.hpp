// Chooses the model for a history, and names the well-known kinds of history that have none.
#pragma once

#include <string>

#include "kv/linearizability/recorded/log.hpp"
#include "sim/base/result.hpp"

namespace whitewater::tools {

// Returns the name of the model that the log names or that fits its operations. Otherwise returns
// an error that says what the history is, and which tool checks it.
Result<std::string> suggested_model(const linearizability::Log& log);

// Returns "counters are not supported; ..." for a model such as "counter", or else an empty string.
std::string unsupported_model_text(const std::string& model);

}  // namespace whitewater::tools
