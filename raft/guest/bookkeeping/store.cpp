// Checks a server's saves, and follows them to the simulated disk.
#include "raft/guest/bookkeeping/store.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>

#include "sim/base/check.hpp"

namespace whitewater::raft::guest {

namespace {

// Sets `precedes_save` in the call's messages since its previous blocking save. That save has
// marked the earlier ones.
void mark_sent_before_save(RecordedCall& call) {
    for (auto& earlier : std::views::reverse(call.actions)) {
        const auto* saving = std::get_if<RecordedCall::Saving>(&earlier);
        if (saving != nullptr && saving->blocks) return;
        if (auto* sending = std::get_if<RecordedCall::Sending>(&earlier))
            sending->message.precedes_save = true;
    }
}

}  // namespace

// Rejects a save if no Raft could mean it, with a message for the adapter's author. Otherwise,
// returns the save with its snapshot in the form that our disk holds.
ww_save SaveStore::checked(ww_save change) {
    CHECK(!context_.hides_log(), "a server with WW_HIDDEN_LOG only writes files");
    CHECK(is_possible({{change.term}, {change.voted_for}}),
          "there is no term {} with a vote for {}", Term{change.term}, change.voted_for);
    CHECK(std::max(change.first_index, change.compact_index) < number_limit,
          "an index is too high");
    CHECK(change.first_index != 0 || change.entry_count == 0,
          "there is no index 0; if your log begins there, add 1 to each index. To keep the log, "
          "give no entries");
    for (const ww_entry& entry : std::span(change.entries, change.entry_count))
        CHECK(entry.kind != WW_WRAPPED_COMMAND || entry.tag <= entry.data.size,
              "a wrapped command of {} bytes can't begin with {} of your own", entry.data.size,
              entry.tag);
    if (change.snapshot.index != 0) change.snapshot = applier_.for_disk(change.snapshot);
    return change;
}

void SaveStore::halt(const std::string& /*reason*/) {
    check_failed(
        "the server has no files, and gets no errors of saves; see WW_SUPPORTS_FILES and "
        "WW_SUPPORTS_SAVE_ERRORS");
}

std::optional<Corruption> SimulatedStore::recover(const DiskImage& image) {
    if (auto corruption = context().disk.recover(image, *context().effects)) return corruption;
    if (const auto first = context().first_entry()) {
        context().reporter.set_bootstrapped({1});
        context().disk.write_first_entry(*first, *context().effects);
    }
    context().report_recovery();
    context().observer.missing(Evidence::recovery);
    return std::nullopt;
}

void SimulatedStore::save(const ww_save& change) {
    if (change.id != 0 && change.id <= last_save_id_)
        return context().fail(
            "adapter", "save_id",
            fmt::format("save() got the ID {} after {}", change.id, last_save_id_));
    record(checked(change));
}

// Context::disk changes at once, because later actions of the call may rely on it. The write begins
// only when the action is played.
void SimulatedStore::record(const ww_save& whole) {
    // This save may remove entries that the call has applied, so find those while the log has them.
    if (whole.snapshot.index != 0 || whole.compact_index != 0) applier().match_applied_entries();
    last_save_id_ = std::max(last_save_id_, whole.id);
    RecordedCall& call = context().call;
    const std::size_t first_change = call.changes.size();
    // A save without an ID gets no WW_SAVED, so the server must wait for the write.
    const bool blocks = whole.id == 0 || context().adapter.needs(WW_NEEDS_BLOCKING_WRITES);
    // The last change that Disk::change() appends is the observation that the write has begun.
    RecordedCall::Saving saving{context().disk.change(whole, call.bytes, call.changes),
                                blocks,
                                {first_change, call.changes.size() - 1}};
    saves_.push_back({saving.write.token, whole.id, context().disk.log().last().index});
    // With WW_NEEDS_SAVES_FIRST, the order in the call isn't the true one, so it proves nothing.
    if (saving.blocks && !context().adapter.needs(WW_NEEDS_SAVES_FIRST))
        mark_sent_before_save(call);
    call.actions.emplace_back(std::move(saving));
}

void SimulatedStore::play(std::size_t position, const RecordedCall::Saving& saving) {
    context().reporter.saves(position, saving);
    write(saving);
    if (saving.blocks) blocked_until_ = saving.token();
}

void SimulatedStore::write(const RecordedCall::Saving& saving) {
    context().disk.files().write(saving.write, context().call.bytes, *context().effects);
}

Range<std::uint64_t> SimulatedStore::give_up_open_saves() {
    const Range<std::uint64_t> ids(saves_.front().id, saves_.back().id);
    saves_.clear();
    return ids;
}

void SimulatedStore::put_latest_save_first(Token token, Index last) {
    const Save latest = saves_.back();
    saves_.pop_back();
    auto place = saves_.end();
    while (place != saves_.begin() && std::prev(place)->token >= token) {
        --place;
        *place = {latest.token, place->id, latest.last};
    }
    saves_.insert(place, {token, latest.id, last, true});
}

// Prepares the WW_SAVED for the first of `saves_`. One event stands for all earlier saves, too,
// unless some of those are still open.
void SimulatedStore::announce(const Save& save) {
    if (save.id == 0) return;
    const bool has_overtaken = save.overtakes && saves_[1].token > durable_;
    if (!has_overtaken) saved_.clear();
    last_saved_id_ = std::max(last_saved_id_, save.id);
    saved_.push_back({last_saved_id_, has_overtaken});
}

SaveStore::Saved SimulatedStore::take_saved() {
    const Saved first = saved_.front();
    saved_.erase(saved_.begin());
    return first;
}

// Notes which saves a finished sync has made durable, and tells the checkers. After a failed sync,
// the server halts, because its disk lacks what it has in memory.
SaveStore::Wakeup SimulatedStore::synced(const Synced& sync) {
    if (sync.outcome == SyncOutcome::failed) {
        context().effects->halted = true;
        return Wakeup::none;
    }
    Disk& disk = context().disk;
    disk.files().synced(sync, *context().effects);
    if (disk.files().durable() <= durable_) return Wakeup::none;
    durable_ = disk.files().durable();
    Index last = disk.log().base().index;
    for (; !saves_.empty() && saves_.front().token <= durable_; saves_.pop_front()) {
        announce(saves_.front());
        last = saves_.front().last;
    }
    context().reporter.persisted(durable_, last);
    return Wakeup::saved;
}

// Returns true while a non-blocking save isn't durable. A blocking one doesn't count, because it
// ends before the server does anything else.
bool SimulatedStore::is_writing() const {
    return std::ranges::any_of(saves_, [](Save pending) { return pending.id != 0; });
}

Token SimulatedStore::write_token_of(std::uint64_t save_id) const {
    Token token;
    for (const Save& pending : saves_) {
        if (save_id == 0 || (pending.id > save_id && !pending.overtakes)) break;
        if (pending.id == save_id) return pending.token;
        if (pending.id != 0 && pending.id < save_id) token = pending.token;
    }
    return token;
}

}  // namespace whitewater::raft::guest
