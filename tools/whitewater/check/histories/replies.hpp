// Checks what the replies to writes say about the state, such as whether a delete found its key.
#pragma once

#include <vector>

#include "tools/whitewater/check/histories/history.hpp"
#include "tools/whitewater/check/histories/judge_log.hpp"

namespace whitewater::tools {

// Changes `verdict`, which is that of the operations alone, unless the replies whose meaning is
// known agree with it. Returns a doubt for each field whose meaning isn't known, unless one reading
// of it fits the whole history.
std::vector<linearizability::Omission> judge_replies(const linearizability::Log& log,
                                                     const CheckHistoryOptions& options,
                                                     LogVerdict& verdict);

}  // namespace whitewater::tools
