// The place where a server's saves go: our simulated disk, or the library's own storage code.
#pragma once

#include <deque>
#include <span>
#include <string>
#include <vector>

#include "raft/guest/bookkeeping/applier.hpp"
#include "sim/base/range.hpp"

namespace whitewater::raft::guest {

// SimulatedStore, SeparateFiles, FallibleStore, and OwnStore implement this. Each keeps
// Context::disk up to date for the checkers.
class SaveStore {
  public:
    // Says what the end of a sync means for the server.
    enum class Wakeup : std::uint8_t {
        none,
        saved,        // more saves are durable
        unblocked,    // the server was blocked on this sync of a file, and can go on
        file_synced,  // the server gets the event WW_FILE_SYNCED
    };
    // The contents of a WW_SAVED.
    struct Saved {
        std::uint64_t id = 0;
        bool has_overtaken = false;
    };
    // The contents of a WW_SAVE_FAILED.
    struct Failure {
        std::uint64_t last_id = 0;
        bool is_disk_full = false;
    };

    SaveStore(Context& context, Applier& applier) : context_(context), applier_(applier) {}
    virtual ~SaveStore() = default;

    // Adds what only this store knows to the argument of the adapter's start().
    virtual void describe(ww_start& /*start*/) {}
    virtual void begin_call() {}
    // These record the actions save() and halt() of whitewater.h.
    virtual void save(const ww_save& change) = 0;
    virtual void halt(const std::string& reason);

    // Returns false if the adapter's recorded action must wait for the next batch of Effects.
    virtual bool may_play(const RecordedCall::Action& /*action*/) const { return true; }
    // Lets the action at this position of the call take effect.
    virtual void play(std::size_t position, const RecordedCall::Saving& saving) = 0;
    virtual Wakeup synced(const Synced& sync) = 0;

    // Returns true while the server waits for the disk, and can do nothing else.
    virtual bool is_blocked() const = 0;
    // Returns true while a write goes on beside the server's other work.
    virtual bool is_writing() const = 0;
    // Returns true until the library has read its files, and listens to the network.
    virtual bool is_recovering() const { return false; }
    // Returns the flags for ww_event.disk_faults.
    virtual std::uint32_t disk_faults() const { return 0; }
    // Returns the list for ww_event.file_faults, which is valid until the next call.
    virtual std::span<const ww_file_fault> file_faults() { return {}; }
    // Returns the write that a message waits for if it follows the save with this ID.
    virtual Token write_token_of(std::uint64_t /*save_id*/) const { return {}; }

    virtual Token durable() const = 0;
    virtual std::uint64_t last_save_id() const { return 0; }
    // Returns true if a WW_SAVED is due.
    virtual bool has_saved() const { return false; }
    virtual Saved take_saved() { return {}; }

    // Returns the value for RareEffects::survives_disk_errors.
    virtual bool survives_errors() const { return false; }
    // Returns true if a WW_SAVE_FAILED is due. Take it right before the call that delivers it.
    virtual bool has_failure() const { return false; }
    virtual Failure take_failure() { return {}; }

    // Returns the save as the disk needs it. Throws CheckFailure if it is impossible.
    ww_save checked(ww_save change);

  protected:
    Context& context() const { return context_; }
    Applier& applier() const { return applier_; }

  private:
    Context& context_;
    Applier& applier_;
};

// Encodes each save into Whitewater's own files, which lose what was not synced. The saves reach
// the disk in order, as WW_NEEDS_ONE_LOG asks.
class SimulatedStore : public SaveStore {
  public:
    using SaveStore::SaveStore;

    // Reads the files that survived. Returns the reason if they are corrupt.
    virtual std::optional<Corruption> recover(const DiskImage& image);

    void save(const ww_save& change) override;
    void play(std::size_t position, const RecordedCall::Saving& saving) override;
    Wakeup synced(const Synced& sync) override;
    bool is_blocked() const override { return blocked_until_ > durable_; }
    bool is_writing() const override;
    Token write_token_of(std::uint64_t save_id) const override;
    Token durable() const override { return durable_; }
    std::uint64_t last_save_id() const override { return last_save_id_; }
    bool has_saved() const override { return !saved_.empty(); }
    Saved take_saved() override;

  protected:
    // Adds a save to the call. REQUIRES: checked() has returned it.
    virtual void record(const ww_save& whole);
    // Begins to write a save, which takes effect now.
    virtual void write(const RecordedCall::Saving& saving);
    // Forgets the saves that aren't durable, and returns their IDs. REQUIRES: there are some.
    Range<std::uint64_t> give_up_open_saves();
    // Gives the latest save this token and this end of the log. The saves from that token on get
    // those that the latest one had.
    void put_latest_save_first(Token token, Index last);

  private:
    struct Save {
        Token token;
        std::uint64_t id = 0;  // the adapter's ID for the save; 0: it blocks, and gets no WW_SAVED
        Index last;            // the log's last index after this save
        bool overtakes = false;
    };

    void announce(const Save& save);

    Token durable_;
    std::uint64_t last_save_id_ = 0;
    std::uint64_t last_saved_id_ = 0;
    std::vector<Saved> saved_;  // the events that are due
    Token blocked_until_;       // the last blocking save
    std::deque<Save> saves_;    // the saves that are not durable yet, by token
};

}  // namespace whitewater::raft::guest
