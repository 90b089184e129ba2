// The file `log` is an append-only chain of checksummed records, which hold the log entries.
#pragma once

#include <cstdint>
#include <variant>
#include <vector>

#include "raft/core/log.hpp"
#include "raft/core/output.hpp"
#include "raft/interface/consensus.hpp"
#include "raft/storage/meta_file.hpp"

namespace whitewater::raft {

// A record means: from index `first` on, the log consists of these entries. It replaces what
// earlier records say about those indexes. So truncating a conflict and writing its replacement is
// one record, and a crash keeps all of it or none. All numbers are little-endian:
//
//     magic u32
//     checksum u32     of everything that follows. The record's offset is the seed, so a copy
//                      elsewhere in the file, for example inside a client's command, is not a
//                      record
//     previous u32     the checksum of the previous record; 0 in the first one
//     size u32         the size of the entries in bytes, without the zeros after them
//     first u64        the index of the first entry; 0: a snapshot comes before the entries
//     log_end u64      how much of this file was known to be durable when the record was written
//     meta u64         the version of the file `meta` that was known to be durable then
//     term u64         the hard state. It is here so that a step that changes both the hard state
//     vote u64         and the log needs only one write to one file
//     entries          as in raft/interface/entry.hpp, then zeros up to a multiple of 8 bytes
//
// A record with a snapshot also has all entries after it, so it replaces all earlier records. A
// crash leaves either the old state or the new one. Once such a record is durable, the bytes before
// it are discarded. All offsets stay as they are.
//
// How a reader interprets the file:
// - The log ends where the chain ends: before the first record that is damaged or doesn't name the
//   previous record. The server cuts the file there before it does anything else. Otherwise, a
//   later write and a second crash could complete a torn record, or link an old one to the chain.
// - A torn record at the end is not an error: its write never finished, so the server promised
//   nothing that depends on it.
// - A crash can break the chain only where writes were not durable. If `meta` or a record after
//   the break says that more was durable, the disk has lost data, and the server must not start.
class LogFile {
  public:
    // The end of the chain, and what the next record must contain.
    struct End {
        std::uint64_t offset = 0;
        std::uint32_t chain = 0;  // the checksum of the last record
    };
    struct Contents {
        Log log;
        HardState hard_state;    // from the last record; 0 if there is none
        std::uint64_t meta = 0;  // the largest version of `meta` that a record names
        End end;
        Snapshot snapshot;
    };

    LogFile() = default;
    // Continues the chain at `end`. REQUIRES: everything before `end` is durable.
    explicit LogFile(End end) : end_(end), durable_(end.offset) {}

    struct Record {
        HardState hard_state;
        Index first;
        ByteView entries;
        std::uint64_t meta = 0;
        ByteView snapshot{};  // if there is one, `first` doesn't matter
    };
    // Appends the encoded record to `out`, and returns where to write it. Without entries, the
    // record only truncates the log. REQUIRES: the entries have fewer than 2^32 bytes.
    FileWrite append(const Record& record, Bytes& out);

    std::uint64_t end() const { return end_.offset; }
    std::uint64_t durable() const { return durable_; }
    // Records that the first `offset` bytes of the file are durable.
    void synced(std::uint64_t offset) { durable_ = offset; }

    // Reads the chain. `durable` is the size that the file `meta` calls durable: if the chain ends
    // before that, the disk has lost data. `file` holds the bytes from the offset `begin` on.
    static std::variant<Contents, Corruption> read(ByteView file, std::uint64_t durable,
                                                   std::uint64_t begin = 0);

    // Returns the offsets at which read() is sure to report damage, because a record of the chain
    // calls them durable. Damage to the last records looks like a torn write (Alagappan et al.,
    // "Protocol-Aware Recovery for Consensus-Based Storage", FAST 2018).
    static std::vector<Range<std::uint64_t>> protected_offsets(ByteView file,
                                                               std::uint64_t begin = 0);
    // Returns the offsets of the snapshot with which the file begins. read() is sure about them,
    // too.
    static std::vector<Range<std::uint64_t>> snapshot_offsets(ByteView file, std::uint64_t begin);

  private:
    End end_;
    std::uint64_t durable_ = 0;
};

}  // namespace whitewater::raft
