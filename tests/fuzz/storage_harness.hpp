// Runs raft::Storage on a simulated disk, and checks each recovery against what was written.
#pragma once

#include <optional>
#include <vector>

#include "raft/storage/storage.hpp"
#include "sim/disk/crash.hpp"

namespace whitewater::fuzz {

// After a crash, recovery must find a state that the log had at or after its last durable write,
// and a term and vote of that time that are no older than the durable ones. That time can begin
// before the last restart: a record that one crash tore can be complete after the next, unless a
// durable write replaced it. If the disk was damaged, recovery may also refuse it or return an
// older state, at once or after a later crash.
class StorageHarness {
  public:
    // Starts with these files. If they are empty, every state that recovery can find later is
    // known.
    StorageHarness(Bytes meta, Bytes log);

    // Returns the durable content of a file.
    const Bytes& durable(raft::FileId file) const {
        return files_[static_cast<std::size_t>(file)].durable;
    }

    // Returns whether recovery refused the disk. Then no other call is allowed.
    bool is_refused() const { return is_refused_; }

    // A write of a term or vote, of entries, or of both.
    struct Change {
        std::uint64_t term_steps = 0;
        NodeId vote;                          // ignored if the term already has a vote
        std::uint64_t truncated_entries = 0;  // removed from the end first
        std::uint64_t entries = 0;            // appended, each with `command`
        Bytes command;
    };
    void write(const Change& change);
    // Completes one of the pending syncs, if there is one.
    void end_sync(std::uint8_t which);
    // Simulates a power failure and a restart.
    void crash(const sim::CrashDraw& draw);

    // Damage that a crash can't cause.
    struct Damage {
        enum class Kind : std::uint8_t { byte, end, sector };
        Kind kind{};
        raft::FileId file{};
        std::uint64_t at = 0;    // modulo the size of the file
        std::uint8_t value = 1;  // the bits to flip, for Kind::byte
    };
    // Completes all syncs, damages the files, and restarts. Only the first call has an effect,
    // because a second one could undo the damage.
    void damage(const std::vector<Damage>& damage);

  private:
    struct State {
        raft::HardState hard_state;
        std::uint64_t log_hash = 0;
        raft::Index last;
        bool has_written_log = false;  // since the last restart
    };
    struct Write {
        std::uint64_t offset = 0;
        Bytes bytes;
    };
    struct File {
        Bytes durable;
        std::vector<Write> pending;
        std::size_t covered = 0;  // number of pending writes that the current sync covers
    };
    enum class Trust : std::uint8_t { whole, damaged };

    void start(Trust trust);
    void stop(const sim::CrashDraw& draw);
    void check_found(const raft::Recovered& recovered, Trust trust) const;
    void apply_effects();
    State now() const;
    File& at(raft::FileId file) { return files_[static_cast<std::size_t>(file)]; }

    File files_[raft::file_count];
    bool is_refused_ = false;
    bool was_damaged_ = false;
    bool began_empty_ = false;
    raft::Storage storage_;
    raft::Log log_;
    raft::HardState hard_state_;
    raft::Effects effects_;
    std::vector<raft::FileSync> syncs_;
    std::vector<State> states_;     // all states since the beginning
    std::size_t restarted_at_ = 0;  // states_[restarted_at_ + k] is the state after token k
    // At the last stop, all writes up to states_[durable_] were durable. states_[log_durable_] has
    // the last durable write to the log.
    std::size_t durable_ = 0;
    std::size_t log_durable_ = 0;
};

}  // namespace whitewater::fuzz
