// Remembers when a store wrote and synced each part of its files, to find the bytes that may rot.
//
// A store must accept a torn last record, and so can't object to a flipped bit there. We don't know
// its format, so we flip only bytes of which its later work shows that they were once whole.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "sim/disk/file_system/file_tree.hpp"
#include "sim/faults/kinds.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::sim {

// This many zeros at the end of a write or a file only reserve space.
inline constexpr std::uint64_t shortest_padding = 64;

class WriteHistory {
  public:
    // Notes a change that `files` doesn't have yet. `event` must grow from call to call.
    void change(const FileChange& change, Seq event, const FileTree& files);
    // The events at which a sync began and ended. It covers the writes before `begun`.
    struct SyncEvents {
        Seq begun = 0;
        Seq ended = 0;
    };
    void end_sync(FileNumber file, SyncEvents sync);
    // These forget unsynced writes, because nobody knows how much of them the disk has.
    void fail_sync(FileNumber file, Seq begun);
    void lose_power();

    // Returns the offsets in `file` that may rot, in increasing order. `siblings` are the other
    // files of this area in its folder.
    std::vector<Range<std::uint64_t>> settled_bytes(FileNumber file, DiskRots::Area area,
                                                    const std::vector<FileNumber>& siblings) const;

  private:
    // The bytes of one write that no later one has replaced.
    struct Extent {
        std::uint64_t end = 0;
        Seq written = 0;
    };
    struct WrittenFile {
        std::map<std::uint64_t, Extent> extents;  // by their first offset
        std::vector<SyncEvents> syncs;            // the successful ones, ordered by `begun`
        Seq changed = 0;                          // its latest write or new size
        Seq renamed = 0;                          // the latest rename of it, or of a folder above

        // Returns the end of the first sync that covered this event; nullopt if none has.
        std::optional<Seq> synced_at(Seq event) const;
        // Returns the events of the oldest and the newest durable write; nullopt if there is none.
        std::optional<Range<Seq>> durable_writes() const;
        void erase(std::uint64_t begin, std::uint64_t end);
        void forget_unsynced(Seq before);
    };

    void add_write(const FileChange& write, Seq event);
    void note_rename(FileNumber moved, Seq event, const FileTree& files);
    bool is_finished(const WrittenFile& file, DiskRots::Area area,
                     const std::vector<FileNumber>& siblings) const;

    std::map<FileNumber, WrittenFile> files_;
};

}  // namespace whitewater::sim
