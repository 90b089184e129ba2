// Describes what a message between servers, or a reply to a client, says.
#pragma once

#include <string>

#include "sim/trace.hpp"
#include "sim/trace/names.hpp"

namespace whitewater::tools {

// Returns the words that follow the kind of the message, such as " term 2: refused, already voted".
// Without details, as in old traces and those of other Rafts, it says only the term and the index.
std::string message_words(const sim::Record& sent, sim::Details details, const sim::Names& names);

}  // namespace whitewater::tools
