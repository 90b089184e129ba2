// Keeps a server's durable state in files, and recovers it after a crash.
#pragma once

#include <optional>
#include <utility>
#include <variant>

#include "raft/core/output.hpp"
#include "raft/interface/consensus.hpp"
#include "raft/interface/types.hpp"
#include "raft/storage/chunk_file.hpp"
#include "raft/storage/log_file.hpp"
#include "raft/storage/meta_file.hpp"

namespace whitewater::raft {

// There is one sync at a time. A write that begins during a sync waits for the next one.
class GroupCommit {
  public:
    bool is_syncing() const { return syncing_.last != Token{}; }
    bool has_waiting() const { return waiting_.last != Token{}; }

    // Adds a write that needs a sync. REQUIRES: tokens increase.
    void add(Token token) {
        if (waiting_.first == Token{}) waiting_.first = token;
        waiting_.last = token;
    }

    // Begins a sync of all waiting writes. Returns its token, which is that of the last write.
    // REQUIRES: has_waiting() && !is_syncing().
    Token begin() {
        syncing_ = std::exchange(waiting_, {});
        return syncing_.last;
    }

    // Returns the token of the current sync. REQUIRES: is_syncing().
    Token syncing() const { return syncing_.last; }
    void end() { syncing_ = {}; }

    // Returns the first token that is not durable yet; 0 if all are.
    Token first_unsynced() const { return is_syncing() ? syncing_.first : waiting_.first; }

  private:
    struct Tokens {
        Token first;
        Token last;  // 0: none
    };
    Tokens waiting_;
    Tokens syncing_;
};

// The state on disk when the server started.
struct Recovered {
    HardState hard_state;
    Log log;
    std::uint64_t meta_version = 0;
    LogFile::End log_end;
    Snapshot snapshot;
    ChunkFile::Contents chunks;
    std::uint64_t sector = 512;  // see DiskImage
};

// Recovers the state from `meta` and `log`. Each holds a hard state, and the newer one counts. Each
// also records how much of the other was durable. So a lost file is detected and not mistaken for a
// server that never voted. Incomplete writes after a crash are normal and not corruption.
std::variant<Recovered, Corruption> recover(const DiskImage& disk);

// Turns the core's writes into file writes and syncs. Entries and snapshots go to the file `log`,
// together with the hard state. A hard state without entries goes to the file `meta`.
//
// Group commit: each file has at most one sync in progress, and the next sync covers everything
// that was written in the meantime. Writes to `log` start at once. A write to `meta` waits for the
// last sync of that file (see MetaFile).
class Storage {
  public:
    Storage() = default;
    explicit Storage(const Recovered& recovered)
        : meta_(recovered.meta_version, recovered.sector),
          log_(recovered.log_end),
          chunks_(recovered.chunks.end),
          meta_durable_(recovered.meta_version) {}

    // Adds the writes and syncs to `effects`. REQUIRES: `entries` are those from write.first to
    // write.last.
    void persist(const Persist& write, ByteView entries, Effects& effects);
    // Does the same for a chunk. That has no effect on durable().
    void save(const Chunk& chunk, Effects& effects);

    // Records that the sync of `file` with this token has succeeded. May start another sync.
    void synced(FileId file, Token token, Effects& effects);

    // Returns the last token that is durable together with all earlier ones.
    Token durable() const;

  private:
    void flush_meta(Effects& effects);
    void flush_log(Effects& effects);
    void flush_chunks(Effects& effects);

    MetaFile meta_;
    LogFile log_;
    ChunkFile chunks_;
    GroupCommit chunk_syncs_;
    GroupCommit meta_syncs_;
    GroupCommit log_syncs_;
    HardState meta_wanted_;               // to write when the current sync of `meta` ends
    std::uint64_t meta_durable_ = 0;      // the last durable version of `meta`
    std::uint64_t log_syncing_ = 0;       // the size of `log` when its current sync began
    std::uint64_t snapshot_written_ = 0;  // the offset of the newest snapshot since then; 0: none
    std::uint64_t snapshot_syncing_ = 0;  // that of the newest one in the current sync
    std::uint64_t chunks_saved_ = 0;
    Token last_;
};

}  // namespace whitewater::raft
