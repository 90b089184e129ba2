// Decides which bytes of a store's files may rot.
#include "sim/disk/file_system/write_history.hpp"

#include <algorithm>
#include <limits>
#include <ranges>

namespace whitewater::sim {

namespace {

constexpr std::uint64_t no_limit = std::numeric_limits<std::uint64_t>::max();

// Returns the size of a write without its padding. A write of nothing but zeros holds no record.
std::uint64_t size_without_padding(const Bytes& data) {
    std::size_t size = data.size();
    while (size > 0 && data[size - 1] == 0) --size;
    return size == 0 || data.size() - size >= shortest_padding ? size : data.size();
}

}  // namespace

std::optional<Seq> WriteHistory::WrittenFile::synced_at(Seq event) const {
    const auto covering = std::ranges::partition_point(
        syncs, [event](const SyncEvents& sync) { return sync.begun < event; });
    if (covering == syncs.end()) return std::nullopt;
    return covering->ended;
}

std::optional<Range<Seq>> WriteHistory::WrittenFile::durable_writes() const {
    std::optional<Range<Seq>> events;
    for (const auto& [begin, extent] : extents) {
        if (!synced_at(extent.written)) continue;
        if (!events) events.emplace(extent.written);
        events->min = std::min(events->min, extent.written);
        events->max = std::max(events->max, extent.written);
    }
    return events;
}

void WriteHistory::WrittenFile::erase(std::uint64_t begin, std::uint64_t end) {
    for (const std::uint64_t border : {begin, end}) {
        const auto after = extents.lower_bound(border);
        if (after == extents.begin()) continue;
        Extent& crossing = std::prev(after)->second;
        if (crossing.end <= border) continue;
        extents.emplace(border, crossing);
        crossing.end = border;
    }
    extents.erase(extents.lower_bound(begin), extents.lower_bound(end));
}

void WriteHistory::WrittenFile::forget_unsynced(Seq before) {
    std::erase_if(extents, [&](const auto& extent) {
        return extent.second.written < before && !synced_at(extent.second.written);
    });
}

void WriteHistory::change(const FileChange& change, Seq event, const FileTree& files) {
    if (change.is_of_name()) {
        std::erase_if(files_, [&](const auto& file) { return files.find(file.first) == nullptr; });
        if (change.kind == FileChange::Kind::rename)
            note_rename(files.find(change.name), event, files);
        return;
    }
    files_[change.file].changed = event;
    if (change.kind == FileChange::Kind::write) return add_write(change, event);
    files_[change.file].erase(change.offset, no_limit);
}

void WriteHistory::add_write(const FileChange& write, Seq event) {
    WrittenFile& file = files_[write.file];
    file.erase(write.offset, write.offset + write.data.size());
    const std::uint64_t size = size_without_padding(write.data);
    if (size > 0) file.extents[write.offset] = {write.offset + size, event};
}

void WriteHistory::note_rename(FileNumber moved, Seq event, const FileTree& files) {
    files_[moved].renamed = event;
    for (const auto& [name, number] : files.find(moved)->names) note_rename(number, event, files);
}

void WriteHistory::end_sync(FileNumber file, SyncEvents sync) {
    const auto known = files_.find(file);
    if (known == files_.end()) return;
    std::vector<SyncEvents>& syncs = known->second.syncs;
    // A sync that a later one has overtaken covers nothing new.
    if (syncs.empty() || syncs.back().begun < sync.begun) syncs.push_back(sync);
}

void WriteHistory::fail_sync(FileNumber file, Seq begun) {
    if (files_.contains(file)) files_.at(file).forget_unsynced(begun);
}

void WriteHistory::lose_power() {
    for (auto& [number, file] : files_) file.forget_unsynced(no_limit);
}

// Returns true if the store can know that even the file's last write was whole.
bool WriteHistory::is_finished(const WrittenFile& file, DiskRots::Area area,
                               const std::vector<FileNumber>& siblings) const {
    const std::optional<Seq> synced = file.synced_at(file.changed);
    if (!synced) return false;
    // A rename proves nothing for a log. n1 compacts by writing `log.tmp`, and renames it to `log`.
    // Its next start can't tell whether the last record came with the rename, or by a torn append.
    if (area != DiskRots::Area::log && file.renamed > *synced) return true;
    for (const auto& [number, other] : files_) {
        const bool is_sibling = std::ranges::contains(siblings, number);
        if (!is_sibling && area != DiskRots::Area::snapshot) continue;
        const std::optional<Range<Seq>> writes = other.durable_writes();
        if (!writes) continue;
        // A store that writes its snapshot in place notes that elsewhere, or goes on with its log.
        // Other files are finished only by a successor, and not by one that grew beside them.
        const Seq evidence = area == DiskRots::Area::snapshot ? writes->max : writes->min;
        if (evidence > *synced) return true;
    }
    return false;
}

// In a file that isn't finished, bytes are settled if a durable write follows them that began after
// their sync had ended. n1 writes the records 7 and 8, and syncs once. A power loss could have torn
// 7 and kept 8, so 8 settles nothing. Neither do the old records at the end of a recycled file.
std::vector<Range<std::uint64_t>> WriteHistory::settled_bytes(
    FileNumber file, DiskRots::Area area, const std::vector<FileNumber>& siblings) const {
    const auto known = files_.find(file);
    if (known == files_.end()) return {};
    const WrittenFile& history = known->second;
    std::vector<Range<std::uint64_t>> settled;
    Seq newest_follower = is_finished(history, area, siblings) ? no_limit : 0;
    for (const auto& [begin, extent] : std::views::reverse(history.extents)) {
        const std::optional<Seq> synced = history.synced_at(extent.written);
        if (!synced) continue;
        if (*synced < newest_follower) settled.emplace_back(begin, extent.end - 1);
        newest_follower = std::max(newest_follower, extent.written);
    }
    std::ranges::reverse(settled);
    return settled;
}

}  // namespace whitewater::sim
