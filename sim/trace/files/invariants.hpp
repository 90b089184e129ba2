// Checks the invariants of a trace, which writers, readers, and the replay page rely on.
#pragma once

#include <optional>
#include <string>

#include "sim/trace/trace.hpp"

namespace whitewater::sim {

// Returns a sentence about the first invariant that `trace` violates, or nullopt:
// - Events are numbered 1, 2, 3, and so on. Each cause comes before its effect. Each message is
//   named by an event that isn't later. So following causes always ends.
// - Time starts at 0 or later, never goes back, and stays below 2^53 us (285 years). So a binary
//   search by time works.
// - Facts are in the order of their events, where 0 is the beginning of the run. So are texts,
//   at most one per event and none for event 0.
// - Each address is nobody, n1..n63, or c1..c63.
// - Details are in the order of their events and keys. Each has a row in the schema, a value of
//   its type, and another name than the other fields of its event. Only those of the types `nodes`
//   and `groups` repeat.
// - The schema lists its kinds and details in increasing order. Details have different names.
std::optional<std::string> violated_invariant(const Trace& trace);

// A program may cut off the end of a trace without knowing of details and findings. Writers then
// leave out those of the missing events. So in a file, each finding is within the events, too.
bool is_within(const TraceFinding& finding, Seq last);

}  // namespace whitewater::sim
