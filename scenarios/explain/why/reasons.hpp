// Answers in a few lines why an event of a trace has happened.
//
// A trace gives each event one cause. But the most interesting events happen because something
// else did not: a follower stands for election because no heartbeat came. Its chain of causes leads
// through its timer to the last heartbeat that did come, and never meets the partition. So for
// these events, the answer looks at the messages that should have arrived:
//
//     an election         those of the last leader, since the candidate has last heard from it
//     a truncation        those that should have brought the entry to the leader who replaces it
//     a client's timeout  those of the client, and those that the leader needed for its answer
//
// The sentences state only what the trace shows. A fault that they name has hit those messages or
// their servers, but another one may have been enough without it.
#pragma once

#include <string>
#include <vector>

#include "sim/trace/trace.hpp"

namespace whitewater::explain {

struct Reason {
    sim::Seq event = 0;
    std::string sentence;  // may contain any bytes of the trace
};

inline constexpr std::size_t most_reasons = 10;

struct Reasons {
    std::vector<Reason> lines;  // in the order of time; the last one is the event itself
    std::size_t omitted_faults = 0;
};

// REQUIRES: the trace has this event.
Reasons reasons_for(const sim::Trace& trace, sim::Seq event);

}  // namespace whitewater::explain
