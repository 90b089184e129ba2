// Converts traces of formats 2 and 3, and journals of format 1. They have texts where format 4 has
// labels, details, and findings. This folder is the only code that reads those texts.
//
// The old formats can't change, so the words and numbers here are frozen, too.
#pragma once

#include <string_view>

#include "sim/trace/trace.hpp"

namespace whitewater::sim {

// Adds what the texts say to the events, the findings, and the schema. An event whose text has no
// known form stays as it is. REQUIRES: the trace has no details and no findings.
void upgrade(Trace& trace);

// Returns the `message` of a finding that was stored without one, in any format: "index out of
// range" for the sentence "at 1.2s: n1: index out of range". Returns "" if no server has stopped.
std::string stop_message_in(const TraceFinding& finding);

// Returns the addresses that are words of `text`.
NodeSet addresses_in(std::string_view text);

}  // namespace whitewater::sim
