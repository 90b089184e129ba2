// The evidence that an operation gives about the value: what it found, and what it may have left.
#pragma once

#include "kv/linearizability/history/history.hpp"

namespace whitewater::linearizability {

// Returns true if the operation certainly wrote a value, be it the same as before.
bool took_effect(const Operation& operation);
bool may_have_taken_effect(const Operation& operation);

// Returns true if the operation shows which value it found. A successful cas does, too.
bool shows_value(const Operation& operation);
// Returns the value that the operation found.
//
// REQUIRES: shows_value(operation).
Value value_shown(const Operation& operation);
// Returns the value that the key held right after the operation.
//
// REQUIRES: shows_value(operation).
Value value_left_by(const Operation& operation);

// Returns true if the operation is a cas that expects `value`. Even if such a cas leaves `value`,
// the key held it before.
bool expects(const Operation& operation, const Value& value);

// Returns true if the key could hold `value` right after this write.
bool could_leave(const Operation& operation, const Value& value);

// Returns the last write that failed, although it was called in time and `reader` shows what it
// would have written. Returns nullptr if there is none.
//
// REQUIRES: shows_value(reader).
const Operation* failed_write_shown_by(const History& history, const Operation& reader);

}  // namespace whitewater::linearizability
