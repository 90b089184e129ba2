// The state of a snapshot as a foreign Raft gets it.
#pragma once

#include <fmt/format.h>

#include "raft/interface/consensus.hpp"
#include "raft/core/log.hpp"
#include "raft/interface/snapshot.hpp"

namespace whitewater::raft::guest {

// The Raft carries these bytes to other servers without reading them. So they can include what the
// checkers need to know there, and a checksum.
struct SealedState {
    Snapshot contents;
    std::uint64_t state_hash = 0;
    EntryId configured;  // the last configuration entry that it covers

    static Snapshot seal(const Compact& state, const Log& log, EntryId configured) {
        Bytes facts;
        for (const std::uint64_t word :
             {state.state_hash, configured.term.value, configured.index.value})
            Writer(facts).u64(word);
        return {log.id_at(state.applied), log.hash_at(state.applied), state.state, facts};
    }

    // Throws ConsensusFailure unless these are the bytes for `index`.
    static SealedState open(ByteView bytes, Index index) {
        const std::optional<Snapshot> found = Snapshot::read(bytes);
        if (!found || found->last().index != index)
            throw ConsensusFailure{
                "impossible snapshot",
                fmt::format("a snapshot up to index {} has {}", index.value,
                            found ? fmt::format("the state at index {}", found->last().index.value)
                                  : "a state that no server had"),
                "", "wrong_state"};
        Reader facts(found->metadata());
        return {*found, facts.u64(), {{facts.u64()}, {facts.u64()}}};
    }
};

}  // namespace whitewater::raft::guest
