// Encodes snapshots, reads them, and collects their chunks.
#include "raft/snapshot.hpp"

#include <utility>

#include "sim/base/fixed.hpp"
#include "sim/base/hash.hpp"

namespace whitewater::raft {

Snapshot::Snapshot(EntryId last, std::uint64_t log_hash, ByteView state)
    : id_(hash_bytes(state, combine(combine(log_hash, last.term.value), last.index.value))),
      last_(last),
      log_hash_(log_hash) {
    Bytes bytes;
    FixedWriter to = appending(header_size + state.size(), bytes);
    for (const std::uint64_t word : {id_, last.term.value, last.index.value, log_hash})
        to.u64(word);
    to.u64(state.size());
    to.raw(state);
    bytes_ = std::make_shared<const Bytes>(std::move(bytes));
}

std::optional<Snapshot> Snapshot::read(ByteView bytes) {
    Reader from(bytes);
    const std::uint64_t id = from.u64();
    const EntryId last{{from.u64()}, {from.u64()}};
    const std::uint64_t log_hash = from.u64();
    Snapshot snapshot(last, log_hash, from.raw(static_cast<std::size_t>(from.u64())));
    if (snapshot.id() != id || last.index.value >= number_limit) return std::nullopt;
    return snapshot;
}

bool PartialSnapshot::add(const Chunk& chunk) {
    if (chunk.bytes.empty() || chunk.offset != size_of(chunk.snapshot)) return false;
    snapshot = chunk.snapshot;
    bytes.resize(static_cast<std::size_t>(chunk.offset));
    bytes.insert(bytes.end(), chunk.bytes.begin(), chunk.bytes.end());
    return true;
}

}  // namespace whitewater::raft
