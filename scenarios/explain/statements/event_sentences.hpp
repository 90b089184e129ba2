// Puts single events into words.
#pragma once

#include <string>

#include "scenarios/explain/statements/facts.hpp"

namespace whitewater::explain {

// Returns what happened, with a period. Keys and values of clients appear as they are, but long
// ones are shortened.
std::string sentence_about(const CitedEvent& event);
// Returns the sentence for an event that directly follows the words of the step that caused it.
std::string sentence_after(const CitedEvent& step, const CitedEvent& event);
// These speak of several servers to which the same happened.
std::string crash_sentence(NodeSet nodes, const sim::Record& crash);
std::string restart_sentence(NodeSet nodes, const sim::Record& recovered);

}  // namespace whitewater::explain
