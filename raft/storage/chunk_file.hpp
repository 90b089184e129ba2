// The file `snapshot` holds the chunks of a snapshot that is still arriving.
#pragma once

#include "raft/interface/consensus.hpp"
#include "raft/interface/snapshot.hpp"

namespace whitewater::raft {

// With this file, a transfer goes on after the receiver restarts. No promise depends on it: the
// leader sends a lost chunk again. A complete snapshot goes to the file `log`.
//
// Each chunk is one record: checksum u32 of the rest, the snapshot's ID u64, offset u64, size u32,
// and the bytes. The first chunk of each snapshot overwrites the beginning of the file.
class ChunkFile {
  public:
    struct Contents {
        PartialSnapshot partial;
        std::uint64_t end = 0;
    };
    // Reads records until one is damaged or doesn't continue the snapshot.
    static Contents read(ByteView file);

    explicit ChunkFile(std::uint64_t end = 0) : end_(end) {}

    // Appends the record to `out`, and returns where to write it.
    FileWrite append(const Chunk& chunk, Bytes& out);

  private:
    std::uint64_t end_;
};

}  // namespace whitewater::raft
