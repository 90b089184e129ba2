// Writes, syncs and reads of a machine's files.
#include "sim/disk/disk.hpp"

#include <algorithm>

#include "sim/disk/crash.hpp"

namespace whitewater::sim {

Disk::Disk(std::uint64_t seed, NodeId node, const DiskSettings& settings)
    : key_(Key(seed).with("disk").with(node.value)), settings_(settings) {}

Disk::File& Disk::at(std::uint8_t file) {
    if (file >= files_.size()) files_.resize(std::size_t{file} + 1);
    return files_[file];
}

void Disk::install(std::uint8_t number, ByteView bytes) {
    File& file = at(number);
    file.durable.write(0, bytes);
    file.end = bytes.size();
}

void Disk::back_up() {
    backup_.clear();
    for (const File& file : files_)
        backup_.emplace_back(file.durable.begin(), file.durable.bytes());
}

void Disk::restore() {
    wipe();
    for (const auto& [offset, bytes] : backup_) {
        File& file = files_.emplace_back();
        file.durable.discard_before(offset);
        file.durable.write(offset, bytes);
        file.end = file.durable.size();
    }
}

void Disk::write(std::uint8_t number, std::uint64_t offset, ByteView bytes) {
    File& file = at(number);
    file.pending.push_back({offset, bytes.size()});
    file.pending_bytes.append(bytes);
    file.end = std::max(file.end, offset + bytes.size());
}

void Disk::truncate(std::uint8_t number, std::uint64_t size) {
    File& file = at(number);
    file.durable.truncate(size);
    file.end = size;
}

Disk::Sync Disk::begin_sync(std::uint8_t number, Time now, Duration slower_by) {
    File& file = at(number);
    const std::uint64_t nth = file.syncs.count({0, file.end});
    const Key key = key_.with(number).with(file.end).with(nth);
    const Duration latency = uniform(key, settings_.sync_min, settings_.sync_max);
    file.last_sync_ends = std::max(file.last_sync_ends, now + latency + slower_by);
    return {file.applied + file.pending.size(), file.pending_bytes.size(), file.last_sync_ends};
}

std::uint64_t Disk::end_sync(std::uint8_t number, const Sync& sync) {
    File& file = at(number);
    return sync.writes > file.applied ? apply_first(file, sync.writes - file.applied) : 0;
}

[[gnu::noinline]] void Disk::fail_sync(std::uint8_t number, const Sync& sync) {
    File& file = at(number);
    for (; file.applied < sync.writes; ++file.applied) {
        file.pending_bytes.pop_front(file.pending.front().size);
        file.pending.pop_front();
    }
    file.end = file.durable.size();
    for (const Write& write : file.pending)
        file.end = std::max(file.end, write.offset + write.size);
}

void Disk::rot(std::uint8_t number, const std::vector<Range<std::uint64_t>>& offsets) {
    const Key key = key_.with("rot").with(rots_++);
    const Range<std::uint64_t> range = offsets[uniform(key.with("range"), 0, offsets.size() - 1)];
    const std::uint64_t offset = uniform(key.with("byte"), range.min, range.max);
    FileImage& image = at(number).durable;
    const auto flipped = static_cast<std::uint8_t>(image.bytes()[offset - image.begin()] ^
                                                   (1U << uniform(key.with("bit"), 0, 7)));
    image.write(offset, ByteView(&flipped, 1));
}

std::uint64_t Disk::apply_first(File& file, std::size_t count) {
    std::size_t at = 0;
    for (std::size_t i = 0; i < count;) {
        Write joined = file.pending[i++];  // with those that continue it, as a log's do
        while (i < count && file.pending[i].offset == joined.offset + joined.size)
            joined.size += file.pending[i++].size;
        file.durable.write(joined.offset, file.pending_bytes.subspan(at, joined.size));
        at += joined.size;
    }
    file.pending.pop_front(count);
    file.pending_bytes.pop_front(at);
    file.applied += count;
    return at;
}

std::vector<Disk::Loss> Disk::crash(CrashStyle style) {
    const Key key = key_.with("crash").with(crashes_++);
    std::vector<Loss> losses;
    for (std::size_t number = 0; number < files_.size(); ++number) {
        File& file = files_[number];
        file.last_sync_ends = Time{};
        if (file.pending.empty()) continue;
        const std::uint64_t unsynced = file.pending_bytes.size();
        const std::uint64_t survived = survive(file, key.with(number), style);
        losses.push_back({static_cast<std::uint8_t>(number), unsynced, survived});
    }
    return losses;
}

std::uint64_t Disk::survive(File& file, Key key, CrashStyle style) const {
    std::vector<PendingWrite> writes;
    std::size_t at = 0;
    for (const Write& write : file.pending) {
        writes.push_back({write.offset, file.pending_bytes.subspan(at, write.size)});
        at += write.size;
    }
    const std::uint64_t survived =
        apply_survivors(file.durable, writes, {key, style, settings_.sector});
    file.applied += file.pending.size();
    file.pending.clear();
    file.pending_bytes.clear();
    file.end = file.durable.size();
    return survived;
}

Bytes Disk::read(std::uint8_t number) const {
    if (number >= files_.size()) return {};
    const File& file = files_[number];
    if (file.pending.empty()) return file.durable.bytes();
    FileImage image;
    image.discard_before(file.durable.begin());
    image.write(image.begin(), file.durable.bytes());
    std::size_t at = 0;
    for (const Write& write : file.pending) {
        image.write(write.offset, file.pending_bytes.subspan(at, write.size));
        at += write.size;
    }
    return image.bytes();
}

Bytes Disk::durable(std::uint8_t number) const {
    return number < files_.size() ? files_[number].durable.bytes() : Bytes();
}

std::uint64_t Disk::size(std::uint8_t number) const {
    return number < files_.size() ? files_[number].end : 0;
}

std::uint64_t Disk::unsynced_bytes() const {
    std::uint64_t bytes = 0;
    for (const File& file : files_) bytes += file.pending_bytes.size();
    return bytes;
}

}  // namespace whitewater::sim
