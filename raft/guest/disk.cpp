// How a save changes the log and the files.
#include "raft/guest/disk.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "raft/guest/adapter.hpp"
#include "raft/guest/sealed_state.hpp"

namespace whitewater::raft::guest {

namespace {

ConsensusFailure impossible(const char* variant, std::string sentence) {
    return {"impossible log", std::move(sentence), "", variant};
}

}  // namespace

std::optional<Corruption> Disk::recover(const DiskImage& image, Effects& effects) {
    auto found = raft::recover(image);
    if (const auto* corruption = std::get_if<Corruption>(&found)) return *corruption;
    auto& recovered = std::get<Recovered>(found);
    storage_ = Storage(recovered);
    effects.log_end = recovered.log_end.offset;
    hard_state_ = recovered.hard_state;
    log_ = std::move(recovered.log);
    snapshot_ = recovered.snapshot;
    const Index base = log_.base().index;
    if (base > Index{})
        configurations_.append({SealedState::open(snapshot_.state(), base).configured, {}});
    for (Index i = next(base); i <= log_.last().index; i = next(i)) note_entry(log_.id_at(i));
    return std::nullopt;
}

void Disk::write_first_entry(const ww_entry& entry, Effects& effects) {
    hard_state_.term = {entry.term};
    log_.append(encoded(entry));
    persist({1}, effects);
}

Token Disk::save(const ww_save& save, Effects& effects, std::vector<Observation>& seen) {
    const HardState before = hard_state_;
    hard_state_ = {{save.term}, {save.voted_for}};
    const bool is_new_vote = before.vote != hard_state_.vote ||
                             (before.term != hard_state_.term && hard_state_.vote != nobody);
    if (is_new_vote) observe(ObservationKind::voted, {}, seen);

    if (save.snapshot.index != 0) save_snapshot(save.snapshot, seen);
    Index changed;
    if (save.first_index > 0) {
        const Index first = first_new(save);
        const bool is_shorter = first <= log_.last().index;
        const auto known = static_cast<std::size_t>(first.value - save.first_index);
        if (is_shorter) truncate_from(first, seen);
        for (std::size_t i = known; i < save.entry_count; ++i) append(save.entries[i], seen);
        if (is_shorter || known < save.entry_count) changed = first;
    }
    const Token token = persist(changed, effects);
    observe(ObservationKind::persisting, log_.last(), seen).token = token;
    return token;
}

void Disk::save_snapshot(const ww_snapshot& given, std::vector<Observation>& seen) {
    const EntryId last{{given.term}, {given.index}};
    if (last.index < snapshot_.last().index || last.term > hard_state_.term)
        throw impossible(
            "snapshot",
            fmt::format("it saved a snapshot up to {}^{} in term {}, after one up to index {}",
                        given.index, given.term, hard_state_.term.value,
                        snapshot_.last().index.value));
    const SealedState state = SealedState::open(view_of(given.state), last.index);
    snapshot_ =
        Snapshot(last, state.contents.log_hash(), view_of(given.state), view_of(given.metadata));
    is_snapshot_new_ = true;
    if (log_.matches(last)) {
        observe(ObservationKind::snapshot_taken, last, seen).hash = state.state_hash;
        return;
    }
    log_ = Log(last, snapshot_.log_hash());
    configurations_ = ConfigurationLog({state.configured, {}});
    observe(ObservationKind::snapshot_loaded, last, seen).hash = snapshot_.log_hash();
}

void Disk::compact(Index applied) {
    log_.compact_up_to(std::min(applied, snapshot_.last().index));
    configurations_.compact_up_to(log_.base().index);
}

void Disk::note_entry(EntryId id) {
    if (log_.at(id.index).kind == EntryKind::configuration) configurations_.append({id, {}});
}

// Returns the index of the first saved entry that is new to the log. Some libraries save
// entries again, and that doesn't change the log.
Index Disk::first_new(const ww_save& save) {
    Index index{save.first_index};
    if (index <= snapshot_.last().index)
        throw impossible(
            "before_snapshot",
            fmt::format("it saved entries from index {} on, but its snapshot ends at {}",
                        index.value, snapshot_.last().index.value));
    if (index > next(log_.last().index))
        throw impossible("gap",
                         fmt::format("it saved entries from index {} on, but its log ends at {}",
                                     index.value, log_.last().index.value));
    for (std::size_t i = 0; i < save.entry_count && index <= log_.last().index; ++i) {
        const Entry ours = log_.at(index);
        const Entry theirs = encoded(save.entries[i]);
        const bool is_equal = ours.term == theirs.term && ours.kind == theirs.kind &&
                              std::equal(ours.command.begin(), ours.command.end(),
                                         theirs.command.begin(), theirs.command.end());
        if (!is_equal) break;
        index = next(index);
    }
    return index;
}

void Disk::truncate_from(Index first, std::vector<Observation>& seen) {
    observe(ObservationKind::truncated, log_.id_at(first), seen);
    log_.truncate_from(first);
    configurations_.truncate_from(first);
}

void Disk::append(const ww_entry& entry, std::vector<Observation>& seen) {
    if (Term{entry.term} < log_.last().term || Term{entry.term} > hard_state_.term)
        throw impossible("term", fmt::format("it saved an entry of term {} at index {}, after one "
                                             "of term {} and in its own term {}",
                                             entry.term, next(log_.last().index).value,
                                             log_.last().term.value, hard_state_.term.value));
    const EntryId id = log_.append(encoded(entry));
    note_entry(id);
    Observation& appended = observe(ObservationKind::appended, id, seen);
    appended.hash = log_.hash_at(id.index);
    appended.detail = static_cast<std::uint8_t>(log_.at(id.index).kind);
}

Observation& Disk::observe(ObservationKind kind, EntryId entry,
                           std::vector<Observation>& seen) const {
    Observation& observation = seen.emplace_back();
    observation.kind = kind;
    observation.term = hard_state_.term;
    observation.entry = entry;
    const bool names_vote = kind == ObservationKind::voted || kind == ObservationKind::persisting;
    if (names_vote) observation.peer = hard_state_.vote;
    return observation;
}

// Writes the hard state, and the log from `first` on. 0: the log has not changed.
Token Disk::persist(Index first, Effects& effects) {
    Persist write;
    if (std::exchange(is_snapshot_new_, false)) {
        write.snapshot = snapshot_.bytes();
        first = next(snapshot_.last().index);
    }
    write.token = last_ = {last_.value + 1};
    write.hard_state = hard_state_;
    write.first = first;
    write.last = log_.last().index;
    const bool has_entries = first != Index{} && first <= write.last;
    storage_.persist(write, has_entries ? log_.gather(first, write.last, gathered_) : ByteView{},
                     effects);
    return write.token;
}

void Disk::synced(const Synced& sync, Effects& effects) {
    storage_.synced(sync.file, sync.token, effects);
}

Entry Disk::encoded(const ww_entry& entry) {
    const ByteView data = view_of(entry.data);
    tagged_.resize(tag_size);
    store_le(entry.tag, tagged_.data());
    tagged_.insert(tagged_.end(), data.begin(), data.end());
    const EntryKind kind = entry.kind == WW_COMMAND ? EntryKind::command
                           : entry.kind == WW_NOOP  ? EntryKind::noop
                                                    : EntryKind::configuration;
    return {{entry.term}, kind, tagged_};
}

ww_entry Disk::entry_at(Index index) const {
    const Entry entry = log_.at(index);
    ww_entry result{};
    result.term = entry.term.value;
    result.kind = entry.kind == EntryKind::command ? WW_COMMAND
                  : entry.kind == EntryKind::noop  ? WW_NOOP
                                                   : WW_CONFIGURATION;
    result.tag = load_le<std::uint32_t>(entry.command.data());
    const ByteView data = data_of(entry);
    result.data = {data.data(), data.size()};
    return result;
}

}  // namespace whitewater::raft::guest
