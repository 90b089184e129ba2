// Describes operations and their answers in sentences.
#pragma once

#include <string>
#include <vector>

#include "kv/linearizability/history/history.hpp"

namespace whitewater::linearizability {

// Returns what happened and when: `c2's get of x returned "3" at 1.204s`.
std::string answer_text(const History& history, const Operation& operation);

// Returns "before the get was called at 1.3s". A client may call in the same microsecond in which
// `earlier` returned. Equal times would seem to deny the order, so then it says "just before".
std::string before_call_text(const History& history, const Operation& earlier,
                             const Operation& later);

// The writes that a sentence names as the origin of a value.
using NamedWrites = std::vector<OperationId>;

// Returns describe(write), and adds the write to `origins` unless that is null.
std::string origin_text(const Operation& write, NamedWrites* origins);

// Returns "get", "put", and so on.
const char* verb_of(Kind kind);

// Returns "the get", "the cas", "the put", and so on.
std::string noun_for(const Operation& operation);

}  // namespace whitewater::linearizability
