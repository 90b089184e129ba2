// A snapshot (§5.1): the state machine after some entry, which replaces the log up to there.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>

#include "raft/interface/types.hpp"
#include "sim/base/bytes.hpp"

namespace whitewater::raft {

// A leader keeps at most this many more entries for a follower that catches up after a snapshot.
inline constexpr std::uint64_t max_backlog = 100'000;

// A snapshot never changes, and copies share its memory. Its bytes are the same in messages and on
// disk. The ID, the last entry's term and index, and the hash of the log are little-endian u64s.
// The sizes of the state and of the metadata are u32s. The metadata and the state follow.
class Snapshot {
  public:
    // Replaces nothing, and has no bytes.
    Snapshot() = default;
    Snapshot(EntryId last, std::uint64_t log_hash, ByteView state, ByteView metadata = {});
    // Returns the snapshot at the beginning of `bytes`; nullopt if it is incomplete or damaged.
    static std::optional<Snapshot> read(ByteView bytes);

    // Returns a hash of everything else. It is the same on each server that took this snapshot.
    std::uint64_t id() const { return id_; }
    EntryId last() const { return last_; }
    std::uint64_t log_hash() const { return log_hash_; }
    ByteView bytes() const { return bytes_ ? ByteView(*bytes_) : ByteView(); }
    // REQUIRES: last().index > 0.
    ByteView state() const { return bytes().subspan(header_size + metadata_size_); }
    // Returns what consensus needs for itself, which is the configuration. REQUIRES: the same.
    ByteView metadata() const { return bytes().subspan(header_size, metadata_size_); }

  private:
    static constexpr std::size_t header_size = std::size_t{5} * 8;

    std::uint64_t id_ = 0;
    EntryId last_;
    std::uint64_t log_hash_ = 0;
    std::size_t metadata_size_ = 0;
    std::shared_ptr<const Bytes> bytes_;
};

// A part of a snapshot's bytes.
struct Chunk {
    std::uint64_t snapshot = 0;  // its ID
    std::uint64_t offset = 0;
    ByteView bytes;
};

// The chunks that a follower has received so far.
struct PartialSnapshot {
    // Returns how many bytes of this snapshot are there.
    std::uint64_t size_of(std::uint64_t id) const { return id == snapshot ? bytes.size() : 0; }
    // Adds the chunk and returns true if it is the next one, or the first of another snapshot.
    bool add(const Chunk& chunk);

    std::uint64_t snapshot = 0;
    Bytes bytes;
};

}  // namespace whitewater::raft
