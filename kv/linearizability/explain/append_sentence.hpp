// Explains what is wrong with an answer whose value was built by appending.
#pragma once

#include <string>

#include "kv/linearizability/explain/answer_text.hpp"
#include "kv/linearizability/explain/reduction.hpp"

namespace whitewater::linearizability {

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

}  // namespace whitewater::linearizability
