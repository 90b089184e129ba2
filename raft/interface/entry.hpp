// Log entries as bytes: the same format in messages, in memory, and in files.
#pragma once

#include <cstdint>

#include "raft/interface/types.hpp"
#include "sim/base/bytes.hpp"

namespace whitewater::raft {

// One entry. Its index follows from its position in the log.
struct Entry {
    Term term;
    EntryKind kind{};
    ByteView command;  // empty unless kind is `command` or `configuration`
};

// The format, little-endian: term u64, kind u8, three zero bytes, length u32, and `length` bytes of
// command. Because the format is the same everywhere, entries are copied and never translated.
inline constexpr std::size_t entry_header_size = 16;

// Returns the size of the encoded entry in bytes.
inline std::size_t encoded_size(const Entry& entry) {
    return entry_header_size + entry.command.size();
}

// Appends `entry` to `out`. REQUIRES: its command has fewer than 2^32 bytes.
void encode(const Entry& entry, Bytes& out);

// Reads the entry at the beginning of `bytes`. Its command points into them. Returns false, and
// leaves `entry` in an undefined state, if the entry is incomplete or malformed.
bool decode(ByteView bytes, Entry& entry);

// Several encoded entries, one after another.
struct EntryBatch {
    std::uint32_t count = 0;
    ByteView bytes;
};

// Reads encoded entries one by one. Their commands point into the bytes that were passed in.
//
//     EntryReader reader(bytes);
//     while (reader.next()) use(reader.entry());
//     if (!reader.ok()) ...  // an entry was malformed or incomplete
class EntryReader {
  public:
    explicit EntryReader(ByteView bytes) : bytes_(bytes) {}

    // Moves to the next entry. Returns false if there is none or it is malformed.
    bool next();
    const Entry& entry() const { return entry_; }
    // Returns false after next() has met a malformed entry.
    bool ok() const { return ok_; }

  private:
    ByteView bytes_;
    std::size_t at_ = 0;
    Entry entry_;
    bool ok_ = true;
};

}  // namespace whitewater::raft
