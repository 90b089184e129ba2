// The starts of a server and of its peers, by which they notice a folder that was put back.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <map>
#include <span>
#include <vector>

#include "sim/base/bytes.hpp"
#include "sim/base/ids.hpp"
#include "tools/server/disk/data_directory.hpp"
#include "tools/server/disk/descriptor.hpp"

namespace whitewater::server {

// A promise that a server's disk has a later term, or this term and a log up to this index. No
// crash breaks it, because only the leader of a later term can remove acknowledged entries.
struct Progress {
    std::uint64_t term = 0;
    std::uint64_t index = 0;
    friend auto operator<=>(const Progress&, const Progress&) = default;
};

// One start of a server's program.
struct Start {
    static constexpr std::size_t size = 36;  // of its bytes, with their checksum

    std::uint64_t number = 0;
    std::uint64_t token = 0;  // random, because a copy of the folder repeats the numbers
    // The most that the server has promised so far. Once it has started again, what it recovered.
    Progress progress{};
    friend bool operator==(const Start&, const Start&) = default;
};

Bytes encode(std::span<const Start> starts);
// Returns no starts if the bytes are malformed. Accepts any bytes.
std::vector<Start> decode_starts(ByteView bytes);

// Raft relies on each server to remember its votes and its log, which a copy of its folder doesn't.
// So a server tells each peer its starts and its progress, before anything that relies on them. The
// peer remembers the latest, and listens only while the server's own record still includes that.
//
// The file `starts` has the server's own starts. The file `peers` has the latest start of each
// peer. Folders of earlier versions have neither.
class Starts {
  public:
    static constexpr std::size_t max_kept = 256;

    // Throws Refusal if the record is damaged, or if a peer has once found the folder outdated.
    explicit Starts(DataDirectory& directory);

    // Adds the current start, and blocks until that is durable.
    void begin(Progress recovered);
    // Returns false if the server has promised as much before. REQUIRES: begin() was called.
    bool advance(Progress promised);
    std::span<const Start> own() const { return own_; }  // the oldest first

    // Returns false if these starts of a peer lack what it has told before. Otherwise, remembers
    // the last one. REQUIRES: there is one.
    bool admit(NodeId peer, std::span<const Start> told);
    Start latest_of(NodeId peer) const;  // its number is 0 if there is none
    // Throws Refusal if this server lacks a start of its own that a peer knows. Then it never
    // starts again, because it might next meet only peers that know less.
    void verify(const Start& known);

  private:
    void remember(NodeId server, const Start& start);
    Refusal refusal(const Start& known) const;

    DataDirectory& directory_;
    Descriptor peers_;
    std::vector<Start> own_;
    std::map<NodeId, Start> latest_;
};

}  // namespace whitewater::server
