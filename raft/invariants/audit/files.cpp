// Keeps a copy of a server's files, damages it in several ways, and recovers from it.
#include <algorithm>
#include <bit>
#include <utility>

#include "raft/invariants/audit/auditors.hpp"
#include "raft/storage/storage.hpp"

namespace whitewater::raft::audit {

namespace {

constexpr auto meta_file = static_cast<std::size_t>(FileId::meta);
constexpr auto log_file = static_cast<std::size_t>(FileId::log);

// Returns nullopt if a server would refuse to start with these files.
std::optional<Recovered> recovered_from(const SavedFiles& files) {
    auto result = recover(image_of(files));
    if (std::holds_alternative<Corruption>(result)) return std::nullopt;
    return std::move(std::get<Recovered>(result));
}

bool is_state_of(const Raft& raft, const std::optional<Recovered>& found) {
    const EntryId last = raft.log().last();
    return found && found->hard_state == raft.hard_state() && found->log.last() == last &&
           found->snapshot.id() == raft.snapshot().id() &&
           found->log.hash_at(last.index) == raft.log().hash_at(last.index);
}

SavedFiles with(SavedFiles files, const FileWrite& write, ByteView bytes) {
    apply(write, bytes, files);
    return files;
}

// A crash may leave anything in the sectors that were being written.
void torn_vote(const Step& step, const SavedFiles& files, const FileWrite& write) {
    SavedFiles torn;
    torn[meta_file] = files[meta_file];
    apply(write, Bytes(write.bytes.end - write.bytes.begin, UINT8_MAX), torn);
    const auto version_in = [](ByteView file) {
        const auto result = MetaFile::read(file);
        const auto* contents = std::get_if<MetaFile::Contents>(&result);
        return contents == nullptr ? std::nullopt : std::optional(contents->version);
    };
    Rule{step, "torn_vote"}.require(version_in(torn[meta_file]) == version_in(files[meta_file]),
                                    "lost",
                                    "began a write during which a crash loses its last vote");
}

// A crash keeps only the second of two records.
void torn_log(const Step& step, const SavedFiles& files, const Recovered& found) {
    const LogFile::Record record{found.hard_state, next(found.log.last().index), {}};
    Effects out;
    LogFile before_crash(found.log_end);
    before_crash.append(record, out.bytes);
    const FileWrite kept = before_crash.append(record, out.bytes);
    const auto restarted = recovered_from(with(files, kept, out.view(kept.bytes)));
    const Rule rule{step, "torn_log"};
    if (!restarted) rule.fail("refused", "would take a torn write for corruption");
    rule.require(restarted->log_end.offset == found.log_end.offset, "revived",
                 "would revive a torn write");
}

// Any byte that stays after the last record could become part of a valid one.
void cuts_torn_tail(const Step& step, SavedFiles& files) {
    cut_log(step.effects, files);
    const std::optional<Recovered> found = recovered_from(files);
    Rule{step, "torn_log"}.require(
        is_state_of(step.raft, found) &&
            found->log_end.offset == files.log_begin + files[log_file].size(),
        "kept", "kept a torn write");
}

// Rot is aimed at the offsets that these two check. Without any, that fault would test nothing.
void rot_in_meta(const Step& step, SavedFiles files) {
    const Rule rule{step, "rot"};
    const auto copies = MetaFile::protected_offsets(files[meta_file]);
    rule.require(copies.size() == 2, "vote_copies", "did not keep two copies of its vote");
    files[meta_file].at(static_cast<std::size_t>(copies.back().max)) ^= 1U;
    rule.require(is_state_of(step.raft, recovered_from(files)), "lost_vote",
                 "would lose its vote with one rotten sector");
    rule.require(MetaFile::protected_offsets(files[meta_file]).empty(), "counted_copy",
                 "would count a rotten sector as a copy of its vote");
}

void rot_in_log(const Step& step, const SavedFiles& files) {
    const Rule rule{step, "rot"};
    auto ranges = LogFile::snapshot_offsets(files[log_file], files.log_begin);
    rule.require(files.log_begin == 0 || !ranges.empty(), "snapshot_unprotected",
                 "did not protect its snapshot from rot");
    for (const auto& range : LogFile::protected_offsets(files[log_file], files.log_begin))
        ranges.push_back(range);
    rule.require(!ranges.empty(), "log_unprotected", "did not protect its log from rot");
    for (const auto& range : ranges) {
        SavedFiles rotten = files;
        rotten[log_file].at(static_cast<std::size_t>(range.max - files.log_begin)) ^= 1U;
        rule.require(!recovered_from(rotten), "rotten_log", "would start with a rotten log");
    }
}

void saves_chunks(const Step& step, ByteView file) {
    const PartialSnapshot& partial = step.raft.partial_snapshot();
    const PartialSnapshot saved = ChunkFile::read(file).partial;
    const bool agrees = step.input == nullptr
                            ? saved.bytes == partial.bytes
                            : saved.size_of(partial.snapshot) >= partial.bytes.size();
    Rule{step, "saves_chunks"}.require(agrees, "not_resumed",
                                       "would not resume a transfer after a restart");
}

// These records have a valid checksum, but no server can write them.
void forged_records(const Step& step, const SavedFiles& files, const Recovered& found) {
    const Rule rule{step, "forged_records"};
    const HardState state = found.hard_state;
    const HardState impossible{{number_limit}, nobody};
    const Index end = next(found.log.last().index);
    Bytes too_new;
    encode(Entry{next(state.term), EntryKind::noop, {}}, too_new);
    using Record = LogFile::Record;
    for (const Record& record : {Record{impossible, end, {}}, Record{state, Index{}, {}},
                                 Record{state, found.log.base().index, {}},
                                 Record{state, next(end), {}}, Record{state, end, too_new}}) {
        Bytes bytes;
        const FileWrite write = LogFile(found.log_end).append(record, bytes);
        rule.require(!recovered_from(with(files, write, bytes)), "log",
                     "would read an impossible log");
    }
    Bytes bytes;
    const FileWrite write = MetaFile(found.meta_version).write(impossible, 0, bytes);
    rule.require(is_state_of(step.raft, recovered_from(with(files, write, bytes))), "term",
                 "would read an impossible term");
}

}  // namespace

Files::Files(const DiskImage& disk) {
    for (std::size_t i = 0; i < file_count; ++i) files_[i].assign_range(disk.files[i]);
    files_.log_begin = disk.log_begin;
}

// Each recovery reads everything, so the checks get rarer while the files grow.
void Files::check(const Step& step) {
    if (step.input == nullptr) {
        cuts_torn_tail(step, files_);
        saves_chunks(step, image_of(files_)[FileId::snapshot]);
    }
    const auto* sync = std::get_if<Synced>(step.input);
    if (sync != nullptr) history(sync->file).end_sync();
    for (const FileWrite& each : step.effects.writes) write(step, each);
    for (const FileSync& each : step.effects.syncs) history(each.file).begin_sync();
    bool is_durable = true;
    for (const History& file : histories_) {
        Rule{step, "syncs"}.require(file.is_syncing || !file.is_dirty, "missing",
                                    "did not sync a write");
        is_durable = is_durable && !file.is_syncing;
    }
    if (step.effects.log_begin > 0) discard(step);
    if (sync == nullptr || !is_durable) return;
    Rule{step, "compaction"}.require(files_.log_begin >= snapshot_at_, "kept_replaced",
                                     "kept what a durable snapshot replaces");
    if (++pauses_ < next_check_) return;
    next_check_ *= 8;

    const Rule rule{step, "recovery"};
    const std::optional<Recovered> found = recovered_from(files_);
    if (!found || !is_state_of(step.raft, found))
        rule.fail("different_state", "would restart with another state");
    if (histories_[meta_file].was_synced) rot_in_meta(step, files_);
    if (histories_[log_file].was_extended) rot_in_log(step, files_);
    lost_files(step);
    torn_log(step, files_, *found);
    forged_records(step, files_, *found);
}

void Files::discard(const Step& step) {
    const std::uint64_t count = step.effects.log_begin - files_.log_begin;
    Rule{step, "compaction"}.require(count > 0 && count < files_[log_file].size(),
                                     "discarded_wrongly", "discarded nothing or all of its log");
    files_[log_file].erase(files_[log_file].begin(),
                           files_[log_file].begin() + static_cast<std::ptrdiff_t>(count));
    files_.log_begin = step.effects.log_begin;
}

void Files::write(const Step& step, const FileWrite& write) {
    if (write.file == FileId::meta) torn_vote(step, files_, write);
    apply(write, step.effects.view(write.bytes), files_);
    History& own = history(write.file);
    own.is_dirty = true;
    if (write.file == FileId::snapshot) {
        if (std::has_single_bit(++chunks_)) saves_chunks(step, image_of(files_)[write.file]);
        return;
    }
    if (step.after.snapshot != step.before.snapshot) snapshot_at_ = write.offset;
    History& other = history(write.file == FileId::meta ? FileId::log : FileId::meta);
    own.was_extended = own.was_synced;
    other.is_vouched_for = other.was_synced;
}

// §3.8: a server that has lost durable state can't safely rejoin the cluster.
void Files::lost_files(const Step& step) const {
    const Rule rule{step, "lost_files"};
    for (const std::size_t file : {meta_file, log_file}) {
        if (!histories_[file].is_vouched_for) continue;
        SavedFiles rest = files_;
        rest[file].clear();
        rule.require(!recovered_from(rest), "missing_file", "would start without one of its files");
    }
    if (!histories_[meta_file].was_extended) return;
    SavedFiles garbled = files_;
    std::ranges::fill(garbled[meta_file], UINT8_MAX);
    rule.require(!recovered_from(garbled), "missing_vote",
                 "would start without any copy of its vote");
}

}  // namespace whitewater::raft::audit
