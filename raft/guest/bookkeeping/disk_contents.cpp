// Applies a guest's saves to the contents of its disk, and encodes them as bytes.
#include "raft/guest/bookkeeping/disk_contents.hpp"

#include <algorithm>
#include <span>

#include "raft/guest/adapter.hpp"
#include "sim/base/bytes.hpp"

namespace whitewater::raft::guest {

void DiskContents::apply(const ww_save& save) {
    if (save.snapshot.index != 0) save_snapshot(save);
    hard_state_ = {{save.term}, {save.voted_for}};
    if (save.compact_index != 0) compact({save.compact_index});
    if (save.first_index != 0) replace_entries(save);
    for (const ww_key& pair : std::span(save.keys, save.key_count)) {
        const std::string key(as_text(view_of(pair.key)));
        if (pair.value.size == 0)
            keys_.erase(key);
        else
            keys_[key] = as_text(view_of(pair.value));
    }
}

void DiskContents::save_snapshot(const ww_save& save) {
    const EntryId last{{save.snapshot.term}, {save.snapshot.index}};
    const ByteView state = view_of(save.snapshot.state);
    state_ = SealedState::open(state, last.index);
    snapshot_ = Snapshot(last, state_.contents.log_hash(), state, view_of(save.snapshot.metadata));
    if (save.keeps_log != 0) return;
    if (continues_snapshot()) return compact(last.index);
    entries_.clear();
    data_.clear();
    first_ = next(last.index);
}

void DiskContents::compact(Index up_to) {
    for (; first_ <= up_to && !entries_.empty(); first_ = next(first_)) entries_.pop_front();
    first_ = std::max(first_, next(up_to));
    free_unused_data();
}

// Frees the bytes of compacted entries. It waits until half of `data_` is unused, so that each byte
// moves only a few times.
void DiskContents::free_unused_data() {
    const std::size_t unused = entries_.empty() ? data_.size() : entries_.front().begin;
    if (unused <= data_.size() / 2) return;
    data_.erase(data_.begin(), data_.begin() + static_cast<std::ptrdiff_t>(unused));
    for (StoredEntry& entry : entries_) entry.begin -= unused;
}

// Replaces the log from `save.first_index` on. Entries that a snapshot has replaced don't come
// back. If the save leaves a gap, the entries before the gap are dropped.
void DiskContents::replace_entries(const ww_save& save) {
    Index index{save.first_index};
    if (index > next(last()) && save.entry_count > 0) compact(previous(index));
    for (; !entries_.empty() && last() >= index; entries_.pop_back())
        data_.resize(entries_.back().begin);
    // The log began at 10, and the save truncates it from 7 on. The empty log now begins at 7, or
    // right after the snapshot if that covers entry 7.
    if (save.entry_count == 0 && index < first_)
        first_ = std::max(index, std::min(first_, next(snapshot_.last().index)));
    for (const ww_entry& entry : std::span(save.entries, save.entry_count)) {
        const ByteView data = view_of(entry.data);
        // If this lowers `first_`, the truncation above has emptied the log, so no entry moves.
        if (index > snapshot_.last().index) first_ = std::min(first_, index);
        if (index >= first_) {
            entries_.push_back({entry.term, entry.kind, entry.tag, data_.size(), data.size()});
            data_.append_range(data);
        }
        index = next(index);
    }
}

ww_entry DiskContents::at(Index index) const {
    const StoredEntry& entry = entries_[static_cast<std::size_t>(index.value - first_.value)];
    return {entry.term, entry.kind, entry.tag, {data_.data() + entry.begin, entry.size}};
}

bool DiskContents::continues_snapshot() const {
    const EntryId end = snapshot_.last();
    if (first_ > end.index) return first_ == next(end.index);
    return end.index <= last() && at(end.index).term == end.term.value;
}

// Returns the save with which an empty disk would become this one. It points into these contents.
ListedSave DiskContents::as_one_save() const {
    ListedSave save;
    save.fields.term = hard_state_.term.value;
    save.fields.voted_for = hard_state_.vote.value;
    // A guest's log may contradict its snapshot, and must survive this save even then.
    save.fields.keeps_log = 1;
    save.fields.compact_index = previous(first_).value;
    save.fields.first_index = first_.value;
    if (const EntryId end = snapshot_.last(); end.index != Index{})
        save.fields.snapshot = {end.index.value, end.term.value, bytes_of(snapshot_.state()),
                                bytes_of(snapshot_.metadata())};
    for (Index index = first_; index <= last(); index = next(index))
        save.entries.push_back(at(index));
    for (const auto& [key, value] : keys_)
        save.keys.push_back({bytes_of(as_bytes(key)), bytes_of(as_bytes(value))});
    return save;
}

// Writes and reads the fields of a save.

namespace {

// Returns the number of bytes that write_save() appends. Numbers have 8 or 4 bytes, and the length
// before each blob has 4.
std::size_t size_of(const ww_save& save) {
    std::size_t size = 4 * 8 + 4 * 4;
    if (save.snapshot.index != 0)
        size += 8 + 2 * 4 + save.snapshot.state.size + save.snapshot.metadata.size;
    for (const ww_entry& entry : std::span(save.entries, save.entry_count))
        size += 8 + 3 * 4 + entry.data.size;
    for (const ww_key& pair : std::span(save.keys, save.key_count))
        size += 2 * std::size_t{4} + pair.key.size + pair.value.size;
    return size;
}

}  // namespace

ww_save ListedSave::view() const {
    ww_save save = fields;
    save.entries = entries.data();
    save.entry_count = entries.size();
    save.keys = keys.data();
    save.key_count = keys.size();
    return save;
}

// Appends the save to `out`: the numbers first, then the snapshot, the entries, and the keys.
// read_save() and size_of() must follow the same layout.
void write_save(const ww_save& save, Bytes& out) {
    FixedWriter to = appending(size_of(save), out);
    to.u64(save.term);
    to.u64(save.first_index);
    to.u64(save.compact_index);
    to.u64(save.snapshot.index);
    to.u32(save.voted_for);
    to.u32(save.keeps_log);
    to.u32(static_cast<std::uint32_t>(save.entry_count));
    to.u32(static_cast<std::uint32_t>(save.key_count));
    if (save.snapshot.index != 0) {
        to.u64(save.snapshot.term);
        to.blob(view_of(save.snapshot.state));
        to.blob(view_of(save.snapshot.metadata));
    }
    for (const ww_entry& entry : std::span(save.entries, save.entry_count)) {
        to.u64(entry.term);
        to.u32(entry.kind);
        to.u32(entry.tag);
        to.blob(view_of(entry.data));
    }
    for (const ww_key& pair : std::span(save.keys, save.key_count)) {
        to.blob(view_of(pair.key));
        to.blob(view_of(pair.value));
    }
}

// Reads the layout of write_save(). The result points into `record`. A damaged record may claim any
// counts, so the loops end at the first failed read.
std::optional<ListedSave> read_save(ByteView record) {
    Reader from(record);
    ListedSave listed;
    ww_save& save = listed.fields;
    save.term = from.u64();
    save.first_index = from.u64();
    save.compact_index = from.u64();
    save.snapshot.index = from.u64();
    save.voted_for = from.u32();
    save.keeps_log = from.u32();
    const std::uint32_t entries = from.u32();
    const std::uint32_t keys = from.u32();
    if (save.snapshot.index != 0) {
        save.snapshot.term = from.u64();
        save.snapshot.state = bytes_of(from.blob());
        save.snapshot.metadata = bytes_of(from.blob());
    }
    // The elements in braces are evaluated from left to right, so the reads keep their order.
    while (from.ok() && listed.entries.size() < entries)
        listed.entries.push_back({from.u64(), from.u32(), from.u32(), bytes_of(from.blob())});
    while (from.ok() && listed.keys.size() < keys)
        listed.keys.push_back({bytes_of(from.blob()), bytes_of(from.blob())});
    if (!from.ok() || !from.at_end()) return std::nullopt;
    return listed;
}

}  // namespace whitewater::raft::guest
