// How a save changes the log that the checkers see.
#include "raft/guest/bookkeeping/disk.hpp"

#include <algorithm>
#include <utility>

#include "raft/guest/adapter.hpp"
#include "raft/guest/bookkeeping/observer.hpp"
#include "sim/base/hash.hpp"

namespace whitewater::raft::guest {

namespace {

bool is_same(const Entry& a, const Entry& b) {
    return a.term == b.term && a.kind == b.kind && std::ranges::equal(a.command, b.command);
}

}  // namespace

std::optional<Corruption> Disk::recover(const DiskImage& image, Effects& effects) {
    if (const auto corruption = files_.recover(image, contents_, effects)) return corruption;
    load_contents();
    return std::nullopt;
}

void Disk::recover(ww_save found) {
    found.keeps_log = 1;
    found.compact_index = found.entry_count > 0 ? found.first_index - 1 : found.snapshot.index;
    if (found.entry_count == 0) found.first_index = 0;
    contents_.apply(found);
    load_contents();
}

void Disk::load_contents() {
    if (snapshot().last().index != Index{}) load_snapshot();
    std::vector<Observation> ignored;
    follow_entries({1}, ignored);
}

void Disk::write_first_entry(const ww_entry& entry, Effects& effects) {
    if (!files_.is_blank()) return;
    ww_save first{};
    first.term = entry.term;
    first.first_index = 1;
    first.entries = &entry;
    first.entry_count = 1;
    std::vector<Observation> ignored;
    Bytes room;
    const DiskFiles::Write write = change(first, room, ignored);
    files_.write(write, room, effects);
}

DiskFiles::Write Disk::change(const ww_save& save, Bytes& room, std::vector<Observation>& seen) {
    apply(save, seen);
    DiskFiles::Write write = files_.prepare(save, contents_, room);
    seen.back().token = write.token;
    return write;
}

void Disk::apply(const ww_save& save, std::vector<Observation>& seen) {
    const HardState before = hard_state();
    const Index snapshot_before = snapshot().last().index;
    const bool was_whole = continues_snapshot();
    const std::optional<EntryId> successor =
        stored_after(save.snapshot.index != 0 ? Index{save.snapshot.index} : snapshot_before);
    contents_.apply(save);
    note_successor(successor);
    const HardState now = hard_state();
    if (before.vote != now.vote || (before.term != now.term && now.vote != nobody))
        observe(ObservationKind::voted, {}, seen);

    const EntryId end = snapshot().last();
    if (save.snapshot.index != 0) {
        if (log_.matches(end) && end.index >= snapshot_before) {
            observe(ObservationKind::snapshot_taken, end, seen).hash = contents_.state().state_hash;
        } else {
            load_snapshot();
            observe(ObservationKind::snapshot_loaded, end, seen).hash = snapshot().log_hash();
        }
        seen.back().configuration =
            configuration_of({save.snapshot_members, save.snapshot_member_count});
    }
    if (save.entry_count > 0) extend_replaced_log(save);
    const bool is_whole = continues_snapshot();
    const bool is_outdated = std::exchange(shows_failed_saves_, false);
    if (save.snapshot.index != 0 || !was_whole || !is_whole || is_outdated)
        follow_entries({1}, seen);
    else if (save.first_index != 0)
        follow_entries({save.first_index}, seen);
    if (!is_whole && save.entry_count > 0 && Index{save.first_index} > next(end.index))
        observe(ObservationKind::appended, {{save.entries->term}, {save.first_index}}, seen);

    Observation& persisting = observe(ObservationKind::persisting, log_.last(), seen);
    persisting.detail = save.key_count > 0 || save.compact_index != 0 ? 1 : 0;
}

Index Disk::take_back(const DiskContents& durable) {
    ww_save kept{};
    kept.term = hard_state().term.value;
    kept.voted_for = hard_state().vote.value;
    contents_ = durable;
    contents_.apply(kept);
    shows_failed_saves_ = true;
    return first_difference({1});
}

void Disk::load_snapshot() {
    replaced_logs_.push_back(std::move(log_));
    log_ = Log(snapshot().last(), snapshot().log_hash());
    configurations_ = ConfigurationLog({contents_.state().configured, {}});
}

// n2 has a snapshot up to 187, and restores a delayed one up to 179, which its store doesn't keep.
// It then gets the entries from 180 again, and applies them.
void Disk::restored(const Snapshot& state) {
    if (state.last().index >= log_.base().index) return;
    Log& older = replaced_logs_.emplace_back(state.last(), state.log_hash());
    for (Index i = next(state.last().index); contents_.first() <= i && i <= contents_.last();
         i = next(i))
        older.append_unchecked(encoded(contents_.at(i)));
}

// n3 has entries up to 5, and saves a snapshot up to 9, but fails to restore it. Another leader
// then sends it entry 6, and it may apply that.
void Disk::extend_replaced_log(const ww_save& save) {
    const Index first{save.first_index};
    for (Log& old : replaced_logs_) {
        if (first > log_.base().index || first <= old.base().index ||
            first > next(old.last().index))
            continue;
        if (first <= old.last().index) old.truncate_from(first);
        for (const ww_entry& entry : std::span(save.entries, save.entry_count))
            old.append_unchecked(encoded(entry));
    }
}

// Returns the ID of the stored entry that follows `index`, if there is one.
std::optional<EntryId> Disk::stored_after(Index index) const {
    const Index after = next(index);
    if (after < contents_.first() || after > contents_.last()) return std::nullopt;
    return EntryId{{contents_.at(after).term}, after};
}

// Notes if the latest save has put a new entry after the snapshot, where `before` was. An entry of
// an earlier term than the snapshot's can't follow it, whenever it is saved.
void Disk::note_successor(std::optional<EntryId> before) {
    if (successors_ == nullptr || contents_.continues_snapshot()) return;
    const EntryId end = snapshot().last();
    const std::optional<EntryId> successor = stored_after(end.index);
    if (successor && successor != before && successor->term >= end.term)
        successors_->insert(*successor);
}

bool Disk::continues_snapshot() const {
    if (contents_.continues_snapshot()) return true;
    const std::optional<EntryId> successor = stored_after(snapshot().last().index);
    return successor && successors_ != nullptr && successors_->contains(*successor);
}

Index Disk::last_usable_entry() const {
    return continues_snapshot() ? contents_.last() : snapshot().last().index;
}

// Returns the first index from `from` on at which the log and the contents differ, or either ends.
Index Disk::first_difference(Index from) {
    const Index last = std::min(last_usable_entry(), log_.last().index);
    Index index = std::max(from, next(snapshot().last().index));
    while (index <= last && is_same(log_.at(index), encoded(contents_.at(index))))
        index = next(index);
    return index;
}

// Makes the log equal to the contents from `from` on. Some libraries save entries again, and that
// doesn't change the log.
void Disk::follow_entries(Index from, std::vector<Observation>& seen) {
    const Index last = last_usable_entry();
    Index index = first_difference(from);
    if (index <= log_.last().index) {
        observe(ObservationKind::truncated, log_.id_at(index), seen);
        log_.truncate_from(index);
        configurations_.truncate_from(index);
    }
    for (; index <= last; index = next(index)) {
        const Entry entry = encoded(contents_.at(index));
        const EntryId id = log_.append_unchecked(entry);
        if (entry.kind == EntryKind::configuration) configurations_.append({id, {}});
        Observation& appended = observe(ObservationKind::appended, id, seen);
        appended.hash = log_.hash_at(index);
        appended.detail = std::to_underlying(entry.kind);
    }
}

void Disk::compact(Index applied) {
    if (applied >= log_.base().index) replaced_logs_.clear();
    const Index last = std::min(applied, snapshot().last().index);
    if (last <= log_.base().index) return;
    log_.compact_up_to(last);
    configurations_.compact_up_to(last);
}

Observation& Disk::observe(ObservationKind kind, EntryId entry,
                           std::vector<Observation>& seen) const {
    Observation& observation = seen.emplace_back();
    observation.kind = kind;
    observation.term = hard_state().term;
    observation.entry = entry;
    const bool names_vote = kind == ObservationKind::voted || kind == ObservationKind::persisting;
    if (names_vote) observation.peer = hard_state().vote;
    return observation;
}

// The checkers only compare a command's wrapper, so its hash serves as the tag.
Entry Disk::encoded(const ww_entry& entry) {
    const ByteView data = view_of(entry.data);
    if (entry.kind == WW_WRAPPED_COMMAND) {
        const auto hash = static_cast<std::uint32_t>(hash_text(as_text(data.first(entry.tag))));
        return encoded({entry.term, WW_COMMAND, hash, bytes_of(data.subspan(entry.tag))});
    }
    tagged_.resize(tag_size);
    store_le(entry.tag, tagged_.data());
    tagged_.append_range(data);
    const EntryKind kind = entry.kind == WW_COMMAND ? EntryKind::command
                           : entry.kind == WW_NOOP  ? EntryKind::noop
                                                    : EntryKind::configuration;
    return {{entry.term}, kind, tagged_};
}

}  // namespace whitewater::raft::guest
