// The disk of one machine: its files, their page cache, and the effect of a crash.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/base/bytes.hpp"
#include "sim/base/fifo.hpp"
#include "sim/base/ids.hpp"
#include "sim/base/prng.hpp"
#include "sim/base/time.hpp"
#include "sim/disk/file_image.hpp"
#include "sim/faults/fault.hpp"
#include "sim/interface/settings.hpp"
#include "sim/network/repeat_counter.hpp"

namespace whitewater::sim {

// A write goes to the page cache. The first sync that begins after the write makes it durable when
// that sync ends. From then on, the write is never lost. The disk has no clock: the world tells it
// when a sync ends.
class Disk {
  public:
    static constexpr std::uint64_t sector_size = 512;  // unless the settings name another

    // All random draws derive from the seed, the node, and the file.
    Disk(std::uint64_t seed, NodeId node, const DiskSettings& settings);

    // Creates a durable file. REQUIRES: the disk doesn't have it yet.
    void install(std::uint8_t file, ByteView bytes);

    void write(std::uint8_t file, std::uint64_t offset, ByteView bytes);

    // A sync in progress. It covers the writes made before it began.
    struct Sync {
        std::uint64_t writes = 0;  // all writes to the file before the sync began
        std::uint64_t bytes = 0;   // the unsynced bytes at that time
        Time ends;
    };
    // Starts a sync and draws its duration. The draw's key holds the seed, the node, the file, its
    // size, and the number of earlier syncs at that size. Syncs of a file end in order.
    Sync begin_sync(std::uint8_t file, Time now, Duration slower_by = {});
    // Makes the covered writes durable. Returns the number of bytes that were not durable before.
    std::uint64_t end_sync(std::uint8_t file, const Sync& sync);
    // Discards the covered writes. Linux marks their pages as clean, so no later sync writes them
    // (Rebello et al., "Can Applications Recover from fsync Failures?", ATC 2020).
    void fail_sync(std::uint8_t file, const Sync& sync);

    // Flips a random bit at one of these offsets. REQUIRES: there are some, and all are durable.
    void rot(std::uint8_t file, const std::vector<Range<std::uint64_t>>& offsets);
    // See Machine::discard().
    void discard(std::uint8_t file, std::uint64_t before) {
        at(file).durable.discard_before(before);
    }
    // See Machine::truncate().
    void truncate(std::uint8_t file, std::uint64_t size);
    // Returns the offset of the first byte of read() and durable().
    std::uint64_t begin(std::uint8_t file) const {
        return file < files_.size() ? files_[file].durable.begin() : 0;
    }
    // Removes all files.
    void wipe() { files_.clear(); }
    // Keeps a copy of the durable bytes, which wipe() leaves alone.
    void back_up();
    // Replaces all files by that copy.
    void restore();

    // The effect of a crash on a file with unsynced bytes.
    struct Loss {
        std::uint8_t file = 0;
        std::uint64_t unsynced = 0;  // bytes before the crash
        std::uint64_t survived = 0;  // how many of them are left
    };
    // Keeps some of the unsynced bytes and makes them durable. `style` decides which
    // (crash.hpp). The bytes of a sync in progress count as unsynced.
    std::vector<Loss> crash(CrashStyle style);

    Bytes read(std::uint8_t file) const;          // includes unsynced writes
    Bytes durable(std::uint8_t file) const;       // excludes them
    std::uint64_t size(std::uint8_t file) const;  // includes discarded bytes
    std::uint64_t unsynced_bytes() const;

  private:
    struct Write {
        std::uint64_t offset = 0;
        std::uint64_t size = 0;
    };
    struct File {
        FileImage durable;
        Fifo<Write> pending;               // the unsynced writes, oldest first
        Fifo<std::uint8_t> pending_bytes;  // their bytes, one after the other
        std::uint64_t applied = 0;         // the number of writes that are no longer pending
        std::uint64_t end = 0;             // the file size, unsynced writes included
        Time last_sync_ends;
        RepeatCounter syncs;
    };

    File& at(std::uint8_t file);
    static std::uint64_t apply_first(File& file, std::size_t count);
    std::uint64_t survive(File& file, Key key, CrashStyle style) const;

    Key key_;
    DiskSettings settings_;
    std::uint64_t crashes_ = 0;
    std::uint64_t rots_ = 0;
    std::vector<File> files_;                              // by number
    std::vector<std::pair<std::uint64_t, Bytes>> backup_;  // begin() and durable() of each file
};

}  // namespace whitewater::sim
