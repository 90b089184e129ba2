// The results of one step of the core.
#pragma once

#include <optional>
#include <vector>

#include "raft/core/message.hpp"
#include "raft/interface/consensus.hpp"
#include "raft/interface/types.hpp"

namespace whitewater::raft {

// The state that must survive a crash in addition to the log (§3.3, Figure 3.1).
struct HardState {
    Term term;
    NodeId vote;  // the candidate that got this server's vote in that term; nobody: none yet
    friend bool operator==(const HardState&, const HardState&) = default;
};
// Returns false if no server can have this state. Readers check it even if a checksum matches.
constexpr bool is_possible(const HardState& state) {
    return state.term.value < number_limit && (state.vote == nobody || is_node(state.vote));
}

// A request to make the hard state and the entries from `first` to `last` durable, all or nothing.
// The entries replace everything that the disk holds from `first` on. first = 0: no entries.
// With a snapshot, which ends before `first`, they replace the whole log.
struct Persist {
    Token token;
    HardState hard_state;
    Index first;
    Index last;
    ByteView snapshot{};
};

// A message that must not leave before `after` is durable.
struct Send {
    Send(NodeId its_to, Token its_after) : to(its_to), after(its_after) {}

    NodeId to;
    Token after;
    Promise promise;
    Message message;    // its entries point into the log and are valid until the next step
    Refusal refusal{};  // of a vote; the message itself gives no reason
};

// Reused for each step, so that its vectors keep their memory.
struct Output {
    std::vector<Observation> observations;
    std::optional<Persist> persist;
    std::optional<Chunk> chunk;  // to save, but nothing waits for that
    std::optional<Restore> restore;
    std::vector<Send> messages;
    std::optional<Proposed> proposed;
    std::vector<ReadAnswer> reads;

    void clear() {
        observations.clear();
        persist.reset();
        chunk.reset();
        restore.reset();
        messages.clear();
        proposed.reset();
        reads.clear();
    }
};

}  // namespace whitewater::raft
