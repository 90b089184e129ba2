// A model of a file system: which changes are durable, which aren't yet, and what a power loss
// leaves.
//
// The model allows what ext4 or XFS allow with their default options:
//
//   1. Names, sizes, and new blocks pass through one ordered journal. A crash keeps a prefix of it.
//   2. A sync saves the data of its file, and the journal up to the last change of that file.
//      For fdatasync, a mere overwrite, a rename, or a link is no such change. For fsync, an
//      overwrite is one only if it gives the file a new timestamp.
//   3. Each overwritten sector holds any version since its last sync. Each new block is whole,
//      zero, or missing. A truncation within a block overwrites the rest of that block with zeros,
//      which can survive without the new size. The size of an append can survive without its data.
//   4. A rename is atomic, but saves no data.
//   5. After a failed sync, the data stays readable, and is never saved unless its block is written
//      again (Rebello et al., "Can Applications Recover from fsync Failures?", ATC 2020).
//
// POSIX promises less: only a sync of its folder saves a name, and unrelated names have no order.
#pragma once

#include <any>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "sim/base/time.hpp"
#include "sim/disk/crash.hpp"
#include "sim/disk/file_system/file_tree.hpp"
#include "sim/disk/file_system/write_history.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::sim {

// Says what a power loss did to a change that wasn't durable. Traces store these numbers.
enum class PowerLossEffect : std::uint8_t {
    lost,
    torn,         // a part of the write survived, or only the zeros of a truncation
    zeroed,       // the file has grown, but holds zeros there
    sync_failed,  // its sync had failed, so it was never written back
    posix,        // the change is lost, as POSIX allows, although ext4 and XFS would have kept it
    kept,
};

// One machine's file system: the page cache, the durable state, and the changes between them.
class FileSystemRecord {
  public:
    // Which losses are possible: those of ext4 and XFS, or all that POSIX allows.
    enum class Model : std::uint8_t { journal, posix };
    explicit FileSystemRecord(Model model) : model_(model) {}

    // Returns the files as a program reads them.
    const FileTree& files() const { return cached_; }

    // Makes a change in the page cache. `event` must grow from call to call. If a power loss hits
    // the change, its Loss has this `event` and these `words`. REQUIRES:
    // files().problem_with(change) is null, and the change is no sync or read.
    void change(const FileChange& change, Seq event, Time now, const std::string& words);

    // An fsync or fdatasync of `file`. It covers the changes before the event `begun`.
    struct Sync {
        FileChange::Kind kind{};
        FileNumber file = 0;
        Seq begun = 0;
    };
    // Makes the changes that the sync covers durable.
    void end_sync(const Sync& sync);
    // Marks the blocks that a failed sync covers. Later syncs skip them until they are written
    // again.
    void fail_sync(const Sync& sync);
    // Makes the changes before this event durable, except those whose sync has failed.
    void save_everything(Seq before);

    // A change that didn't survive a power loss whole.
    struct Loss {
        Seq event = 0;
        FileChange::Kind kind{};
        PowerLossEffect fate{};
        std::string words;
    };
    // Simulates a power loss, and returns the unsynced changes that didn't survive whole. The crash
    // style `losing` keeps none of them, `keeping` all, and `prefix` the oldest ones. The model
    // tears no sector, so `tearing` and `garbling` keep the whole journal, but little data.
    // REQUIRES: the sector size divides the block size.
    std::vector<Loss> lose_power(const CrashDraw& draw);

  private:
    // A change that isn't durable. A write has one for each of its blocks.
    struct Pending {
        Seq event = 0;
        FileChange change;  // the call, without its data
        std::string words;
        std::uint64_t end = 0;    // the offset after the last changed byte
        FileTree::Block block{};  // the block's contents after the change; null if it touched none
        FileNumber replaced = 0;  // the file that a rename has replaced; 0: none
        bool grows = false;
        bool shrinks = false;
        // True if it removes, replaces, or moves a folder, and so depends on all earlier names.
        bool depends_on_earlier_names = false;
        bool is_in_journal = false;  // the saved journal has it, so only Model::posix loses it

        bool is_write() const { return change.kind == FileChange::Kind::write; }
        std::uint64_t position() const { return change.offset / FileTree::block_size; }
        bool is_in(FileNumber folder) const {
            return change.name.folder == folder || change.new_name.folder == folder;
        }
    };
    // The pending writes to one block, oldest first.
    struct Page {
        std::vector<Pending> writes;
        bool has_failed = false;  // a sync of the block has failed, so later ones skip it
    };
    struct Inode {
        std::map<std::uint64_t, Page> pages;  // by position
        std::int64_t timestamp = -1;          // the modification time, in ticks of the kernel
        Seq timestamp_event = 0;              // the write that last changed `timestamp`
    };
    // Even under POSIX, changes of one file or of one name keep their order. Otherwise, a program
    // that renames `log` to `old` and creates another `log` could lose the first file altogether.
    class RelatedNames {
      public:
        void add(const Pending& pending);
        bool includes(const Pending& pending) const;
        bool is_empty() const { return files_.empty(); }

      private:
        std::set<FileNumber> files_;
        std::set<std::pair<FileNumber, std::string>> names_;
    };
    class PowerLoss;

    void add_name(Pending added);
    void add_resize(Pending added);
    void add_write(const FileChange& write, Seq event, Time now, const std::string& words);
    void limit_pending(Seq now);
    bool is_overwrite(const Pending& write) const;
    Seq journal_forced_by(const Sync& sync) const;
    std::set<Seq> names_left_by_posix(FileNumber synced, Seq forced) const;
    void save_journal(Seq last, const std::set<Seq>& except);
    void save_data(Inode& inode, Seq before);
    void save(const Pending& pending);
    void truncate_writes(const Pending& resize);

    Model model_;
    FileTree cached_;
    FileTree durable_;
    std::vector<Pending> journal_;  // unsynced changes of names and sizes, oldest first
    std::map<FileNumber, Inode> inodes_;
    std::uint64_t changes_since_count_ = 0;  // changes since limit_pending() has last counted
};

// The disk of a machine whose Raft uses its own storage code.
struct OwnFiles {
    FileSystemRecord record;
    FileTree at_start{};     // the files as the program found them at its latest start
    std::any memo{};         // the harness's data, which is wiped and backed up with the disk
    WriteHistory history{};  // stays empty unless the program has checked files
    std::uint32_t cuts = 0;  // how often a fault has cut a file short, or removed one
};

}  // namespace whitewater::sim
