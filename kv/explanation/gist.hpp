// Builds the beginning of a report: one sentence about the cause, and the events that show it.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "kv/explanation/explanation.hpp"
#include "raft/safety/names.hpp"

namespace whitewater::kv {

// Returns what a correct Raft does, such as "a server votes for at most one candidate per term".
std::string_view requirement_of(raft::Check check);

// Returns the first sentence of the text, with its period.
std::string first_sentence_of(std::string_view text);

// Returns who did what in this step of an explanation, and why that is wrong. Returns an empty
// string if the step has neither a wrong decision nor a violation.
std::string summary_of_step(const Step& step, const sim::Trace& trace);

// Returns the events that show the cause and the harm, in the order of time.
std::vector<sim::Seq> evidence_for(const Explanation& explanation, const sim::Trace& trace);

}  // namespace whitewater::kv
