// Measures how far a repeated run has drifted from the recorded one, after the code has changed.
//
// The simulator decides when faults begin, what clients ask for, and whether each message arrives.
// It draws each decision from its meaning, such as "the second append_entries of term 3 from n1 to
// n2 at index 7", and not from its position in the run. So most decisions survive a change that
// adds or moves events. They are compared by meaning here, too.
#pragma once

#include <cstdint>
#include <string>

#include "sim/trace.hpp"

namespace whitewater::tools {

struct Drift {
    struct Count {
        std::uint64_t matched = 0;
        std::uint64_t recorded = 0;
    };
    Count faults;
    Count operations;
    Count messages;
    std::string first_missing;  // "crash n2 losing, at 1.204s"; empty if all matched
};

// Looks in `repeated` for each decision that `recorded` has up to the event `last`.
Drift drift_between(const sim::Trace& recorded, sim::Seq last, const sim::Trace& repeated);

// Returns one or two lines: "decisions: 41 of 43 matched (...)".
std::string to_text(const Drift& drift);

}  // namespace whitewater::tools
