// Everything that a foreign Raft has saved, exactly as it saved it.
#pragma once

#include <fmt/format.h>

#include <deque>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "raft/core/log.hpp"
#include "raft/core/output.hpp"
#include "raft/guest/whitewater.h"
#include "raft/interface/consensus.hpp"
#include "raft/interface/snapshot.hpp"
#include "sim/base/bytes.hpp"

namespace whitewater::raft::guest {

// A ww_save that owns its arrays, but not the bytes that their elements point to.
struct ListedSave {
    ww_save fields{};
    std::vector<ww_entry> entries{};
    std::vector<ww_key> keys{};

    // Returns a ww_save that points into this object, and is valid until it changes.
    ww_save view() const;
};

// Appends all fields of the save except its ID and its snapshot's members to `out`.
void write_save(const ww_save& save, Bytes& out);

// Decodes a save, which then points into `record`. Returns nullopt if the record is malformed.
std::optional<ListedSave> read_save(ByteView record);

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

// A guest's saved state. It accepts even what no correct Raft saves: terms may fall, and the log
// may contradict the snapshot or begin far behind it.
class DiskContents {
  public:
    // Applies a save. Throws ConsensusFailure if its snapshot holds no state for its index.
    void apply(const ww_save& save);

    // Returns the whole contents as one save for an empty disk. It is valid until the next apply().
    ListedSave as_one_save() const;

    HardState hard_state() const { return hard_state_; }
    const Snapshot& snapshot() const { return snapshot_; }
    // Returns the state in the snapshot. REQUIRES: there is one.
    const SealedState& state() const { return state_; }

    Index first() const { return first_; }
    Index last() const { return {first_.value + entries_.size() - 1}; }
    // REQUIRES: first() <= index <= last().
    ww_entry at(Index index) const;
    // Returns true if the log has the last entry of the snapshot, or begins right after it.
    bool continues_snapshot() const;

  private:
    struct StoredEntry {
        std::uint64_t term = 0;
        std::uint32_t kind = 0;
        std::uint32_t tag = 0;
        std::size_t begin = 0;  // the offset of the entry's bytes in `data_`
        std::size_t size = 0;
    };

    void save_snapshot(const ww_save& save);
    void compact(Index up_to);
    void free_unused_data();
    void replace_entries(const ww_save& save);

    HardState hard_state_;
    std::map<std::string, std::string> keys_;
    Snapshot snapshot_;
    SealedState state_;
    Index first_{1};
    std::deque<StoredEntry> entries_;
    Bytes data_;  // the bytes of all entries, and of some that were removed
};

}  // namespace whitewater::raft::guest
