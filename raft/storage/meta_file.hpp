// The file `meta` holds the term and the vote. Neither a crash nor one damaged sector can lose
// them.
#pragma once

#include <cstdint>
#include <variant>
#include <vector>

#include "raft/core/output.hpp"
#include "raft/interface/consensus.hpp"
#include "sim/base/bytes.hpp"
#include "sim/base/range.hpp"

namespace whitewater::raft {

// Damage that a crash cannot explain. The server can't trust its disk and must not start.
struct Corruption {
    FileId file{};
    std::uint64_t offset = 0;
    const char* what = "";
};

// The file has four sectors. Version v is written to sector 2·(v mod 2) and to the one after it.
// - Versions alternate between the two halves, so a torn write leaves the previous version intact.
// - Each version is written twice, so a sector that goes bad later can't make the previous version
//   look current. A server that forgot its last vote could vote again in the same term.
//
// Sectors of 512 bytes begin at offset 0, and those of 4 KiB at 4,096. A reader looks at both
// places. So a file can move to larger sectors, and a crash during that write loses nothing.
//
// A sector contains: magic u32, checksum u32 of the rest, version u64 (from 1), term u64, vote u32,
// log_end u64 (how much of the file `log` was known to be durable), and zeros.
class MetaFile {
  public:
    // The content of the file.
    struct Contents {
        std::uint64_t version = 0;  // 0: no write has ever finished
        HardState hard_state;
        std::uint64_t log_end = 0;
    };

    MetaFile() = default;
    explicit MetaFile(std::uint64_t version, std::uint64_t sector = 512)
        : version_(version), sector_(sector) {}

    // Appends the next version to `out`, and returns where to write it. REQUIRES: the previous
    // version is durable.
    FileWrite write(HardState hard_state, std::uint64_t log_end, Bytes& out);

    // Returns the version that was written last.
    std::uint64_t version() const { return version_; }

    // Returns the newest version in the file, or corruption if a durable version is lost.
    static std::variant<Contents, Corruption> read(ByteView file);

    // Returns the offsets of both copies of the newest version, either of which may be damaged
    // without harm. Returns none if a crash or earlier damage has left only one.
    static std::vector<Range<std::uint64_t>> protected_offsets(ByteView file);

  private:
    std::uint64_t version_ = 0;
    std::uint64_t sector_ = 512;  // see DiskImage
};

}  // namespace whitewater::raft
