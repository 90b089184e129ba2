// Finds out whether the spaces that were trimmed from the cells of a CSV table decide its verdict.
#pragma once

#include <string>

#include "tools/whitewater/recordings/histories/history.hpp"
#include "tools/whitewater/recordings/histories/judge_log.hpp"

namespace whitewater::tools {

// Judges the history again with the spaces in its keys and values. Returns a note that names such a
// cell, or "" if the verdict stays the same.
//
// REQUIRES: `log` has Log::with_spaces, and `verdict` is its verdict.
std::string trimmed_spaces_note(const linearizability::Log& log, const LogVerdict& verdict,
                                const CheckHistoryOptions& options);

}  // namespace whitewater::tools
