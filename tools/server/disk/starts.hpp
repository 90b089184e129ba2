// Records the starts of a server and of its peers, to detect a data folder restored from a copy.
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

// The term and the last index that a server has acknowledged. From then on, its disk must have a
// later term, or this term and a log up to this index. No crash breaks that promise, because only
// the leader of a later term can remove acknowledged entries.
struct AcknowledgedProgress {
    std::uint64_t term = 0;
    std::uint64_t index = 0;
    friend auto operator<=>(const AcknowledgedProgress&, const AcknowledgedProgress&) = default;
};

// One start of a server's program.
struct Start {
    static constexpr std::size_t size = 36;  // the bytes of an encoded Start, with its checksum

    std::uint64_t number = 0;
    // Random, because a restored copy of the data folder would repeat a start's number.
    std::uint64_t token = 0;
    // The most that the server has acknowledged during this start. The next start replaces it by
    // the term and the index that it has recovered from the disk.
    AcknowledgedProgress progress{};
    friend bool operator==(const Start&, const Start&) = default;
};

Bytes encode(std::span<const Start> starts);
// Returns no starts if the bytes are malformed. Accepts any bytes.
std::vector<Start> decode_starts(ByteView bytes);

// Raft relies on each server to remember its votes and its log. Suppose that n1 acknowledges entry
// 9, and its folder is then restored from a copy that ends at entry 5. n1 could now help to elect a
// leader that lacks entry 9. So a server tells each peer its starts and its progress, before any
// message that relies on them. The peer remembers the latest, and listens only while the server's
// own record still includes that.
//
// The file `starts` has the server's own starts. The file `peers` has the latest start of each
// peer. Folders of earlier versions have neither.
class Starts {
  public:
    static constexpr std::size_t max_kept = 256;

    // Throws Refusal if the record is damaged, or if a peer has once found the folder outdated.
    explicit Starts(DataDirectory& directory);

    // Adds the current start, and blocks until that is durable.
    void begin(AcknowledgedProgress recovered);
    // Raises the progress of the current start. Returns false if it was that high already.
    // REQUIRES: begin() was called.
    bool advance(AcknowledgedProgress promised);
    std::span<const Start> own() const { return own_; }  // the oldest first

    // Compares the starts that a peer reports with its latest known one. Returns false if that one
    // is missing or has less progress. Otherwise, remembers the last. REQUIRES: `told` isn't empty.
    bool admit(NodeId peer, std::span<const Start> told);
    // The peer's latest known start; its number is 0 if there is none.
    Start latest_of(NodeId peer) const;
    // Throws Refusal if a peer knows a start of this server, or a progress, that this folder lacks.
    // The folder is then refused at each later start, too, because the server might next meet only
    // peers that know less.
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
