// Long histories with known verdicts, for tests and benchmarks.
#pragma once

#include <cstdint>
#include <optional>

#include "kv/linearizability/history/history.hpp"
#include "sim/base/ratio.hpp"

namespace whitewater::linearizability {

enum class Form : std::uint8_t {
    busy,       // each client calls again as soon as it is answered; values are unique
    swapping,   // like busy, but every other write is a cas
    few_values  // like busy, but with only five different values
};

// Describes a long history. The same shape always gives the same history.
struct LongShape {
    Form form = Form::busy;
    std::uint64_t seed = 1;
    std::uint32_t operations = 100'000;
    std::uint32_t clients = 5;
    std::uint32_t keys = 1;
    Ratio unknown = {};  // share of unknown outcomes
};

// Returns a history of a store that gives only correct answers.
History long_history(const LongShape& shape);

// Returns a history in rounds: all clients write at once, then one of them reads.
History crowded_history(std::uint32_t operations, std::uint32_t clients);

// Returns a history with `pending` writes that never return, followed by one client that writes and
// reads in turn.
History history_after_pending_writes(std::uint32_t operations, std::uint32_t pending);

enum class Lie : std::uint8_t {
    stale_read,  // a get returns a value that was overwritten before it was called
    inversion    // a get returns an older value than an earlier get did
};

// Returns the history with one wrong answer near its end, which makes it not linearizable. Returns
// nullopt if no answer is suitable.
//
// REQUIRES: every value is written once.
std::optional<History> with_lie(const History& history, Lie lie);

}  // namespace whitewater::linearizability
