// Decides which changes a sync makes durable.
#include "sim/disk/file_system/file_record.hpp"

#include <algorithm>
#include <limits>
#include <ranges>

namespace whitewater::sim {

void FileSystemRecord::change(const FileChange& change, Seq event, Time now,
                              const std::string& words) {
    limit_pending(event);
    if (change.is_of_name()) return add_name({event, change, words});
    if (cached_.find(change.file) == nullptr) return;
    if (change.kind == FileChange::Kind::write) return add_write(change, event, now, words);
    add_resize({event, change, words});
}

// Makes everything durable once too many changes are pending, as Linux does with dirty pages.
// Otherwise, a store that never syncs would fill our memory.
void FileSystemRecord::limit_pending(Seq now) {
    constexpr std::uint64_t most_pending = 16'384;
    constexpr std::uint64_t count_every = 1'024;
    if (changes_since_count_ < count_every) return;
    changes_since_count_ = 0;
    std::uint64_t count = journal_.size();
    for (const auto& [number, inode] : inodes_)
        for (const auto& [position, page] : inode.pages)
            count += page.has_failed ? 0 : page.writes.size();
    if (count >= most_pending) save_everything(now);
}

void FileSystemRecord::save_everything(Seq before) {
    save_journal(before, {});
    for (auto& [number, inode] : inodes_) save_data(inode, before);
}

// Applies a change of a name to the page cache, and appends it to the journal. It notes which files
// the change concerns, because their names may mean other files by the time that it is saved.
void FileSystemRecord::add_name(Pending added) {
    using enum FileChange::Kind;
    FileChange& change = added.change;
    // The durable tree gets the file at once, but without a name, so that its data can be saved
    // first. A power loss removes the file if its name hasn't followed.
    if (change.kind == create || change.kind == create_folder) durable_.add(change);
    if (change.kind == rename) added.replaced = cached_.find(change.new_name);
    if (change.kind == unlink || change.kind == rename) {
        change.file = cached_.find(change.name);
        // As in POSIX, a rename does nothing if both names mean the same file.
        if (change.file == added.replaced) return;
        const bool stays_in_folder =
            change.kind == rename && change.name.folder == change.new_name.folder;
        added.depends_on_earlier_names =
            cached_.find(change.file)->is_folder && (!stays_in_folder || added.replaced != 0);
    }
    cached_.apply(change);
    journal_.push_back(std::move(added));
    ++changes_since_count_;
}

void FileSystemRecord::add_resize(Pending added) {
    const FileTree::File& file = *cached_.find(added.change.file);
    added.grows = added.change.offset > file.size;
    added.shrinks = added.change.offset < file.size;
    cached_.apply(added.change);
    if (added.shrinks && file.blocks.contains(added.position())) {
        added.end = (added.position() + 1) * FileTree::block_size;
        added.block = file.blocks.at(added.position());
        inodes_[added.change.file].pages[added.position()].has_failed = false;
    }
    journal_.push_back(std::move(added));
    ++changes_since_count_;
}

// Applies a write to the page cache, and keeps one pending change for each block that it touches,
// because blocks reach the disk independently.
void FileSystemRecord::add_write(const FileChange& write, Seq event, Time now,
                                 const std::string& words) {
    cached_.apply(write);
    Inode& inode = inodes_[write.file];
    // The resolution of file timestamps in Linux, with HZ=250.
    constexpr Duration tick = milliseconds(4);
    const std::int64_t timestamp = now.us / tick.us;
    if (std::exchange(inode.timestamp, timestamp) != timestamp) inode.timestamp_event = event;

    const std::uint64_t end = write.offset + write.data.size();
    for (std::uint64_t offset = write.offset; offset < end; ++changes_since_count_) {
        const std::uint64_t position = offset / FileTree::block_size;
        Page& page = inode.pages[position];
        // A new write makes the block dirty again, so the next sync no longer skips it.
        page.has_failed = false;
        page.writes.push_back({event,
                               {.kind = write.kind, .file = write.file, .offset = offset},
                               words,
                               std::min(end, (position + 1) * FileTree::block_size),
                               cached_.find(write.file)->blocks.at(position)});
        offset = page.writes.back().end;
    }
}

bool FileSystemRecord::is_overwrite(const Pending& write) const {
    const FileTree::File& file = *durable_.find(write.change.file);
    return write.end <= file.size && file.blocks.contains(write.position());
}

// Returns the event up to which the sync must save the file system's journal; 0 if it needs none of
// it. That is the last change of the synced file that needs the journal: its creation, a new size,
// or a new block. For fsync, but not for fdatasync, its names and its timestamp count, too.
Seq FileSystemRecord::journal_forced_by(const Sync& sync) const {
    const FileTree::File* file = durable_.find(sync.file);
    if (file == nullptr) return 0;
    const bool is_full = sync.kind == FileChange::Kind::sync || file->is_folder;
    Seq last = 0;
    // The smallest size to which a pending truncation has cut the file.
    std::uint64_t shortest = std::numeric_limits<std::uint64_t>::max();
    for (const Pending& pending : journal_) {
        if (pending.event > sync.begun) break;
        if (pending.change.file != sync.file && pending.replaced != sync.file &&
            !pending.is_in(sync.file))
            continue;
        if (pending.shrinks) shortest = std::min(shortest, pending.change.offset);
        if (is_full || pending.change.kind == FileChange::Kind::create || pending.grows ||
            pending.shrinks)
            last = pending.event;
    }
    const auto inode = inodes_.find(sync.file);
    if (inode == inodes_.end()) return last;
    if (is_full) last = std::max(last, std::min(inode->second.timestamp_event, sync.begun));
    // A write beyond a pending truncation makes the file grow again. It needs the journal, although
    // it looks like an overwrite of the durable file.
    for (const auto& [position, page] : inode->second.pages)
        for (const Pending& write : page.writes)
            if (write.event < sync.begun && (write.end > shortest || !is_overwrite(write)))
                last = std::max(last, write.event);
    return last;
}

// Returns the changes of names up to the event `forced` that POSIX doesn't promise to save. A sync
// of the folder `synced` saves only the names in it, and the earlier changes on which those build.
std::set<Seq> FileSystemRecord::names_left_by_posix(FileNumber synced, Seq forced) const {
    std::set<Seq> left;
    RelatedNames saved;
    for (const Pending& pending : std::views::reverse(journal_)) {
        if (pending.event > forced || !pending.change.is_of_name()) continue;
        if (!pending.is_in(synced) && !saved.includes(pending))
            left.insert(left.begin(), pending.event);
        else if (pending.depends_on_earlier_names)
            break;
        else
            saved.add(pending);
    }
    return left;
}

void FileSystemRecord::end_sync(const Sync& sync) {
    const Seq forced = journal_forced_by(sync);
    save_journal(forced,
                 model_ == Model::posix ? names_left_by_posix(sync.file, forced) : std::set<Seq>{});
    if (inodes_.contains(sync.file)) save_data(inodes_.at(sync.file), sync.begun);
}

void FileSystemRecord::fail_sync(const Sync& sync) {
    if (!inodes_.contains(sync.file)) return;
    for (auto& [position, page] : inodes_.at(sync.file).pages)
        if (!page.writes.empty() && page.writes.back().event < sync.begun) page.has_failed = true;
}

// Makes the changes of names and sizes up to the event `last` durable. It saves no appended block,
// because such a block enters the journal only when its data is written back.
void FileSystemRecord::save_journal(Seq last, const std::set<Seq>& except) {
    for (Pending& pending : journal_) {
        if (pending.event > last) break;
        pending.is_in_journal = true;
        if (except.contains(pending.event)) continue;
        save(pending);
        if (pending.shrinks) truncate_writes(pending);
        for (const FileNumber number : {pending.change.file, pending.replaced})
            if (durable_.find(number) == nullptr) inodes_.erase(number);
    }
    std::erase_if(journal_, [&](const Pending& pending) {
        return pending.event <= last && !except.contains(pending.event);
    });
}

void FileSystemRecord::save_data(Inode& inode, Seq before) {
    for (auto& [position, page] : inode.pages) {
        if (page.has_failed) continue;
        auto write = page.writes.begin();
        for (; write != page.writes.end() && write->event < before; ++write) save(*write);
        page.writes.erase(page.writes.begin(), write);
    }
    std::erase_if(inode.pages, [](const auto& page) { return page.second.writes.empty(); });
}

void FileSystemRecord::save(const Pending& pending) {
    const FileChange& change = pending.change;
    if (change.is_of_name()) return durable_.change_name(change);
    if (pending.is_write()) return durable_.put(change.file, pending.end, pending.block);
    durable_.resize(change.file, change.offset);
}

// Trims the pending writes to a size that has become durable. A program writes 100 bytes to `log`,
// cuts it to 40, and syncs another file. That saves the new size, so bytes 40 to 99 can never come
// back.
void FileSystemRecord::truncate_writes(const Pending& resize) {
    const std::uint64_t size = resize.change.offset;
    auto& pages = inodes_[resize.change.file].pages;
    for (auto page = pages.lower_bound(resize.position()); page != pages.end(); ++page) {
        std::erase_if(page->second.writes, [&](const Pending& write) {
            return write.event < resize.event && write.change.offset >= size;
        });
        for (Pending& write : page->second.writes) {
            if (write.event > resize.event) break;
            write.end = std::min(write.end, size);
            write.block = FileTree::cut(write.block, size % FileTree::block_size);
        }
    }
}

void FileSystemRecord::RelatedNames::add(const Pending& pending) {
    const FileChange& change = pending.change;
    files_.insert(change.file);
    names_.emplace(change.name.folder, change.name.text);
    if (pending.replaced != 0) files_.insert(pending.replaced);
    if (change.kind == FileChange::Kind::rename)
        names_.emplace(change.new_name.folder, change.new_name.text);
}

bool FileSystemRecord::RelatedNames::includes(const Pending& pending) const {
    const FileChange& change = pending.change;
    return files_.contains(change.file) || files_.contains(pending.replaced) ||
           names_.contains({change.name.folder, change.name.text}) ||
           names_.contains({change.new_name.folder, change.new_name.text});
}

}  // namespace whitewater::sim
