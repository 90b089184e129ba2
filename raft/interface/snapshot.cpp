// Encodes snapshots, reads them, and collects their chunks.
#include "raft/interface/snapshot.hpp"

#include <utility>

#include "sim/base/bytes.hpp"
#include "sim/base/hash.hpp"

namespace whitewater::raft {

Snapshot::Snapshot(EntryId last, std::uint64_t log_hash, ByteView state, ByteView metadata)
    : id_(hash_bytes(state, combine(combine(hash_bytes(metadata, log_hash), last.term.value),
                                    last.index.value))),
      last_(last),
      log_hash_(log_hash),
      metadata_size_(metadata.size()) {
    Bytes bytes;
    FixedWriter to = appending(header_size + metadata.size() + state.size(), bytes);
    for (const std::uint64_t word : {id_, last.term.value, last.index.value, log_hash})
        to.u64(word);
    for (const ByteView part : {state, metadata}) to.u32(static_cast<std::uint32_t>(part.size()));
    to.raw(metadata);
    to.raw(state);
    bytes_ = std::make_shared<const Bytes>(std::move(bytes));
}

std::optional<Snapshot> Snapshot::read(ByteView bytes) {
    Reader from(bytes);
    const std::uint64_t id = from.u64();
    const EntryId last{{from.u64()}, {from.u64()}};
    const std::uint64_t log_hash = from.u64();
    const std::uint32_t state_size = from.u32();
    const ByteView metadata = from.blob();
    Snapshot snapshot(last, log_hash, from.raw(state_size), metadata);
    if (snapshot.id() != id || last.index.value >= number_limit) return std::nullopt;
    return snapshot;
}

bool PartialSnapshot::add(const Chunk& chunk) {
    if (chunk.bytes.empty() || chunk.offset != size_of(chunk.snapshot)) return false;
    snapshot = chunk.snapshot;
    bytes.resize(static_cast<std::size_t>(chunk.offset));
    bytes.append_range(chunk.bytes);
    return true;
}

}  // namespace whitewater::raft
