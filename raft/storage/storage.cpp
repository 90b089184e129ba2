// Recovery from both files, and the order of writes and syncs.
#include "raft/storage/storage.hpp"

#include <algorithm>
#include <utility>

#include "sim/base/check.hpp"

namespace whitewater::raft {

namespace {

// Returns the hard state that was written later. Terms only increase, and within a term a vote is
// given once and never taken back.
HardState newer(HardState meta, HardState log) {
    if (meta.term != log.term) return meta.term > log.term ? meta : log;
    return meta.vote != nobody ? meta : log;
}

}  // namespace

std::variant<Recovered, Corruption> recover(const DiskImage& disk) {
    auto meta = MetaFile::read(disk[FileId::meta]);
    if (const auto* corruption = std::get_if<Corruption>(&meta)) return *corruption;
    const auto& hard = std::get<MetaFile::Contents>(meta);

    auto log = LogFile::read(disk[FileId::log], hard.log_end, disk.log_begin);
    if (const auto* corruption = std::get_if<Corruption>(&log)) return *corruption;
    auto& entries = std::get<LogFile::Contents>(log);
    if (entries.meta > hard.version)
        return Corruption{FileId::meta, 0, "a durable term and vote are lost"};

    return Recovered{newer(hard.hard_state, entries.hard_state),
                     std::move(entries.log),
                     hard.version,
                     entries.end,
                     std::move(entries.snapshot),
                     ChunkFile::read(disk[FileId::snapshot]),
                     disk.sector};
}

void Storage::persist(const Persist& write, ByteView entries, Effects& effects) {
    last_ = write.token;
    if (write.first == Index{}) {
        meta_wanted_ = write.hard_state;
        meta_syncs_.add(write.token);
        return flush_meta(effects);
    }
    if (!write.snapshot.empty()) snapshot_written_ = log_.end();
    effects.writes.push_back(log_.append(
        {write.hard_state, write.first, entries, meta_durable_, write.snapshot}, effects.bytes));
    log_syncs_.add(write.token);
    flush_log(effects);
}

[[gnu::noinline]] void Storage::save(const Chunk& chunk, Effects& effects) {
    effects.writes.push_back(chunks_.append(chunk, effects.bytes));
    chunk_syncs_.add({++chunks_saved_});
    flush_chunks(effects);
}

void Storage::synced(FileId file, Token token, Effects& effects) {
    GroupCommit& syncs = file == FileId::meta  ? meta_syncs_
                         : file == FileId::log ? log_syncs_
                                               : chunk_syncs_;
    CHECK(syncs.is_syncing() && syncs.syncing() == token, "a sync {} that was not requested",
          token.value);
    syncs.end();
    if (file == FileId::meta) {
        meta_durable_ = meta_.version();
        flush_meta(effects);
    } else if (file == FileId::log) {
        log_.synced(log_syncing_);
        effects.log_begin = snapshot_syncing_;
        flush_log(effects);
    } else {
        flush_chunks(effects);
    }
}

Token Storage::durable() const {
    Token durable = last_;
    for (const GroupCommit* syncs : {&meta_syncs_, &log_syncs_}) {
        const Token first = syncs->first_unsynced();
        if (first != Token{}) durable = std::min(durable, Token{first.value - 1});
    }
    return durable;
}

void Storage::flush_meta(Effects& effects) {
    if (meta_syncs_.is_syncing() || !meta_syncs_.has_waiting()) return;
    effects.writes.push_back(meta_.write(meta_wanted_, log_.durable(), effects.bytes));
    effects.syncs.push_back({FileId::meta, meta_syncs_.begin()});
}

void Storage::flush_log(Effects& effects) {
    if (log_syncs_.is_syncing() || !log_syncs_.has_waiting()) return;
    log_syncing_ = log_.end();
    snapshot_syncing_ = std::exchange(snapshot_written_, 0);
    effects.syncs.push_back({FileId::log, log_syncs_.begin()});
}

void Storage::flush_chunks(Effects& effects) {
    if (chunk_syncs_.is_syncing() || !chunk_syncs_.has_waiting()) return;
    effects.syncs.push_back({FileId::snapshot, chunk_syncs_.begin()});
}

}  // namespace whitewater::raft
