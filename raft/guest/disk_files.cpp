// Writes saves as records, and replays them after a crash.
#include "raft/guest/disk_files.hpp"

#include <variant>

namespace whitewater::raft::guest {

namespace {

bool goes_back(HardState before, HardState after) {
    if (after.term != before.term) return after.term < before.term;
    return before.vote != nobody && after.vote != before.vote;
}

}  // namespace

// Rebuilds `contents` from the files that survived a crash, by replaying the checkpoint and then
// each later save. Returns the corruption if the files can't be trusted.
std::optional<Corruption> DiskFiles::recover(const DiskImage& image, DiskContents& contents,
                                             Effects& effects) {
    const auto found = raft::recover(image);
    if (const auto* corruption = std::get_if<Corruption>(&found)) return *corruption;
    const auto& recovered = std::get<Recovered>(found);
    storage_ = Storage(recovered);
    effects.log_end = recovered.log_end.offset;
    const Log& records = recovered.log;
    records_ = records.last().index;
    bool is_intact =
        records.base().index == Index{} || replay(recovered.snapshot.state(), contents);
    for (Index i = next(records.base().index); is_intact && i <= records_; i = next(i))
        is_intact = replay(records.at(i).command, contents);
    if (!is_intact) return Corruption{FileId::log, 0, "a record holds no save"};
    // A save with only a term and a vote may be in the file `meta`, and in no record. But once
    // replay() has seen either go back, `meta` is outdated, and only the records count.
    if (!has_gone_back_) {
        ww_save latest{};
        latest.term = recovered.hard_state.term.value;
        latest.voted_for = recovered.hard_state.vote.value;
        contents.apply(latest);
    }
    hard_state_ = contents.hard_state();
    return std::nullopt;
}

bool DiskFiles::replay(ByteView record, DiskContents& contents) {
    const auto save = record.empty() ? std::nullopt : read_save(record.subspan(1));
    if (!save) return false;
    has_gone_back_ = record.front() != 0;
    contents.apply(save->view());
    return true;
}

void DiskFiles::encode_record(const ww_save& save, Bytes& out) const {
    out.assign(1, has_gone_back_ ? 1 : 0);
    write_save(save, out);
}

// Encodes a save for write(), which may follow later. A save with a snapshot becomes a checkpoint
// of all `contents`, which replaces the earlier records. Any other becomes a record in `room`.
DiskFiles::Write DiskFiles::prepare(const ww_save& save, const DiskContents& contents,
                                    Bytes& room) {
    has_gone_back_ = has_gone_back_ || goes_back(hard_state_, contents.hard_state());
    hard_state_ = contents.hard_state();
    prepared_ = {prepared_.value + 1};
    Write write{prepared_, hard_state_, false, {}, {}};
    if (save.snapshot.index != 0) {
        encode_record(contents.as_one_save().view(), scratch_);
        // The checkpoint counts as record 1, and write() numbers the later records from there.
        write.checkpoint = Snapshot({{}, {1}}, 0, scratch_);
        return write;
    }
    write.fits_meta =
        !has_gone_back_ && save.first_index == 0 && save.compact_index == 0 && save.key_count == 0;
    encode_record(save, scratch_);
    write.record.begin = static_cast<std::uint32_t>(room.size());
    encode(Entry{{}, EntryKind::command, scratch_}, room);
    write.record.end = static_cast<std::uint32_t>(room.size());
    return write;
}

// Writes a save as a log record, or to the file `meta` if it has only a term and a vote. The two
// files are synced separately, so `meta` is used only if all earlier records are durable.
void DiskFiles::write(const Write& write, ByteView room, Effects& effects) {
    Persist persist{write.token, write.hard_state, {}, {}, write.checkpoint.bytes()};
    if (!write.fits_meta || last_record_ > durable()) {
        records_ = persist.snapshot.empty() ? next(records_) : write.checkpoint.last().index;
        persist.first = persist.last = records_;
        last_record_ = write.token;
    }
    const ByteRange range = write.record;
    storage_.persist(persist, room.subspan(range.begin, range.end - range.begin), effects);
}

}  // namespace whitewater::raft::guest
