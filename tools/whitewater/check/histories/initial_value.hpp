// The value that everything holds at first: as the user gives it, and as a violation suggests it.
#pragma once

#include <string>
#include <string_view>

#include "kv/linearizability/checker.hpp"
#include "kv/linearizability/recorded/datum.hpp"
#include "tools/importers/histories/store_history.hpp"
#include "tools/whitewater/check/histories/deadline.hpp"

namespace whitewater::tools {

// Reads an initial value as the user writes it: a value of EDN or JSON, or any other text. `text`
// must outlive it.
linearizability::Datum initial_value(std::string_view text, linearizability::DataStore& store);

// Returns a short value as an argument of the shell, and otherwise "VALUE".
std::string as_argument(const std::string& value);

// Returns a sentence that suggests `--init value`. `state` says what that means: "the lock was
// held".
std::string hint_at(const std::string& value, std::string_view state);

// Returns a hint if the history is linearizable with another initial value: the one that `culprit`,
// the wrong answer, shows. Otherwise returns an empty string.
std::string hint_at_start(const linearizability::Log& log, linearizability::StoreModel model,
                          const linearizability::Operation& culprit, const Deadline& deadline);

}  // namespace whitewater::tools
