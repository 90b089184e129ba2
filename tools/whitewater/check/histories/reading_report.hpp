// Says what was read of a history and what was ignored, as text and as JSON.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

#include "kv/linearizability/checker.hpp"
#include "kv/linearizability/recorded/log.hpp"

namespace whitewater::tools {

// Returns true if `names`, the values of --ignore, has the name of the ignored field or line.
bool is_named_in(const std::vector<std::string>& names, const linearizability::Omission& omission);

// Returns the ignored lines, operations, and fields that could make this judgement wrong, except
// those that `ignore` names.
std::vector<linearizability::Omission> doubts_about(const linearizability::Log& log,
                                                    linearizability::Judgement judgement,
                                                    const std::vector<std::string>& ignore);

// Returns "read as edn; ignored 2 fields (first: 'node' in line 1)".
std::string format_and_ignored_text(const linearizability::Log& log);
// Returns "'value' in line 4 may be what the operation read; if it isn't, add --ignore value".
std::string doubt_text(const linearizability::Log& log, const linearizability::Omission& doubt);

// Returns an object with the count of each kind of omission, and the first of each name.
nlohmann::ordered_json ignored_json(const linearizability::Log& log,
                                    const std::vector<linearizability::Omission>& doubts);

}  // namespace whitewater::tools
