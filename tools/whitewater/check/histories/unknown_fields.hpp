// Decides by their values whether the unknown fields of a history could change its verdict.
#pragma once

#include <vector>

#include "tools/whitewater/check/histories/history.hpp"
#include "tools/whitewater/check/histories/judge_log.hpp"

namespace whitewater::tools {

// Returns the unknown fields that could change this verdict, because their values look like a time,
// a result, a flag, or a part of the key. Leaves out those that --ignore names. It may judge parts
// of the history again.
std::vector<linearizability::Omission> doubtful_fields(const linearizability::Log& log,
                                                       const LogVerdict& verdict,
                                                       const CheckHistoryOptions& options);

}  // namespace whitewater::tools
