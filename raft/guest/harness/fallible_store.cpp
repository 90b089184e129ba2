// Writes a server's saves one record at a time, and takes them back after an error of the disk.
#include "raft/guest/harness/fallible_store.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <limits>
#include <span>
#include <utility>

namespace whitewater::raft::guest {

namespace {

constexpr Token never_durable{std::numeric_limits<std::uint64_t>::max()};

}  // namespace

// The server finds the first entry of a new disk at its start, so that write must not fail.
std::optional<Corruption> FallibleStore::recover(const DiskImage& image) {
    const std::optional<Corruption> corruption = SimulatedStore::recover(image);
    durable_contents_ = context().disk.contents();
    if (const std::vector<FileSync>& syncs = context().effects->syncs; !syncs.empty()) {
        last_vital_ = syncs.back().token;
        before_write_ = context().disk.files().position();
    }
    return corruption;
}

// The call of a blocking save has gone on as if it had succeeded. And the checkers can't take back
// a snapshot, or the removal of the entries that it covers. So these saves are vital.
void FallibleStore::record(const ww_save& whole) {
    if (skips_failed_entries(whole))
        return context().fail(
            "impossible state", "after_failed_save",
            fmt::format("it saved entry {}, but never retried its failed save of entry {}",
                        whole.first_index, first_failed_.value));
    const std::size_t first_change = context().call.changes.size();
    SimulatedStore::record(whole);
    mark_failed_entries(first_change);
    const auto& saving = std::get<RecordedCall::Saving>(context().call.actions.back());
    if (saving.blocks || whole.snapshot.index != 0 || whole.compact_index != 0)
        last_vital_ = saving.write.token;
    OpenSave& copy = open_saves_.emplace_back(OpenSave{saving.write.token, {}});
    write_save(whole, copy.bytes);
}

// n1's save of entry 7 has failed, but n1 ignores that, and saves entry 8. Its disk would have a
// gap, or an entry 7 that it has replaced in memory.
bool FallibleStore::skips_failed_entries(const ww_save& change) const {
    const Index first{change.first_index};
    return first_failed_ != Index{} && change.entry_count > 0 && first > first_failed_ &&
           previous(first) <= context().disk.log().last().index &&
           previous(first) > Index{change.snapshot.index};
}

// Between an error and WW_SAVE_FAILED, each new save fails, too, because it may continue the
// entries of those before it.
void FallibleStore::write(const RecordedCall::Saving& saving) {
    if (error_) {
        context().effects->halted = last_vital_ > durable();
        return;
    }
    DiskFiles::Write next_write = saving.write;
    // A full disk may take one of the two copies in `meta`, and a restart would then find that.
    next_write.fits_meta = next_write.fits_meta && saving.blocks;
    waiting_.add(next_write, context().call.bytes);
    write_waiting_saves();
}

void FallibleStore::write_waiting_saves() {
    if (before_write_ || waiting_.is_empty()) return;
    DiskFiles& files = context().disk.files();
    before_write_ = files.position();
    files.write(std::exchange(waiting_, {}), *context().effects);
}

SaveStore::Wakeup FallibleStore::synced(const Synced& sync) {
    const DiskFiles::Position before = *std::exchange(before_write_, std::nullopt);
    if (sync.outcome == SyncOutcome::failed) {
        context().disk.files().return_to(before);
        waiting_ = {};
        error_ = sync;
        context().note(sync.is_disk_full ? "its open saves have failed: the disk is full"
                                         : "its open saves have failed: I/O error");
        context().effects->halted = last_vital_ > durable();
        return context().effects->halted ? Wakeup::none : Wakeup::unblocked;
    }
    const Wakeup wakeup = SimulatedStore::synced(sync);
    for (; !open_saves_.empty() && open_saves_.front().token <= durable(); open_saves_.pop_front())
        durable_contents_.apply(read_save(open_saves_.front().bytes)->view());
    write_waiting_saves();
    return wakeup;
}

SaveStore::Failure FallibleStore::take_failure() {
    const Range<std::uint64_t> ids = give_up_open_saves();
    failed_ids_.push_back(ids);
    open_saves_.clear();
    first_failed_ = context().disk.take_back(durable_contents_);
    return {ids.max, std::exchange(error_, std::nullopt)->is_disk_full};
}

// Tells the checkers if these changes remove only entries whose save has failed. They then object
// only if the server has relied on those.
void FallibleStore::mark_failed_entries(std::size_t first_change) {
    const Index first_failed = std::exchange(first_failed_, {});
    if (first_failed == Index{}) return;
    for (Observation& change : std::span(context().call.changes).subspan(first_change))
        if (change.kind == ObservationKind::truncated && change.entry.index >= first_failed)
            change.peer = context().settings.self;
}

Token FallibleStore::write_token_of(std::uint64_t save_id) const {
    const auto failed = std::ranges::partition_point(
        failed_ids_, [save_id](const Range<std::uint64_t>& ids) { return ids.max < save_id; });
    if (failed != failed_ids_.end() && failed->min <= save_id) return never_durable;
    const Token token = SimulatedStore::write_token_of(save_id);
    return error_ && token != Token{} ? never_durable : token;
}

void FallibleStore::halt(const std::string& reason) {
    if (failed_ids_.empty()) return context().fail({0, "halt", reason.c_str(), nullptr, 0});
    context().note("it halts: " + reason);
    context().call.leaves = context().stays_member = true;
    context().effects->add_rare().notices.push_back({Notice::Kind::halt, reason});
}

}  // namespace whitewater::raft::guest
