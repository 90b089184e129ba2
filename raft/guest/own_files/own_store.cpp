// Follows the file calls, the recovery, and the errors of a guest's own storage code.
#include "raft/guest/own_files/own_store.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <bit>
#include <utility>

#include "sim/base/check.hpp"
#include "sim/base/text.hpp"

namespace whitewater::raft::guest {

OwnStore::Memory& OwnStore::memory_in(const OwnDisk& disk) {
    CHECK(disk.files != nullptr, "this machine can't keep a guest's own files");
    if (!disk.memo->has_value()) disk.memo->emplace<Memory>();
    return *std::any_cast<Memory>(disk.memo);
}

// Builds a real folder with the simulated disk's files. It first compares the folder of the last
// start with the reported changes, because a change that we missed would make the model wrong.
OwnStore::OwnStore(Context& context, Applier& applier,
                   std::shared_ptr<Folder> (*make_folder)(const sim::FileTree&))
    : SaveStore(context, applier),
      memory_(memory_in(context.machine->own_disk())),
      damage_(context.machine->own_disk().damage),
      has_recovered_(context.hides_log()),
      had_disk_error_(!damage_.empty()) {
    if (const std::string path = memory_.folder ? memory_.folder->first_difference() : "";
        !path.empty()) {
        context.fail(
            "adapter", "unobserved_change",
            fmt::format(
                "before its restart, '{}' was changed in a way that the adapter didn't report",
                printable(path)));
        throw ConsensusFailure(*context.failure);
    }
    memory_.folder.reset();
    memory_.folder = make_folder(*context.machine->own_disk().files);
}

void OwnStore::describe(ww_start& start) {
    // A whole server doesn't show what it recovers, so it gets the benefit of the doubt.
    if (context().hides_log() && take_cuts()) note_undetectable_loss();
    memory_.folder->describe(start);
    opening_ = StoreOpening({start.files, start.file_count});
    const std::span<const ww_file_fault> faults = file_faults();
    start.file_faults = faults.data();
    start.file_fault_count = faults.size();
    const std::optional<ww_entry> first = context().first_entry();
    if (!first) return;
    context().reporter.set_bootstrapped({1});
    if (!memory_.promises.is_new()) return;
    first_entry_ = *first;
    start.term = first_entry_.term;
    start.entries = &first_entry_;
    start.entry_count = 1;
}

std::uint32_t OwnStore::disk_faults() const {
    const std::uint32_t errors = context().machine->own_disk().errors;
    return damage_.empty() ? errors : errors | WW_DISK_IS_DAMAGED;
}

std::span<const ww_file_fault> OwnStore::file_faults() {
    file_faults_ = context().machine->own_disk().file_faults;
    listed_faults_.clear();
    listed_faults_.reserve(file_faults_.size());
    for (const FileFault& fault : file_faults_)
        listed_faults_.push_back({fault.files.c_str(), fault.errors});
    return listed_faults_;
}

void OwnStore::save(const ww_save& change) {
    checked(change);
    check_failed("a server with files calls intend() and settle() instead, or its kit's persist()");
}

// -- Order ----------------------------------------------------------------------------------------

void OwnStore::defer(SavingStage stage, RecordedCall::Part changes, std::function<void()> effect) {
    context().call.actions.emplace_back(
        RecordedCall::Saving{{}, false, changes, stage, deferred_.size()});
    deferred_.push_back(std::move(effect));
}

// Returns false if the action must wait until earlier file calls have reached the simulated disk.
// If n1 writes entry 7 and reports it saved, a crash before that write must prevent the report,
// too.
bool OwnStore::may_play(const RecordedCall::Action& action) const {
    if (context().failure) return false;
    const auto* saving = std::get_if<RecordedCall::Saving>(&action);
    return saving == nullptr || saving->stage == SavingStage::file ||
           context().effects->rare().file_changes.empty();
}

void OwnStore::play(std::size_t position, const RecordedCall::Saving& saving) {
    if (saving.stage == SavingStage::intent || saving.stage == SavingStage::promise)
        context().reporter.saves(position, saving);
    deferred_[saving.effect]();
}

// -- Files ----------------------------------------------------------------------------------------

// Checks a file call that the adapter reports, and records it as an action. The real call has
// already happened, but the simulated disk sees it only when the action is played.
void OwnStore::change_file(const ww_file_change& given) {
    CHECK(given.kind >= WW_CREATE_FILE && given.kind <= WW_READ_FILE, "there is no kind {}",
          given.kind);
    CHECK(std::popcount(given.error) <= 1 && given.error <= WW_DISK_IS_FULL,
          "`error` must be one flag of disk_faults");
    CHECK(given.kind != WW_READ_FILE || given.error != 0, "report only a read that has failed");
    const ByteView data = view_of(given.data);
    FileChange change{static_cast<FileChange::Kind>(given.kind - WW_CREATE_FILE),
                      given.file,
                      {given.folder, given.name == nullptr ? "" : given.name},
                      {given.new_folder, given.new_name == nullptr ? "" : given.new_name},
                      given.offset,
                      Bytes(data.begin(), data.end()),
                      given.id,
                      static_cast<FileError>(given.error)};
    if (given.error == 0 || change.is_sync()) memory_.folder->follow(change);
    if (given.error != 0) note_disk_error();
    if (!has_recovered_) opening_.note(given);
    // After leave() or halt(), a change reaches only the real folder, and not the simulated disk.
    if (context().call.leaves) return;
    // The ticket is the adapter's number for a sync. A sync without one blocks the server.
    if (change.is_sync() && change.ticket != 0) ++open_syncs_;
    defer(SavingStage::file, {}, [this, played = std::move(change)]() mutable {
        awaits_sync_ = played.is_sync() && played.ticket == 0;
        context().effects->add_rare().file_changes.push_back(std::move(played));
    });
}

SaveStore::Wakeup OwnStore::synced(const Synced& sync) {
    if (sync.token == Token{}) {
        awaits_sync_ = false;
        return Wakeup::unblocked;
    }
    --open_syncs_;
    if (sync.outcome == SyncOutcome::failed) note_disk_error();
    return Wakeup::file_synced;
}

// -- Recovery -------------------------------------------------------------------------------------

// Reports the state that the store found at its start. The checkers hear of it at once, although
// the syncs of the recovery take a while. So a server counts as running right after `restart`, as
// it does without files.
void OwnStore::recovered(const ww_save& found) {
    CHECK(!has_recovered_, "it was called before in this start");
    if (!damage_.empty()) memory_.promises.allow_older_snapshot(found);
    if (take_cuts()) excuse_undetectable_loss(found);
    if (const auto broken = memory_.promises.check(found)) {
        context().fail("storage", broken->variant,
                       "after the restart, its store " + broken->sentence + opening_.remark());
        // Go on only if data was lost. The checkers can judge a loss, but not corrupt contents.
        if (!std::string_view(broken->variant).starts_with("lost")) return;
    }
    context().disk.recover(found);
    context().report_recovery();
    has_recovered_ = true;
    defer(SavingStage::other, {},
          [this, copy = std::make_shared<Copy>(found)] { memory_.promises.recovered(copy->save); });
    if (found.snapshot.index != 0)
        applier().restore({found.snapshot.index}, view_of(found.snapshot.state));
}

// Lets the store begin again with what it has found, if a file that was cut short or removed has
// left it no sign of the loss. Later losses count as usual.
void OwnStore::excuse_undetectable_loss(const ww_save& found) {
    if (!memory_.promises.check(found) || !memory_.promises.resembles_earlier_state(found)) return;
    memory_.promises = Promises();
    memory_.promises.recovered(found);
    Observation replaced;
    replaced.kind = ObservationKind::replaced;
    context().observer.wrote(replaced);
    note_undetectable_loss();
}

// Returns true if a file was cut short or removed since the last call.
bool OwnStore::take_cuts() {
    const std::uint32_t cuts = context().machine->own_disk().cuts;
    return std::exchange(memory_.cuts, cuts) != cuts;
}

void OwnStore::note_undetectable_loss() {
    context().effects->add_rare().notices.push_back(
        {Notice::Kind::undetectable_loss, fmt::format("what the store of {} lacks after {}",
                                                      name_of(context().settings.self), damage_)});
}

// -- Errors ---------------------------------------------------------------------------------------

void OwnStore::note_disk_error() {
    context().note_fault("a file operation failed");
    had_disk_error_ = true;
    refusals_ = {};
}

// Fails because the store returned an error. The finding's ID gets the words of that error, because
// they tell the bugs apart.
void OwnStore::fail_with(const char* kind, const std::string& error, const std::string& sentence) {
    if (context().failure) return;
    context().fail("storage", "reported", fmt::format("{}: {}", sentence, error));
    context().failure->kind = kind;
    context().failure->relation = error;
}

// Handles a server that stops on purpose. After an error of its disk or damage to its files, that
// is correct, so only its process ends, and it stays a member. With a disk that works, the run
// fails.
void OwnStore::halt(const std::string& reason) {
    // etcd 3.6 halts if 3.7 has marked its database. That protects the data, so it is no crash. The
    // run still fails, because the scenario has asked for a downgrade that doesn't work.
    const bool may_be_opening = context().hides_log() || !has_recovered_;
    if (!had_disk_error_ && may_be_opening && context().settings.is_downgraded)
        return context().fail("downgrade", "refused",
                              "the old version has refused the new one's disk: " + reason);
    // A guest whose log we can't see is a complete server program. It may halt for any reason, so
    // we don't blame its store.
    if (!had_disk_error_ && context().hides_log())
        return context().fail({0, "halt", reason.c_str(), nullptr, 0});
    if (!had_disk_error_ && has_recovered_)
        return fail_with("halts", reason, "it halted, although its disk works");
    if (!had_disk_error_)
        return fail_with("cannot open", reason,
                         "its store can't be opened, although its disk works");
    context().note("it halts: " + reason);
    context().call.leaves = context().stays_member = true;
    Notice notice{Notice::Kind::halt, reason};
    if (!damage_.empty())
        notice = {Notice::Kind::halt_after_damage,
                  fmt::format("the halt of {} with '{}' after {}", name_of(context().settings.self),
                              reason, damage_)};
    defer(SavingStage::other, {},
          [this, notice] { context().effects->add_rare().notices.push_back(notice); });
}

// Counts a failed append. A single one may follow from a disk error, or from a race that the
// library survives. But a store that keeps failing leaves its server useless, although it seems to
// run.
void OwnStore::count_refusal(const std::string& error) {
    constexpr int fewest = 4;
    if (refusals_.count++ == 0) refusals_.since_us = context().clock.now_us;
    const Duration lasting = microseconds(context().clock.now_us - refusals_.since_us);
    if (disk_faults() != 0 || !file_faults_.empty() || context().stays_member) refusals_ = {};
    if (refusals_.count < fewest || lasting < context().settings.election_max * 2) return;
    fail_with(
        had_disk_error_ ? "stuck after error" : "refuses writes", error,
        fmt::format("its store has refused {} appends in a row for {}, although its disk works{}",
                    refusals_.count, to_text(lasting), had_disk_error_ ? " again" : ""));
}

// Finds the failed read or the truncation that may explain a loss.

void StoreOpening::note(const ww_file_change& change) {
    if (change.kind == WW_READ_FILE && unreadable_ == 0) unreadable_ = change.file;
    if (change.kind == WW_RESIZE && change.offset == 0 && emptied_ == 0) emptied_ = change.file;
    // A store that finds `log.tmp` of an earlier start empties it only to write it again.
    if (change.kind == WW_WRITE && change.file == emptied_) emptied_ = 0;
}

std::string StoreOpening::remark() const {
    if (const std::string path = path_of(unreadable_); !path.empty())
        return fmt::format(", and a read of '{}' had failed while it opened", path);
    if (const std::string path = path_of(emptied_); !path.empty())
        return fmt::format(", and it had emptied '{}' while it opened", path);
    return {};
}

// Returns "" for a file that this start has created.
std::string StoreOpening::path_of(std::uint64_t file) const {
    for (const ww_file& listed : found_)
        if (listed.number == file) return printable(listed.path);
    return {};
}

// Tells the checkers when a guest's own store begins a save (an intent), reports it as durable (a
// promise), or reads an entry.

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
        const auto failed = std::ranges::find_if(failed_, [first](const auto& save) {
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
    std::ranges::stable_partition(failed_, [&](const auto& failed) {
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
