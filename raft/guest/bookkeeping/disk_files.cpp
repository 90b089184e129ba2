// Writes saves as records, and replays them after a crash.
#include "raft/guest/bookkeeping/disk_files.hpp"

#include <variant>

#include "raft/guest/bookkeeping/call.hpp"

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
    if (save.snapshot.index == 0) return prepare_record(save, prepared_, room);
    encode_record(contents.as_one_save().view(), scratch_);
    // The checkpoint counts as record 1, and write() numbers the later records from there.
    return {prepared_, hard_state_, false, {}, Snapshot({{}, {1}}, 0, scratch_)};
}

DiskFiles::Write DiskFiles::prepare_record(const ww_save& save, Token token, Bytes& room) {
    Write write{token, {{save.term}, {save.voted_for}}, false, {}, {}};
    write.fits_meta = !has_gone_back_ && save.first_index == 0 && save.compact_index == 0 &&
                      save.key_count == 0 && save.snapshot.index == 0;
    encode_record(save, scratch_);
    const std::size_t begin = room.size();
    encode(Entry{{}, EntryKind::command, scratch_}, room);
    write.record = range_from(begin, room);
    return write;
}

// A checkpoint holds all earlier saves, so it replaces those of the batch.
void DiskFiles::Batch::add(const Write& write, ByteView write_room) {
    whole.fits_meta = write.fits_meta && is_empty();
    whole.token = write.token;
    whole.hard_state = write.hard_state;
    if (write.checkpoint.bytes().empty()) {
        append(part_of(write_room, write.record), room);
        ++count;
    } else {
        whole.checkpoint = write.checkpoint;
        room.clear();
        count = 0;
    }
}

void DiskFiles::write(const Write& write, ByteView room, Effects& effects) {
    const ByteView save = part_of(room, write.record);
    write_saves(write, save, save.empty() ? 0 : 1, effects);
}

void DiskFiles::write(const Batch& batch, Effects& effects) {
    write_saves(batch.whole, batch.room, batch.count, effects);
}

void DiskFiles::return_to(const Position& position) {
    storage_ = position.storage;
    records_ = position.records;
    last_record_ = position.last_record;
}

// Writes saves as a log record, or to the file `meta` if they have only a term and a vote. The two
// files are synced separately, so `meta` is used only if all earlier records are durable.
void DiskFiles::write_saves(const Write& write, ByteView saves, std::uint64_t count,
                            Effects& effects) {
    Persist persist{write.token, write.hard_state, {}, {}, write.checkpoint.bytes()};
    if (!write.fits_meta || last_record_ > durable()) {
        if (!persist.snapshot.empty()) records_ = write.checkpoint.last().index;
        persist.first = next(records_);
        persist.last = records_ = {records_.value + count};
        last_record_ = write.token;
    }
    storage_.persist(persist, saves, effects);
}

}  // namespace whitewater::raft::guest
