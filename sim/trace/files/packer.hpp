// Assembles a binary trace from its chunks.
#pragma once

#include <vector>

#include "sim/trace/files/binary_layout.hpp"
#include "sim/trace/files/header.hpp"

namespace whitewater::sim {

// Compresses each chunk at once, so that memory holds only the compressed file.
class TracePacker {
  public:
    // The times are 0 if the chunk has no events.
    struct Chunk {
        ChunkRange range;
        Time first_time;
        Time last_time;
        Bytes columns;
    };
    // REQUIRES: `chunk` follows the one added before.
    void add(const Chunk& chunk);

    // Returns the whole file. `head` is the content of its header.
    Bytes file(const TraceHeader& head) const;

    std::uint64_t size() const { return chunks_.size(); }

  private:
    Bytes chunks_;
    std::vector<DirectoryEntry> directory_;  // offsets are relative to the first chunk
};

}  // namespace whitewater::sim
