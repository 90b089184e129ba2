// Writes and reads the fields of a save.
#include "raft/guest/bookkeeping/save_record.hpp"

#include <span>

#include "raft/guest/adapter.hpp"
#include "sim/base/fixed.hpp"

namespace whitewater::raft::guest {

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
