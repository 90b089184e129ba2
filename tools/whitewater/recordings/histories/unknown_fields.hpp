// Decides by their values whether the unknown fields of a history could change its verdict.
#pragma once

#include <vector>

#include "tools/whitewater/recordings/histories/history.hpp"
#include "tools/whitewater/recordings/histories/judge_log.hpp"

namespace whitewater::tools {

// Returns each field that fits a role in which it could change this verdict, except those that the
// options ignore. It may judge parts of the history again.
std::vector<linearizability::Omission> doubtful_fields(const linearizability::Log& log,
                                                       const LogVerdict& verdict,
                                                       const CheckHistoryOptions& options);

}  // namespace whitewater::tools
