// Describes in words what is wrong with a history.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "kv/linearizability/explain/reduction.hpp"
#include "kv/linearizability/history/history.hpp"
#include "kv/linearizability/history/verdict.hpp"

namespace whitewater::linearizability {

// Describes the culprit, what contradicts it, and when: sets the violation's sentence, headline,
// origins, and `is_stale_read`. Claims only what was checked, and says so if the core may not be
// minimal.
//
// Returns the operation that contradicts the culprit, if the sentence is about these two. The rest
// of the core then only shows that nothing else can have brought the culprit's value back.
std::optional<std::uint32_t> put_into_words(const History& history, const KeyOperations& all,
                                            const Reduced& reduced, Violation& violation);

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

// Both functions return an empty string if they find nothing wrong. They claim only what is
// certain.
//
// REQUIRES: the culprit shows the value that it saw.

// Finds an append that would have to be in the culprit's text twice.
std::string repeated_append_sentence(const History& history, const Reduced& reduced,
                                     NamedWrites* origins = nullptr);

// Finds an append that would have to follow two different texts, or one that follows a text that
// had been overwritten.
std::string append_sentence(const History& history, const Reduced& reduced,
                            NamedWrites* origins = nullptr);

// If values repeat, a read may be wrong only because all writes of its value are used up. Going
// back from the culprit, the value was there, before that it wasn't, and earlier it was there
// again. Each time it came back, an operation wrote it in between, and no operation did so twice.
//
// Returns an empty string if there were enough writes. Claims only what is certain.
//
// REQUIRES: the culprit shows the value that it saw.
std::string came_back_too_often(const History& history, const Reduced& reduced,
                                NamedWrites* origins = nullptr);

// Explains the violation within the limits of `budget`.
Violation explain(const History& history, const BadKey& bad, const SearchBudget& budget);

}  // namespace whitewater::linearizability
