// Converts a guest's own snapshots to the form that our disk and checkers need, and back.
#include "raft/guest/own_state/own_snapshots.hpp"

#include <fmt/format.h>

#include "raft/guest/adapter.hpp"
#include "sim/base/check.hpp"

namespace whitewater::raft::guest {

OwnSnapshots::OwnSnapshots(const StateMachine& machine, const Disk& disk)
    : machine_(machine), disk_(disk), memory_(RunMemory::find(&machine)) {
    CHECK(memory_ != nullptr, "a guest with its own state runs only in a simulated cluster");
}

void OwnSnapshots::note_applied(Index index) {
    memory_->applied_prefixes[disk_.log().id_at(index)] = {disk_.log().hash_at(index),
                                                           disk_.configured_at(index)};
}

// Turns a guest's own snapshot into one that the checkers can read: an empty state of our own state
// machine, sealed with the hash of the log up to its last entry. The guest's bytes travel in the
// metadata. Throws if no server has applied that entry, because then no such state can exist.
ww_snapshot OwnSnapshots::wrapped(const ww_snapshot& own) {
    const EntryId last{{own.term}, {own.index}};
    const auto found = memory_->applied_prefixes.find(last);
    if (found == memory_->applied_prefixes.end())
        throw ConsensusFailure{
            "impossible snapshot",
            fmt::format("a snapshot ends with entry {} of term {}, which no server has applied",
                        own.index, Term{own.term}),
            "", "wrong_state"};
    const StateMachine::State empty = machine_.state_after(std::nullopt, {});
    sealed_ = SealedState::seal({last.index, empty.bytes, empty.hash},
                                Log(last, found->second.log_hash), found->second.configured);
    metadata_.clear();
    // unwrapped() reads the two parts in this order.
    for (const ww_bytes& part : {own.state, own.metadata}) Writer(metadata_).blob(view_of(part));
    return {own.index, own.term, bytes_of(sealed_.bytes()), bytes_of(metadata_)};
}

ww_snapshot OwnSnapshots::unwrapped(ww_snapshot saved) {
    Reader parts(view_of(saved.metadata));
    saved.state = bytes_of(parts.blob());
    saved.metadata = bytes_of(parts.blob());
    return saved;
}

}  // namespace whitewater::raft::guest
