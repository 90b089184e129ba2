// Damages a program's own files: flips a bit, cuts off an end, or removes a file.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <ranges>
#include <utility>

#include "sim/base/text.hpp"
#include "sim/disk/file_system/file_record.hpp"
#include "sim/trace/fault_events.hpp"
#include "sim/world/world_state.hpp"

namespace whitewater::sim {

namespace {

using Area = DiskRots::Area;

// A file that a fault can damage.
struct DamageTarget {
    FileTree::PathEntry file;
    std::vector<Range<std::uint64_t>> settled{};  // the offsets at which a bit may flip
};

// One damage, as a change of the files and as the fields of its event.
struct DrawnDamage {
    FileChange change;
    Record event;
    std::string path;
};

// Returns the files, but not the folders, that match one of the patterns. The newest comes last.
std::vector<FileTree::PathEntry> files_matching(const FileTree& files,
                                                const std::vector<std::string>& patterns) {
    std::vector<FileTree::PathEntry> found = files.list();
    std::erase_if(found, [&](const FileTree::PathEntry& entry) {
        return files.find(entry.number)->is_folder ||
               std::ranges::none_of(patterns, [&](const std::string& pattern) {
                   return matches_pattern(entry.path, pattern);
               });
    });
    std::ranges::stable_sort(found, {}, &FileTree::PathEntry::number);
    return found;
}

bool is_selected(const FileTree::PathEntry& file, const DiskRots& rot) {
    return rot.files.is_empty() || matches_pattern(file.path, rot.files.c_str());
}

std::string_view folder_in(std::string_view path) {
    return path.substr(0, path.rfind('/') + 1);
}

std::vector<DamageTarget> targets_of_flip(const OwnFiles& disk, const DiskRots& rot,
                                          const CheckedFiles& checked) {
    if (!checked.contains(rot.area)) return {};
    const auto files = files_matching(disk.record.files(), checked.at(rot.area));
    std::vector<DamageTarget> targets;
    for (const FileTree::PathEntry& file : files) {
        if (!is_selected(file, rot)) continue;
        std::vector<FileNumber> siblings;
        for (const FileTree::PathEntry& other : files)
            if (other.number != file.number && folder_in(other.path) == folder_in(file.path))
                siblings.push_back(other.number);
        DamageTarget target{file, disk.history.settled_bytes(file.number, rot.area, siblings)};
        if (!target.settled.empty()) targets.push_back(std::move(target));
    }
    return targets;
}

// Returns the size of a file without the zeros that a store has preallocated at its end.
std::uint64_t size_of_data(const FileTree::File& file) {
    for (const auto& [position, block] : std::views::reverse(file.blocks)) {
        std::size_t used = FileTree::block_size;
        while (used > 0 && (*block)[used - 1] == 0) --used;
        if (used == 0) continue;
        const std::uint64_t end = position * FileTree::block_size + used;
        return file.size - end < shortest_padding ? file.size : end;
    }
    return 0;
}

// Returns the files that the fault can damage now. The newest comes last.
std::vector<DamageTarget> targets_of(const OwnFiles& disk, const MachineFault& damage,
                                     const CheckedFiles& checked) {
    if (const auto* rot = std::get_if<DiskRots>(&damage))
        return targets_of_flip(disk, *rot, checked);
    const auto& loss = std::get<DiskLoses>(damage);
    const FileTree& files = disk.record.files();
    std::vector<DamageTarget> targets;
    for (const FileTree::PathEntry& file : files_matching(files, {loss.files.c_str()}))
        if (loss.part == DiskLoses::Part::file || size_of_data(*files.find(file.number)) > 0)
            targets.push_back({file});
    return targets;
}

Record damage_event(FileDamage::Kind kind, std::uint64_t offset, std::uint64_t amount) {
    return {
        .kind = Kind::file_damaged, .label = std::to_underlying(kind), .a = offset, .b = amount};
}

// Half of the flips hit the newest file, because a store may never read its older ones again.
DrawnDamage draw_flip(const std::vector<DamageTarget>& targets, const FileTree& files, Key key) {
    const std::uint64_t last = targets.size() - 1;
    const std::uint64_t first = chance(key.with("newest"), Ratio::percent(50)) ? last : 0;
    const DamageTarget& target = targets[uniform(key.with("file"), first, last)];
    const Range<std::uint64_t> range =
        target.settled[uniform(key.with("range"), 0, target.settled.size() - 1)];
    const std::uint64_t offset = uniform(key.with("byte"), range.min, range.max);
    const std::uint64_t bit = uniform(key.with("bit"), 0, 7);
    const FileTree::Block& block =
        files.find(target.file.number)->blocks.at(offset / FileTree::block_size);
    const auto flipped =
        static_cast<std::uint8_t>((*block)[offset % FileTree::block_size] ^ (1U << bit));
    return {{FileChange::Kind::write, target.file.number, {}, {}, offset, {flipped}},
            damage_event(FileDamage::Kind::bit, offset, bit),
            target.file.path};
}

// A drawn loss takes a part of a record, a few records, or any part of the file.
DrawnDamage draw_lost_end(const FileTree::PathEntry& file, std::uint64_t size,
                          std::uint64_t demanded, Key key) {
    const std::array<std::uint64_t, 3> limits{16, 512, size};
    const std::uint64_t limit = std::min(size, limits[uniform(key.with("limit"), 0, 2)]);
    const std::uint64_t lost =
        demanded == 0 ? uniform(key.with("bytes"), 1, limit) : std::min(demanded, size);
    return {{FileChange::Kind::resize, file.number, {}, {}, size - lost},
            damage_event(FileDamage::Kind::end, size - lost, lost),
            file.path};
}

DrawnDamage draw_damage(const MachineFault& damage, const std::vector<DamageTarget>& targets,
                        const FileTree& files, Key key) {
    const auto* loss = std::get_if<DiskLoses>(&damage);
    if (loss == nullptr) return draw_flip(targets, files, key);
    const FileTree::PathEntry& newest = targets.back().file;
    const FileTree::File& file = *files.find(newest.number);
    if (loss->part == DiskLoses::Part::end)
        return draw_lost_end(newest, size_of_data(file), loss->bytes, key);
    const auto name = std::ranges::find_if(
        file.links, [&](const FileName& link) { return files.path_of(link) == newest.path; });
    return {{FileChange::Kind::unlink, newest.number, *name},
            damage_event(FileDamage::Kind::file, 0, file.size),
            newest.path};
}

// Returns "its files are 'log', 'meta'".
std::string existing_files(const FileTree& files) {
    constexpr std::size_t most = 20;
    const std::vector<FileTree::PathEntry> all = files_matching(files, {"*"});
    if (all.empty()) return "it has no files";
    std::vector<std::string> paths;
    for (std::size_t i = all.size() - std::min(all.size(), most); i < all.size(); ++i)
        paths.push_back(fmt::format("'{}'", printable(all[i].path)));
    return fmt::format("its {}files are {}", all.size() > most ? "newest " : "",
                       fmt::join(paths, ", "));
}

}  // namespace

bool World::State::can_damage(const Host& host, const MachineFault& damage) const {
    return !targets_of(*host.files, damage, settings.checked_files).empty();
}

// Does the damage that waits for this machine, which is down. The page cache is written back with
// it, so that a killed process and a machine without power find the same at their next start.
void World::State::damage_files(Host& host) {
    const NodeId id = host.machine.id();
    OwnFiles& disk = *host.files;
    for (const PendingDamage& pending : std::exchange(host.pending_damage, {})) {
        const auto targets = targets_of(disk, pending.fault, settings.checked_files);
        if (targets.empty()) continue;
        const Key key = Key(settings.seed).with("damage").with(id.value).with(++host.damage_count);
        DrawnDamage drawn = draw_damage(pending.fault, targets, disk.record.files(), key);
        drawn.event.node = id;
        const CausedBy fault(cause, pending.on);
        const Seq event = record(Record(drawn.event), {}, drawn.path);
        if (std::holds_alternative<DiskLoses>(pending.fault)) {
            disk.history.change(drawn.change, event, disk.record.files());
            ++disk.cuts;
        }
        disk.record.change(drawn.change, event, now, drawn.path);
        disk.record.save_everything(event + 1);
        ++fired[pending.ordinal - 1];
        host.damage = damage_words(drawn.event, drawn.path);
        file_damage.push_back({id, now, host.damage});
    }
}

std::string World::why_undamaged(NodeId id, const MachineFault& damage) const {
    const Host& host = state_->host(id);
    if (!host.files) return {};
    const std::string name = name_of(id);
    if (state_->can_damage(host, damage))
        return name + " didn't go down while it had such a file; add 'crash' and 'restart'";
    const std::string files = existing_files(host.files->record.files());
    if (const auto* loss = std::get_if<DiskLoses>(&damage))
        return fmt::format("{} had no such file{}; {}", name,
                           loss->part == DiskLoses::Part::end ? " with data" : "", files);
    const auto& rot = std::get<DiskRots>(damage);
    const CheckedFiles& checked = state_->settings.checked_files;
    if (!checked.contains(rot.area)) return "the adapter declares no checked files of that kind";
    const std::string patterns = printable(fmt::to_string(fmt::join(checked.at(rot.area), " ")));
    const auto matching = files_matching(host.files->record.files(), checked.at(rot.area));
    if (std::ranges::none_of(
            matching, [&rot](const FileTree::PathEntry& file) { return is_selected(file, rot); }))
        return fmt::format("{} had no such file among the checked ones, '{}'; {}", name, patterns,
                           files);
    return fmt::format("{} had no bytes in '{}' that a later write shows to be whole; {}", name,
                       patterns, files);
}

}  // namespace whitewater::sim
