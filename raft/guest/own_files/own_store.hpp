// The part of a Guest that follows the library's own storage code.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "raft/guest/bookkeeping/store.hpp"
#include "raft/guest/own_files/folder.hpp"
#include "raft/guest/own_files/promises.hpp"
#include "raft/guest/whitewater.h"

namespace whitewater::raft::guest {

// Remembers what happened to a store's files while it opened them.
//
// If the store then lacks what it had promised, the run fails before these calls reach the trace.
// So the finding's sentence must name them.

class StoreOpening {
  public:
    // REQUIRES: the files and their paths outlive this object.
    explicit StoreOpening(std::span<const ww_file> found = {}) : found_(found) {}

    void note(const ww_file_change& change);

    // Returns a text such as ", and a read of 'log' had failed while it opened", or "".
    std::string remark() const;

  private:
    std::string path_of(std::uint64_t file) const;

    std::span<const ww_file> found_;
    std::uint64_t unreadable_ = 0;  // the first file whose read has failed
    std::uint64_t emptied_ = 0;     // the first one that was cut to 0 bytes, and has stayed so
};

using SavingStage = RecordedCall::Saving::Stage;

// Has one function for each action of whitewater.h about files. Like all actions, they are recorded
// during the call, and take effect in their order afterwards, unless a crash comes first.
//
// The checkers learn of entries with the intent, because a leader may send them while it writes.
// They learn of everything else with the promise, and only that makes anything durable.
class OwnStore final : public SaveStore {
  public:
    // Builds the folder. Throws ConsensusFailure if the previous one had an unreported change.
    OwnStore(Context& context, Applier& applier,
             std::shared_ptr<Folder> (*make_folder)(const sim::FileTree&));

    void describe(ww_start& start) override;
    void begin_call() override { deferred_.clear(); }
    void save(const ww_save& change) override;
    bool may_play(const RecordedCall::Action& action) const override;
    void play(std::size_t position, const RecordedCall::Saving& saving) override;
    Wakeup synced(const Synced& sync) override;
    Token durable() const override { return durable_; }
    bool is_blocked() const override { return awaits_sync_; }
    bool is_writing() const override { return !open_.empty() || open_syncs_ > 0; }
    bool is_recovering() const override { return !has_recovered_; }
    std::uint32_t disk_faults() const override;
    std::span<const ww_file_fault> file_faults() override;

    void change_file(const ww_file_change& given);
    void recovered(const ww_save& found);
    void intend(const ww_save& change);
    void settle(std::uint64_t id, const char* error);
    void loaded(std::uint64_t index, const ww_entry* entry, const char* error);
    void halt(const std::string& reason) override;

  private:
    // The state that must survive a restart of the server. The simulated machine keeps it in
    // OwnDisk::memo.
    struct Memory {
        Promises promises;
        std::shared_ptr<Folder> folder;
        std::uint32_t cuts = 0;  // OwnDisk::cuts at the latest take_cuts()
    };
    // A ww_save with its own bytes.
    struct Copy {
        explicit Copy(const ww_save& original);
        Copy(const Copy&) = delete;
        Bytes bytes;
        ListedSave lists;
        std::vector<ww_member> snapshot_members;
        ww_save save{};
    };
    // A save in progress: the library hasn't got its result from the store yet.
    struct PendingSave {
        explicit PendingSave(const ww_save& original) : change(original) {}
        Copy change;
        std::optional<Copy> undo;  // puts the old entries back
        std::optional<Index> first_changed;
        std::uint64_t number = 0;  // the number that Promises::intend() gave this save
    };
    // Failed appends, with neither a success nor an error of the disk between them.
    struct FailedAppends {
        int count = 0;
        std::int64_t since_us = 0;
    };

    static Memory& memory_in(const OwnDisk& disk);
    // Records a storage action in the current call. `effect` runs later, after the call's earlier
    // actions have taken effect.
    void defer(SavingStage stage, RecordedCall::Part changes, std::function<void()> effect);
    RecordedCall::Part show(ww_save change);
    void promise(const ww_save& change, std::function<void()> effect);
    ListedSave with_failed_entries(const ww_save& change) const;
    void excuse_undetectable_loss(const ww_save& found);
    bool take_cuts();
    void note_undetectable_loss();
    void count_refusal(const std::string& error);
    void note_disk_error();
    void fail_with(const char* kind, const std::string& error, const std::string& sentence);

    Memory& memory_;
    std::string damage_;  // the latest one before this start, in words; empty: none
    std::vector<FileFault> file_faults_;
    std::vector<ww_file_fault> listed_faults_;  // these point into `file_faults_`
    StoreOpening opening_;
    ww_entry first_entry_{};
    // The functions that defer() has queued in this call.
    std::vector<std::function<void()>> deferred_;
    std::map<std::uint64_t, std::shared_ptr<PendingSave>> open_;
    // The latest failed appends, the newest first.
    std::deque<std::shared_ptr<PendingSave>> failed_;
    std::uint64_t last_intent_ = 0;
    std::uint64_t last_log_save_id_ = 0;  // the ID of the last save begun that changes entries
    std::uint64_t open_syncs_ = 0;  // the count of unfinished syncs that don't block the server
    Token last_promise_;
    FailedAppends refusals_;
    Token durable_;
    bool has_recovered_ = false;
    bool had_disk_error_ = false;  // damage counts as one
    bool awaits_sync_ = false;
};

}  // namespace whitewater::raft::guest
