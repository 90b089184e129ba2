// Says what was read of a history, what was ignored, and how to settle the doubts.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

#include "tools/analysis/histories/judge_history.hpp"

namespace whitewater::tools {

// Returns "read as edn; ignored 2 fields (first: 'node' in line 1)".
std::string format_and_ignored_text(const linearizability::Log& log);
// Returns "'value' in line 4 may be what the operation read".
std::string doubt_text(const linearizability::Log& log, const linearizability::Omission& doubt);

// Returns an object with the count of each kind of omission, and the first of each name.
nlohmann::ordered_json ignored_json(const linearizability::Log& log,
                                    const std::vector<linearizability::Omission>& doubts);

// Returns a command for each reading of each doubt, and one that ignores them all. Each adds
// options to `command`.
//
// People try the first command, so that one must not hide a violation. The readings that keep all
// evidence come first. Ignoring confirms the verdict as read, so it comes next after a violation,
// and last after a pass.
std::vector<std::string> commands_to_settle(const analysis::HistoryResult& result,
                                            const std::string& command);

}  // namespace whitewater::tools
