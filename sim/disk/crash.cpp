// Draws which unsynced bytes survive a crash.
#include "sim/disk/crash.hpp"

#include <algorithm>
#include <map>

namespace whitewater::sim {

namespace {

// A sector that pending writes touch.
struct Dirty {
    std::uint64_t writes = 0;     // the number of writes that touch it
    std::uint64_t survivors = 0;  // how many of these survive, oldest first
    std::uint64_t applied = 0;
    std::uint64_t begin = 0;  // the changed part, as offsets in the file
    std::uint64_t end = 0;
};
using DirtySectors = std::map<std::uint64_t, Dirty>;

// Calls `act(sector, piece)` with each part of the write that lies in one sector.
template <class Act>
void for_each_sector(const PendingWrite& write, std::uint64_t sector_size, Act act) {
    std::uint64_t at = write.offset;
    const std::uint64_t end = write.offset + write.bytes.size();
    while (at < end) {
        const std::uint64_t sector = at / sector_size;
        const std::uint64_t next = std::min(end, (sector + 1) * sector_size);
        act(sector, PendingWrite{at, write.bytes.subspan(at - write.offset, next - at)});
        at = next;
    }
}

DirtySectors dirty_sectors(const std::vector<PendingWrite>& writes, std::uint64_t sector_size) {
    DirtySectors sectors;
    for (const PendingWrite& write : writes) {
        for_each_sector(write, sector_size, [&](std::uint64_t sector, const PendingWrite& piece) {
            Dirty& dirty = sectors[sector];
            const std::uint64_t end = piece.offset + piece.bytes.size();
            dirty.begin = dirty.writes == 0 ? piece.offset : std::min(dirty.begin, piece.offset);
            dirty.end = std::max(dirty.end, end);
            ++dirty.writes;
        });
    }
    return sectors;
}

// Applies the first `limit` bytes of the writes, oldest write first.
std::uint64_t apply_stream(FileImage& durable, const std::vector<PendingWrite>& writes,
                           std::uint64_t limit) {
    std::uint64_t left = limit;
    for (const PendingWrite& write : writes) {
        const std::uint64_t size = std::min<std::uint64_t>(left, write.bytes.size());
        if (size > 0) durable.write(write.offset, write.bytes.first(size));
        left -= size;
    }
    return limit - left;
}

std::uint64_t draw_prefix(Key key, const std::vector<PendingWrite>& writes) {
    const bool on_boundary = chance(key.with("boundary"), Ratio::percent(50));
    const std::uint64_t whole = uniform(key.with("writes"), 0, writes.size());
    std::uint64_t total = 0;
    std::uint64_t boundary = 0;
    for (std::size_t i = 0; i < writes.size(); ++i) {
        total += writes[i].bytes.size();
        if (i < whole) boundary = total;
    }
    return on_boundary ? boundary : uniform(key.with("byte"), 0, total);
}

// Applies the first `survivors` writes of each sector.
std::uint64_t apply_sectors(FileImage& durable, const std::vector<PendingWrite>& writes,
                            DirtySectors& sectors, std::uint64_t sector_size) {
    std::uint64_t survived = 0;
    for (const PendingWrite& write : writes) {
        for_each_sector(write, sector_size, [&](std::uint64_t sector, const PendingWrite& piece) {
            Dirty& dirty = sectors.find(sector)->second;
            if (dirty.applied++ >= dirty.survivors) return;
            durable.write(piece.offset, piece.bytes);
            survived += piece.bytes.size();
        });
    }
    return survived;
}

// Draws the sector that is torn. Returns the end if no sector can be.
DirtySectors::iterator draw_torn(Key key, DirtySectors& sectors) {
    std::vector<DirtySectors::iterator> candidates;
    for (auto it = sectors.begin(); it != sectors.end(); ++it)
        if (it->second.end - it->second.begin >= 2) candidates.push_back(it);
    if (candidates.empty()) return sectors.end();
    return candidates[static_cast<std::size_t>(uniform(key, 0, candidates.size() - 1))];
}

// Applies the newest bytes from the offset `begin` up to `cut`. REQUIRES: no write was applied
// there.
std::uint64_t apply_torn(FileImage& durable, const std::vector<PendingWrite>& writes,
                         std::uint64_t begin, std::uint64_t cut) {
    std::uint64_t survived = 0;
    for (const PendingWrite& write : writes) {
        const std::uint64_t from = std::max(begin, write.offset);
        const std::uint64_t to = std::min<std::uint64_t>(cut, write.offset + write.bytes.size());
        if (from >= to) continue;
        durable.write(from, write.bytes.subspan(from - write.offset, to - from));
        survived += to - from;
    }
    return survived;
}

// Fills the sector with random bytes. REQUIRES: no write was applied to the file.
void garble(FileImage& durable, const Dirty& dirty, const CrashDraw& draw) {
    const std::uint64_t first = dirty.begin - dirty.begin % draw.sector_size;
    const std::uint64_t begin = dirty.begin >= durable.size() ? dirty.begin : first;
    const std::uint64_t end = std::clamp(durable.size(), dirty.end, first + draw.sector_size);
    const Key key = draw.key.with("garbage");
    Bytes garbage;
    for (std::uint64_t at = begin; at < end; ++at)
        garbage.push_back(static_cast<std::uint8_t>(key.with(at).bits()));
    durable.write(begin, garbage);
}

std::uint64_t apply_any(FileImage& durable, const std::vector<PendingWrite>& writes,
                        const CrashDraw& draw) {
    DirtySectors sectors = dirty_sectors(writes, draw.sector_size);
    for (auto& [sector, dirty] : sectors)
        dirty.survivors = uniform(draw.key.with("sector").with(sector), 0, dirty.writes);
    const auto torn =
        draw.style != CrashStyle::any ? draw_torn(draw.key.with("torn"), sectors) : sectors.end();
    std::uint64_t survived = 0;
    if (torn != sectors.end()) {
        Dirty& dirty = torn->second;
        dirty.survivors = 0;
        const Key key = draw.key.with("cut").with(torn->first);
        const std::uint64_t cut = uniform(key, dirty.begin + 1, dirty.end - 1);
        if (draw.style == CrashStyle::garbling)
            garble(durable, dirty, draw);
        else
            survived = apply_torn(durable, writes, dirty.begin, cut);
    }
    return survived + apply_sectors(durable, writes, sectors, draw.sector_size);
}

}  // namespace

std::uint64_t apply_survivors(FileImage& durable, const std::vector<PendingWrite>& writes,
                              const CrashDraw& draw) {
    switch (draw.style) {
        case CrashStyle::losing:
            return 0;
        case CrashStyle::keeping:
        case CrashStyle::killed:
        case CrashStyle::stopped:
            return apply_stream(durable, writes, UINT64_MAX);
        case CrashStyle::prefix:
            return apply_stream(durable, writes, draw_prefix(draw.key, writes));
        case CrashStyle::any:
        case CrashStyle::tearing:
        case CrashStyle::garbling:
            return apply_any(durable, writes, draw);
    }
    return 0;
}

}  // namespace whitewater::sim
