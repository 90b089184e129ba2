// Which changes a sync makes durable.
#include "sim/disk/files/file_record.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace whitewater::sim {

template <class Predicate>
void FileRecord::save_if(Predicate is_saved) {
    std::vector<Pending> left;
    bool has_open_names = false;
    for (Pending& each : pending_) {
        if (each.has_failed || !is_saved(each)) {
            has_open_names = has_open_names || each.change.is_of_name();
            left.push_back(std::move(each));
            continue;
        }
        save(each);
        if (each.shrinks) cut_writes(left, each.change);
    }
    pending_.assign(std::make_move_iterator(left.begin()), std::make_move_iterator(left.end()));
    if (has_open_names || !std::exchange(may_have_nameless_, false)) return;
    durable_.remove_nameless();
    std::erase_if(pending_, [this](const Pending& each) {
        return durable_.find(each.change.file) == nullptr;
    });
}

void FileRecord::change(const FileChange& change, Seq event, const std::string& words) {
    using enum FileChange::Kind;
    // Linux, too, writes back once much is dirty. So a store that never syncs can't fill our
    // memory.
    constexpr std::size_t most_pending = 16'384;
    if (pending_.size() >= most_pending) save_if([](const Pending&) { return true; });

    const FileTree::File* file = cached_.find(change.file);
    if (!change.is_of_name() && file == nullptr) return;
    if (change.kind == write) return add_write(change, event, words);
    Pending added{event, change, words};
    added.shrinks = change.kind == resize && change.offset < file->size;
    if (change.kind == create || change.kind == create_folder) durable_.add(change);
    if (change.kind == unlink || change.kind == rename) {
        added.change.file = cached_.find(change.name);
        may_have_nameless_ = true;
    }
    pending_.push_back(std::move(added));
    cached_.apply(change);
}

void FileRecord::add_write(const FileChange& write, Seq event, const std::string& words) {
    cached_.apply(write);
    const FileTree::File& file = *cached_.find(write.file);
    const std::uint64_t end = write.offset + write.data.size();
    for (std::uint64_t at = write.offset; at < end; at = pending_.back().end) {
        const std::uint64_t position = at / FileTree::block_size;
        if (has_failed_writes_)
            for (Pending& each : pending_)
                if (each.change.file == write.file && each.position() == position)
                    each.has_failed = false;
        pending_.push_back({event,
                            {.kind = write.kind, .file = write.file, .offset = at},
                            words,
                            std::min(end, (position + 1) * FileTree::block_size),
                            file.blocks.at(position)});
    }
}

bool FileRecord::is_overwrite(const Pending& write) const {
    const FileTree::File& file = *durable_.find(write.change.file);
    return write.end <= file.size && file.blocks.contains(write.position());
}

// Returns the last event whose place in the journal the sync must wait for; 0 if there is none.
Seq FileRecord::journal_forced_by(const Sync& sync) const {
    Seq last = 0;
    bool has_shrunk = false;
    for (const Pending& each : pending_) {
        if (each.event > sync.begun) break;
        if (each.change.file != sync.file && !each.is_in(sync.file)) continue;
        has_shrunk = has_shrunk || each.shrinks;
        const bool is_only_data = each.is_write() && !has_shrunk && is_overwrite(each);
        if (sync.kind == FileChange::Kind::sync || !is_only_data) last = each.event;
    }
    return last;
}

void FileRecord::end_sync(const Sync& sync) {
    const Seq forced = journal_forced_by(sync);
    // Under POSIX, a file that was moved into the synced folder takes its earlier names along.
    std::map<FileNumber, Seq> named_until;
    for (Pending& each : pending_) {
        if (each.event > forced || !each.change.is_of_name()) continue;
        each.is_in_journal = true;
        if (each.is_in(sync.file)) named_until[each.change.file] = each.event;
    }
    save_if([&](const Pending& each) {
        // A new block enters the journal only when its data is written back.
        if (each.is_write()) return each.change.file == sync.file && each.event < sync.begun;
        if (model_ == Model::posix && each.change.is_of_name())
            return each.event <= named_until[each.change.file];
        return each.event <= forced;
    });
}

void FileRecord::fail_sync(const Sync& sync) {
    std::set<std::uint64_t> written_again;
    for (auto each = pending_.rbegin(); each != pending_.rend(); ++each) {
        if (!each->is_write() || each->change.file != sync.file) continue;
        if (each->event > sync.begun)
            written_again.insert(each->position());
        else if (!written_again.contains(each->position()))
            each->has_failed = has_failed_writes_ = true;
    }
}

void FileRecord::save(const Pending& pending) {
    const FileChange& change = pending.change;
    if (change.is_of_name()) return durable_.change_name(change);
    if (pending.is_write()) return durable_.put(change.file, pending.end, pending.block);
    durable_.resize(change.file, change.offset);
}

// A program writes 100 bytes to `log`, cuts it to 40, and syncs another file. That saves the new
// size, so bytes 40 to 99 can never come back.
void FileRecord::cut_writes(std::vector<Pending>& earlier, const FileChange& resize) {
    const auto is_of_file = [&resize](const Pending& each) {
        return each.is_write() && each.change.file == resize.file;
    };
    std::erase_if(earlier, [&](const Pending& each) {
        return is_of_file(each) && each.change.offset >= resize.offset;
    });
    for (Pending& each : earlier) {
        if (!is_of_file(each)) continue;
        each.end = std::min(each.end, resize.offset);
        each.block =
            FileTree::cut(each.block, resize.offset - each.position() * FileTree::block_size);
    }
}

}  // namespace whitewater::sim
