// Tells the checkers when a guest's own store begins a save (an intent), reports it as durable (a
// promise), or reads an entry.
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "raft/guest/own_files/own_store.hpp"
#include "sim/base/check.hpp"

namespace whitewater::raft::guest {

OwnStore::Copy::Copy(const ww_save& original)
    : snapshot_members(original.snapshot_members,
                       original.snapshot_members + original.snapshot_member_count) {
    write_save(original, bytes);
    lists = *read_save(bytes);
    save = lists.view();
    save.snapshot_members = snapshot_members.data();
    save.snapshot_member_count = snapshot_members.size();
}

// Changes the disk that the checkers see, and returns their observations.
RecordedCall::Part OwnStore::show(ww_save change) {
    Disk& disk = context().disk;
    if (change.term == 0) {
        change.term = disk.hard_state().term.value;
        change.voted_for = disk.hard_state().vote.value;
    }
    if (change.snapshot.index != 0 || change.compact_index != 0) applier().match_applied_entries();
    std::vector<Observation>& seen = context().call.changes;
    const std::size_t first = seen.size();
    disk.apply(change, seen);
    return {first, seen.size() - 1};
}

// Notes that the library begins a save in its own store. The checkers see its entries at once,
// because a leader may send them while it writes. The replaced entries are kept, so that settle()
// can put them back if the save fails.
void OwnStore::intend(const ww_save& change) {
    CHECK(has_recovered_, "call recovered() first");
    CHECK(change.id > last_intent_, "it got the ID {} after {}", change.id, last_intent_);
    last_intent_ = change.id;
    const auto intent = open_[change.id] =
        std::make_shared<PendingSave>(with_failed_entries(change).view());
    const auto record_intent = [this, intent] {
        intent->number = memory_.promises.intend(intent->change.save);
    };
    // If a save changes no entries, it reaches the checkers only when settle() confirms it.
    if (change.first_index == 0) return defer(SavingStage::other, {}, record_intent);

    last_log_save_id_ = change.id;
    ww_save log_change = intent->change.save;
    const DiskContents& before = context().disk.contents();
    ListedSave undo;
    undo.fields.first_index = std::max(log_change.first_index, before.first().value);
    for (Index i{undo.fields.first_index}; i <= before.last(); i = next(i))
        undo.entries.push_back(before.at(i));
    intent->undo.emplace(undo.view());

    // With term 0, show() keeps the saved term and vote, so the new ones wait for settle().
    log_change.term = 0;
    const RecordedCall::Part changes = show(log_change);
    std::vector<Observation>& seen = context().call.changes;
    // The server is already in the save's term, so its observations must name that term. The last
    // one, at `changes.end`, only says that the save has begun. promise() needs `first_changed` to
    // tell how much of the log is durable while this save is open.
    for (std::size_t i = changes.begin; i <= changes.end; ++i) {
        seen[i].term = std::max(seen[i].term, Term{change.term});
        if (i < changes.end && !intent->first_changed &&
            seen[i].kind != ObservationKind::snapshot_taken)
            intent->first_changed = seen[i].entry.index;
    }
    defer(SavingStage::intent, changes, record_intent);
}

// Returns the save, extended by the entries of earlier appends that failed but took effect. The
// last sync of entry 7 fails, but BoltDB shows that entry from then on. The library finds it, and
// appends entry 8. So the promise of entry 8 includes entry 7.
ListedSave OwnStore::with_failed_entries(const ww_save& change) const {
    ListedSave whole{change,
                     {change.entries, change.entries + change.entry_count},
                     {change.keys, change.keys + change.key_count}};
    const std::uint64_t last =
        std::max(context().disk.log().last().index.value, change.snapshot.index);
    // Fill the gap between `last` and the save backward, one entry at a time. If several failed
    // appends have an entry, the first in `failed_` wins; see loaded().
    for (std::uint64_t& first = whole.fields.first_index;
         change.entry_count > 0 && first > last + 1; --first) {
        const auto failed = std::find_if(failed_.begin(), failed_.end(), [first](const auto& save) {
            return entry_in(save->change.save, first - 1) != nullptr;
        });
        if (failed == failed_.end()) break;
        whole.entries.insert(whole.entries.begin(), *entry_in((*failed)->change.save, first - 1));
    }
    return whole;
}

// Ends the save with this ID, begun by intend(). If `error` is null, the save is durable, and the
// store must keep it from now on. Otherwise, the checkers get the old entries back, unless a later
// save has changed the log.
void OwnStore::settle(std::uint64_t id, const char* error) {
    CHECK(open_.contains(id), "there is no open intent {}", id);
    const std::shared_ptr<PendingSave> intent = open_.extract(id).mapped();
    ww_save& change = intent->change.save;
    if (error != nullptr) {
        constexpr std::size_t most_failed = 64;
        if (change.entry_count > 0) {
            failed_.push_front(intent);
            if (failed_.size() > most_failed) failed_.pop_back();
            count_refusal(error);
        }
        context().note(fmt::format("its store fails: {}", error));
        const auto note = [this, intent] { memory_.promises.give_up(intent->number); };
        // A save becomes `last_log_save_id_` only if it changes entries, and then it has `undo`.
        return id == last_log_save_id_ ? promise(intent->undo->save, note)
                                       : defer(SavingStage::other, {}, note);
    }
    if (change.entry_count > 0) refusals_ = {};
    // n3 takes a snapshot up to 9 while it installs one up to 20. A store that leaves the log alone
    // keeps both, and uses the newer one.
    if (change.keeps_log != 0 &&
        Index{change.snapshot.index} < context().disk.snapshot().last().index)
        change.snapshot = {};
    // intend() has already shown a save with entries, except for its term and vote.
    ww_save rest = change;
    if (change.first_index != 0) {
        rest = {};
        rest.term = change.term;
        rest.voted_for = change.voted_for;
    }
    promise(rest, [this, intent] { memory_.promises.keep(intent->number, intent->change.save); });
}

// Tells the checkers that a change is durable. If entry 8 is still being written, the log counts as
// durable only up to 7.
void OwnStore::promise(const ww_save& change, std::function<void()> effect) {
    const RecordedCall::Part changes = show(change);
    // This truncation can only undo a failed append. Setting `peer` to the server tells the
    // checkers so.
    Observation& first = context().call.changes[changes.begin];
    if (change.first_index != 0 && first.kind == ObservationKind::truncated)
        first.peer = context().settings.self;
    const Log& log = context().disk.log();
    Index last = log.last().index;
    for (const auto& [id, intent] : open_)
        if (intent->first_changed) last = std::min(last, previous(*intent->first_changed));
    // The log may have no entries before the snapshot's end, so id_at() must not get such an index.
    last = std::max(last, context().disk.snapshot().last().index);
    // The last observation of a save says what the save makes durable.
    Observation& persisting = context().call.changes[changes.end];
    persisting.entry = log.id_at(last);
    persisting.token = last_promise_ = {last_promise_.value + 1};
    defer(SavingStage::promise, changes,
          [this, last, token = last_promise_, note = std::move(effect)] {
              note();
              durable_ = token;
              context().reporter.persisted(token, last);
          });
}

// Checks an entry that the library has read from its own store against what that store promised to
// keep. Fails the run if it differs, or if a working disk can't deliver it.
void OwnStore::loaded(std::uint64_t index, const ww_entry* entry, const char* error) {
    // After an error of the disk, and during a shutdown, a store may refuse to read.
    if (!has_recovered_ || (error != nullptr && (had_disk_error_ || context().stays_member)))
        return;
    const std::string reason = error == nullptr ? "" : error;
    const Promises::Value found = Promises::value_of(entry);
    // If several appends have failed, the store shows the one that took effect. Move that one to
    // the front, where with_failed_entries() looks first.
    std::stable_partition(failed_.begin(), failed_.end(), [&](const auto& failed) {
        return found.exists() && Promises::value_of(entry_in(failed->change.save, index)) == found;
    });
    defer(SavingStage::other, {}, [this, index, found, reason] {
        const auto broken = memory_.promises.check_read(index, found);
        if (broken && reason.empty())
            context().fail("storage", "wrong_read",
                           "a read shows that its store " + broken->sentence);
        else if (broken)
            fail_with("cannot read", reason,
                      fmt::format("its store can't read entry {}, although its disk works", index));
    });
}

}  // namespace whitewater::raft::guest
