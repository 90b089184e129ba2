// Random histories of a store that gives correct answers, or sometimes wrong ones.
#pragma once

#include <cstdint>
#include <vector>

#include "kv/linearizability/history/history.hpp"
#include "sim/base/ratio.hpp"

namespace whitewater::linearizability {

// Describes a random history. The same shape always gives the same history.
struct Shape {
    std::uint64_t seed = 0;
    std::uint32_t operations = 8;
    std::uint32_t clients = 3;
    std::uint32_t keys = 1;
    std::uint32_t values = 0;   // how many letters texts are made of; 0: texts are unique
    std::uint32_t lengths = 1;  // texts of few letters have 1 to this many of them
    Ratio lost = {};   // share of lost messages: the outcome is unknown, or the effect comes late
    Ratio lies = {};   // share of wrong answers
    Ratio stale = {};  // share of wrong answers that return what the key once held
    // How often each kind of operation occurs, relative to the others.
    std::uint32_t gets = 4, puts = 3, removes = 1, appends = 1, swaps = 1;
    std::uint32_t creates = 0;  // cas that expect a missing key
};

struct RandomHistory {
    History history;
    std::vector<OperationId> effects;  // what took effect, in this order
};

RandomHistory random_history(const Shape& shape);

// Returns the history with only the answers to `known`. Other operations get an unknown outcome.
// Those that certainly had no effect are omitted.
History with_answers_only_to(const History& history, const std::vector<OperationId>& known);

}  // namespace whitewater::linearizability
