// Writes and reads the records of chunks.
#include "raft/storage/chunk_file.hpp"

#include "sim/base/hash.hpp"

namespace whitewater::raft {

namespace {

std::uint32_t checksum_of(const Chunk& chunk) {
    return checksum(chunk.bytes, combine(chunk.snapshot, chunk.offset));
}

}  // namespace

ChunkFile::Contents ChunkFile::read(ByteView file) {
    Contents contents;
    for (Reader from(file);; contents.end = from.position()) {
        const std::uint32_t expected = from.u32();
        const Chunk chunk{from.u64(), from.u64(), from.blob()};
        if (checksum_of(chunk) != expected || !contents.partial.add(chunk)) return contents;
    }
}

FileWrite ChunkFile::append(const Chunk& chunk, Bytes& out) {
    const std::size_t begin = out.size();
    Writer to(out);
    to.u32(checksum_of(chunk));
    to.u64(chunk.snapshot);
    to.u64(chunk.offset);
    to.blob(chunk.bytes);
    const std::uint64_t offset = chunk.offset == 0 ? 0 : end_;
    end_ = offset + ByteView(out).subspan(begin).size();
    return {FileId::snapshot, offset, range_from(begin, out)};
}

}  // namespace whitewater::raft
