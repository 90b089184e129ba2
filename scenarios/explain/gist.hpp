// Builds the beginning of a report: one sentence about the cause, and the events that show it.
#pragma once

#include <string>
#include <vector>

#include "scenarios/explain/explanation.hpp"

namespace whitewater::explain {

// Fills in the explanation's `gist`, `check`, and `rule` from the step of its cause. They stay
// empty if the step has neither a wrong decision nor a violation.
void sum_up(const Step& step, Explanation& explanation);

// Returns the step's words without those that the loss, the gist, or the scenario says already.
std::string abridged_words_of(Step step, const Explanation& explanation, const sim::Trace& trace);

// Returns the events that show the cause and the harm, in the order of time.
std::vector<sim::Seq> evidence_for(const Explanation& explanation, const sim::Trace& trace);

// Returns true if a server crashed or gave up, and no event is known to have led to that. The
// explanation's `cause` is then only its last event, which a report must not mark.
bool has_stopped_unexplained(const Explanation& explanation, const sim::Trace& trace);

// Returns the server's action that a violation of `check` at the event `seen` is about, or 0 if
// that is the event itself.
sim::Seq event_behind(raft::Check check, sim::Seq seen, const TraceIndex& index);

}  // namespace whitewater::explain
