// The record of a program's files: what is durable, what isn't yet, and what a power loss leaves.
//
// The model allows what ext4 or XFS allow with their default options:
//
//   1. Names, sizes, and new blocks pass through one ordered journal. A crash keeps a prefix of it.
//   2. A sync saves the data of its file, and the journal up to the last change of that file.
//      fdatasync after a mere overwrite forces no journal.
//   3. Each overwritten sector holds any version since its last sync. Each new block is whole,
//      zero, or missing.
//   4. A rename is atomic, but saves no data.
//   5. After a failed sync, the data stays readable, and is never saved unless its block is written
//      again (Rebello et al., "Can Applications Recover from fsync Failures?", ATC 2020).
//
// POSIX promises less: only a sync of its folder saves a name, and names have no order.
#pragma once

#include <any>
#include <string>
#include <vector>

#include "sim/details.hpp"
#include "sim/disk/crash.hpp"
#include "sim/disk/files/file_tree.hpp"

namespace whitewater::sim {

// Says what a power loss did to a change that wasn't durable. Traces store these numbers.
enum class FileFate : std::uint8_t {
    lost,
    torn,         // a part of the write survived
    zeroed,       // the file has grown, but holds zeros there
    sync_failed,  // rule 5
    posix,        // it is lost, although ext4 and XFS would have kept it
    kept,
};

class FileRecord {
  public:
    enum class Model : std::uint8_t { journal, posix };
    explicit FileRecord(Model model) : model_(model) {}

    // Returns the files as a program reads them.
    const FileTree& files() const { return cached_; }

    // Makes a change in the page cache. `event` must grow from call to call, and Loss returns it
    // with `words`. REQUIRES: files() has no problem with the change, and that is no sync or read.
    void change(const FileChange& change, Seq event, const std::string& words = {});

    // A sync covers the changes before the event with which it began.
    struct Sync {
        FileChange::Kind kind{};
        FileNumber file = 0;
        Seq begun = 0;
    };
    void end_sync(const Sync& sync);
    void fail_sync(const Sync& sync);

    struct Loss {
        Seq event = 0;
        FileChange::Kind kind{};
        FileFate fate{};
        std::string words;
    };
    // Makes some of the other changes durable, and returns those that didn't survive whole.
    // `losing` keeps none, `keeping` all, and `prefix` the oldest ones. The model tears no sector,
    // so the other styles are all the same.
    std::vector<Loss> lose_power(const CrashDraw& draw);

  private:
    // A change that isn't durable. A write has one for each of its blocks.
    struct Pending {
        Seq event = 0;
        FileChange change;  // without data
        std::string words;
        std::uint64_t end = 0;    // of a write
        FileTree::Block block{};  // after that write
        bool shrinks = false;
        bool has_failed = false;
        bool is_in_journal = false;  // so only Model::posix can lose it

        bool is_write() const { return change.kind == FileChange::Kind::write; }
        std::uint64_t position() const { return change.offset / FileTree::block_size; }
        bool is_in(FileNumber folder) const {
            return change.name.folder == folder || change.new_name.folder == folder;
        }
    };
    class PowerLoss;

    void add_write(const FileChange& write, Seq event, const std::string& words);
    bool is_overwrite(const Pending& write) const;
    Seq journal_forced_by(const Sync& sync) const;
    template <class Predicate>
    void save_if(Predicate is_saved);
    void save(const Pending& pending);
    static void cut_writes(std::vector<Pending>& earlier, const FileChange& resize);

    Model model_;
    FileTree cached_;
    FileTree durable_;
    std::vector<Pending> pending_;  // oldest first
    bool has_failed_writes_ = false;
    bool may_have_nameless_ = false;  // in durable_
};

// All that a machine keeps for a program with files of its own.
struct OwnFiles {
    FileRecord record;
    FileTree at_start{};  // as the program found them at its latest start
    std::any memo{};      // see OwnDisk
};

}  // namespace whitewater::sim
