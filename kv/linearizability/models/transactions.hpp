// Recognizes transactions on registers, and says what is wrong with malformed ones.
#pragma once

#include <optional>
#include <string>

#include "kv/linearizability/recorded/log.hpp"

namespace whitewater::linearizability {

// Returns true for a write, such as [w x 2], and false for others, such as [r x nil].
//
// REQUIRES: `part` is a list of three.
bool is_write(const Datum& part);
// Does the same for an append, such as [append x 2].
bool is_append(const Datum& part);

// Returns the text of a register's value. nil counts as an empty list.
std::string list_text(const Datum& value);
// Returns the text of the list with another item.
std::string appended(const std::string& list, const Datum& item);

// Returns true if all parts of a transaction are about the same register.
//
// REQUIRES: it is well-formed.
bool concerns_one_register(const Logged& logged);

// Returns the same log with plain operations if every transaction has only one part: [[r x nil]] is
// a get of x. These are much faster to check. A list that is appended to becomes a text with a
// space after each item. Returns nullopt if there are other operations, or larger transactions.
std::optional<Log> as_plain_operations(const Log& log);

// Returns nullopt if the operation is a well-formed transaction, or else an error. A transaction
// must ask for a list of parts, each [r register nil], [w register value], or [append register
// value]. If it ended `ok`, its end must repeat them all, with the values that were read in place
// of the nils.
std::optional<Diagnostic> malformed_transaction(const Log& log, const Logged& logged);

}  // namespace whitewater::linearizability
