// Keeps the saves of a foreign Raft in the files of a simulated disk.
#pragma once

#include <optional>

#include "raft/guest/bookkeeping/disk_contents.hpp"
#include "raft/storage/storage.hpp"

namespace whitewater::raft::guest {

// Uses the storage of our own Raft, so that crashes, torn writes, and syncs work in the same way.
// That storage refuses or repairs what no correct Raft writes. So it gets each save as one opaque
// entry, and from time to time all contents as one snapshot.
class DiskFiles {
  public:
    // An encoded save, before it is written.
    struct Write {
        Token token;
        HardState hard_state;
        // The save has only a term and a vote, so the file `meta` can hold it.
        bool fits_meta = false;
        ByteRange record;
        // If not empty, the whole disk contents, which replace all earlier saves.
        Snapshot checkpoint;
    };
    // Writes that share one record of the file `log`, so that the disk gets all of them or none.
    struct Batch {
        void add(const Write& write, ByteView write_room);
        bool is_empty() const { return whole.token == Token{}; }

        Write whole;
        Bytes room;
        std::uint64_t count = 0;  // of the saves in `room`, which follow the checkpoint
    };
    // How far the files are written.
    struct Position {
        Storage storage;
        Index records;
        Token last_record;
    };

    // Puts what survived into `contents`. Returns the reason if the files are corrupt.
    std::optional<Corruption> recover(const DiskImage& image, DiskContents& contents,
                                      Effects& effects);
    // Returns true if nothing was ever written.
    bool is_blank() const { return records_ == Index{}; }

    // Encodes a save into `room`. `contents` must already have it.
    Write prepare(const ww_save& save, const DiskContents& contents, Bytes& room);
    // Encodes a save as one record, even if it has a snapshot.
    Write prepare_record(const ww_save& save, Token token, Bytes& room);
    // REQUIRES: writes come in the order of their tokens.
    void write(const Write& write, ByteView room, Effects& effects);
    void write(const Batch& batch, Effects& effects);

    Position position() const { return {storage_, records_, last_record_}; }
    // Forgets the writes since then. REQUIRES: none of them has reached the disk.
    void return_to(const Position& position);

    void synced(const Synced& sync, Effects& effects) {
        storage_.synced(sync.file, sync.token, effects);
    }
    Token durable() const { return storage_.durable(); }

  private:
    void write_saves(const Write& write, ByteView saves, std::uint64_t count, Effects& effects);
    bool replay(ByteView record, DiskContents& contents);
    void encode_record(const ww_save& save, Bytes& out) const;

    Storage storage_;
    Index records_;
    Token prepared_;
    Token last_record_;
    HardState hard_state_;
    // True once a term or a vote was taken back. From then on, saves go only to the log file,
    // because recovery takes the higher of the hard states in the log and in `meta`.
    bool has_gone_back_ = false;
    Bytes scratch_;
};

}  // namespace whitewater::raft::guest
