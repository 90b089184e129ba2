// A file whose beginning can be freed, because it is stored in segments: log.000000, log.000001.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "tools/server/disk/descriptor.hpp"

namespace whitewater::server {

// Missing bytes read as zeros. All functions throw std::system_error if the disk fails.
class SegmentedFile {
  public:
    using Segment = std::shared_ptr<const Descriptor>;

    // Opens the segments, and makes them durable: a killed process may have left unsynced bytes,
    // and recovery takes everything that it reads as durable.
    SegmentedFile(const Descriptor& folder, std::string name, std::uint64_t segment_size);

    std::uint64_t size() const;
    Bytes read_from(std::uint64_t begin) const;
    void write(std::uint64_t offset, ByteView bytes);
    // Blocks until the new size is durable.
    void truncate(std::uint64_t size);
    // Deletes the segments that end before this offset. They take space until they are closed.
    // Returns the parts of segments that are no longer needed.
    struct Unneeded {
        Segment segment;
        std::uint64_t size = 0;  // from its beginning
    };
    std::vector<Unneeded> remove_before(std::uint64_t offset);

    // The syncs that make all writes since the last call durable.
    struct Unsynced {
        std::vector<Segment> segments;
        bool needs_folder = false;  // a segment is new
    };
    Unsynced take_unsynced();

  private:
    std::filesystem::path path_of(std::uint64_t number) const;

    const Descriptor& folder_;
    std::string name_;
    std::uint64_t segment_size_;
    std::map<std::uint64_t, Segment> segments_;  // by number
    Unsynced unsynced_;
};

}  // namespace whitewater::server
