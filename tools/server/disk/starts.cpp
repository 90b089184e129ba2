// Keeps the files `starts` and `peers`, and compares what a server and its peers remember.
#include "tools/server/disk/starts.hpp"

#include <fcntl.h>
#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <span>
#include <string>
#include <system_error>
#include <vector>

#include "sim/base/bytes.hpp"
#include "sim/base/hash.hpp"
#include "sim/base/ids.hpp"
#include "tools/server/disk/data_directory.hpp"
#include "tools/server/disk/descriptor.hpp"

namespace whitewater::server {

namespace {

// Each server has a slot in the file `peers`. No slot crosses a sector, so none can be torn.
constexpr std::uint64_t slot_size = 64;

const Start* find(std::span<const Start> starts, const Start& known) {
    const auto found = std::ranges::find(starts, known.token, &Start::token);
    return found == starts.end() ? nullptr : &*found;
}

// Returns true if `starts` has the known start, with at least its progress. Also returns true if no
// start is known, or if it is older than all that were kept, so that it can't be checked.
bool includes(std::span<const Start> starts, const Start& known) {
    if (const Start* const same = find(starts, known)) return same->progress >= known.progress;
    return known.number == 0 ||
           (starts.size() >= Starts::max_kept && known.number < starts.front().number);
}

}  // namespace

Bytes encode(std::span<const Start> starts) {
    Bytes bytes;
    Writer to(bytes);
    for (const Start& start : starts) {
        for (const std::uint64_t word :
             {start.number, start.token, start.progress.term, start.progress.index})
            to.u64(word);
        to.u32(checksum(ByteView(bytes).last(Start::size - 4)));
    }
    return bytes;
}

std::vector<Start> decode_starts(ByteView bytes) {
    if (bytes.size() > Starts::max_kept * Start::size) return {};
    std::vector<Start> starts(bytes.size() / Start::size);
    Reader from(bytes);
    for (Start& start : starts) {
        start = {from.u64(), from.u64(), {from.u64(), from.u64()}};
        from.u32();
    }
    if (as_text(encode(starts)) != as_text(bytes)) return {};
    return starts;
}

// Reads this server's own starts, and the latest known start of each peer. The server's own slot in
// `peers` is set only after a peer has found the folder outdated, so it means a refusal.
Starts::Starts(DataDirectory& directory)
    : directory_(directory), peers_(directory.path() / "peers", O_RDWR | O_CREAT) {
    if (std::filesystem::exists(directory.path() / "starts")) {
        const Descriptor file(directory.path() / "starts", O_RDONLY);
        Bytes bytes(std::min<std::uint64_t>(file.size(), max_kept * Start::size));
        file.read(0, bytes);
        own_ = decode_starts(bytes);
        if (own_.empty()) throw directory.damage("the file 'starts' has a wrong checksum");
    }
    for (const NodeId server : NodeSet::first(max_nodes)) {
        Bytes slot(Start::size);
        peers_.read(server.value * slot_size, slot);
        // A slot that was never written, or is damaged, yields no start.
        for (const Start& start : decode_starts(slot)) latest_[server] = start;
    }
    const Start own_slot = latest_of(directory.manifest().server);
    if (own_slot.number != 0) throw refusal(own_slot);
}

void Starts::begin(AcknowledgedProgress recovered) {
    if (!own_.empty()) own_.back().progress = recovered;
    if (own_.size() == max_kept) own_.erase(own_.begin());
    own_.push_back({directory_.manifest().starts, random_number()});
    directory_.replace("starts", encode(own_));
}

bool Starts::advance(AcknowledgedProgress promised) {
    if (promised <= own_.back().progress) return false;
    own_.back().progress = promised;
    return true;
}

bool Starts::admit(NodeId peer, std::span<const Start> told) {
    if (!includes(told, latest_of(peer))) return false;
    remember(peer, told.back());
    return true;
}

Start Starts::latest_of(NodeId peer) const {
    return latest_.contains(peer) ? latest_.at(peer) : Start();
}

void Starts::verify(const Start& known) {
    if (includes(own_, known)) return;
    remember(directory_.manifest().server, known);
    throw refusal(known);
}

// Writes a server's latest start to the file `peers`. Progress changes with each write to the log,
// so only a new start is synced. Errors are ignored: an outdated slot never causes a wrong refusal,
// and a server with a full disk must still forward requests.
void Starts::remember(NodeId server, const Start& start) {
    const bool is_new = latest_of(server).token != start.token;
    latest_[server] = start;
    try {
        peers_.write(server.value * slot_size, encode(std::span(&start, 1)));
        if (is_new) peers_.sync();
    } catch (const std::system_error&) {
        return;
    }
}

// Returns the message for a folder that is older than the start `known`, which a peer remembers.
Refusal Starts::refusal(const Start& known) const {
    // Either the folder lacks that start altogether, or it has the start with less progress.
    const std::string lacking =
        find(own_, known) == nullptr
            ? fmt::format("of a later start of this server, number {}", known.number)
            : fmt::format(
                  "that this server acknowledged a longer log or a later term than it has "
                  "now (entry {} in term {})",
                  known.progress.index, known.progress.term);
    return Refusal{fmt::format(
        "the data in {} is outdated: a peer knows {}. Perhaps the folder was restored from a copy, "
        "or a copy of it has run elsewhere. This server could lose acknowledged writes, so it "
        "refuses to run. Put back its latest folder, or restore all servers from copies that were "
        "taken while all were stopped. The cluster goes on without it as long as a majority runs",
        directory_.path().string(), lacking)};
}

}  // namespace whitewater::server
