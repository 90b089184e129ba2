// Finds the entries of the commands that an adapter applies, and the state after them.
#include "raft/guest/bookkeeping/applier.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "raft/guest/bookkeeping/disk_contents.hpp"
#include "sim/base/check.hpp"

namespace whitewater::raft::guest {

void Applier::apply(std::uint64_t index, ByteView command) {
    unmatched_commands_.push_back(context_.call.actions.size());
    context_.call.actions.emplace_back(
        RecordedCall::Applying{index, append(command, context_.call.bytes), {}});
}

std::optional<Applier::Mismatch> Applier::match_applied_entries() {
    std::optional<Mismatch> mismatch;
    std::size_t matched = 0;
    while (matched < unmatched_commands_.size() && !mismatch) {
        mismatch = find_entry(
            std::get<RecordedCall::Applying>(context_.call.actions[unmatched_commands_[matched]]));
        if (!mismatch) ++matched;
    }
    unmatched_commands_.erase(unmatched_commands_.begin(),
                              unmatched_commands_.begin() + static_cast<std::ptrdiff_t>(matched));
    return mismatch;
}

void Applier::require_applied_entries() {
    if (auto mismatch = match_applied_entries())
        context_.fail("impossible state", mismatch->variant, std::move(mismatch->sentence));
}

// Finds the entry of an applied command, also in the logs that a snapshot has replaced. A server
// may save a snapshot, and apply older entries before it restores that one.
std::optional<Applier::Mismatch> Applier::find_entry(RecordedCall::Applying& applying) {
    const Log& log = context_.disk.log();
    const Index base = log.base().index;
    if (applied_ >= base) return find_entry_in(log, applying);
    for (const Log& replaced : context_.disk.replaced_logs())
        if (!find_entry_in(replaced, applying)) return std::nullopt;
    // The restore has failed, and the server has caught up from its log instead. If the snapshot
    // ends with entries without a command, the adapter hasn't mentioned those.
    const std::size_t begin = context_.call.applied.size();
    const bool is_saved = std::max(Index{applying.index}, next(base)) <= log.last().index;
    if (is_saved && applied_log().matches(log.base()) &&
        skip_non_commands(applied_log(), base) == base)
        apply_non_commands_up_to(applied_log(), base);
    std::optional<Mismatch> mismatch = find_entry_in(log, applying);
    if (!mismatch) applying.entries.begin = begin;
    return mismatch;
}

// Finds the entry of an applied command in `log`, and counts it as applied, together with the
// entries without a command before it. Returns a mismatch unless it is the log's next command, with
// the same bytes. The index 0 from the adapter means whichever command is next.
std::optional<Applier::Mismatch> Applier::find_entry_in(const Log& log,
                                                        RecordedCall::Applying& applying) {
    // An adapter doesn't mention entries without a command, so skip those, but not past its index.
    const Index skip_limit = applying.index == 0 ? log.last().index : previous({applying.index});
    const Index expected = next(skip_non_commands(log, skip_limit));
    const Index index = applying.index == 0 ? expected : Index{applying.index};
    if (index != expected)
        return Mismatch{"out_of_order", fmt::format("it applied the command at index {}, but the "
                                                    "next one is at index {}",
                                                    index.value, expected.value)};
    if (index > log.last().index)
        return Mismatch{"beyond_log",
                        fmt::format("it applied a command at index {}, but its log ends at {}. If "
                                    "the library holds that entry in memory, begin its save when "
                                    "it is appended",
                                    index.value, log.last().index.value)};
    if (index <= log.base().index)
        return Mismatch{"not_restored", "it applied a command without restoring its snapshot"};
    const Entry entry = log.at(index);
    const ByteView saved = Disk::data_of(entry);
    const ByteView command = part_of(context_.call.bytes, applying.command);
    if (!std::ranges::equal(saved, command))
        return Mismatch{"other_command",
                        fmt::format("it applied {} bytes at index {}, which are not the {} bytes "
                                    "of the entry that it saved there",
                                    command.size(), index.value, saved.size())};
    // `applying.entries` is a range of `call.applied`: the skipped entries, and then the command.
    applying.entries = apply_non_commands_up_to(log, previous(index));
    context_.call.applied.push_back({{entry.term, index}, entry.kind, applying.command});
    ++applying.entries.end;
    applied_ = last_command_ = index;
    applied_term_ = entry.term;
    return std::nullopt;
}

Index Applier::skip_non_commands(const Log& log, Index end) const {
    Index index = applied_;
    if (index < log.base().index) return index;
    while (index < std::min(end, log.last().index) &&
           log.at(next(index)).kind != EntryKind::command)
        index = next(index);
    return index;
}

// Applies the next entries that hold no command, up to `end`. The adapter doesn't mention them.
RecordedCall::Part Applier::apply_non_commands_up_to(const Log& log, Index end) {
    const std::size_t begin = context_.call.applied.size();
    for (const Index last = skip_non_commands(log, end); applied_ < last;) {
        applied_ = next(applied_);
        applied_term_ = log.term_at(applied_);
        if (log.at(applied_).kind == EntryKind::configuration)
            configurations_.append({log.id_at(applied_), {}});
        context_.call.applied.push_back({log.id_at(applied_), pass(log), {}});
    }
    return {begin, context_.call.applied.size()};
}

void Applier::apply_non_commands_in(const Log& log, Index end) {
    if (end <= applied_ || !unmatched_commands_.empty()) return;
    const RecordedCall::Part entries = apply_non_commands_up_to(log, end);
    if (entries.begin != entries.end)
        context_.call.actions.emplace_back(RecordedCall::Applying{0, {}, entries});
}

// The new state replaces the effects of all earlier commands, so those whose entries are still
// unknown no longer matter.
void Applier::restore(Index index, ByteView state) {
    match_applied_entries();
    unmatched_commands_.clear();
    SealedState opened = SealedState::open(state, index);
    context_.disk.restored(opened.contents);
    applied_ = last_command_ = offered_snapshot_ = index;
    applied_term_ = opened.contents.last().term;
    configurations_ = ConfigurationLog({opened.configured, {}});
    context_.call.actions.emplace_back(RecordedCall::Restoring{std::move(opened.contents)});
}

// One thread of n3 saves the leader's snapshot up to 7, while another takes its own up to 4.
const Log& Applier::applied_log() const {
    if (applied_ < context_.disk.log().base().index)
        for (const Log& replaced : context_.disk.replaced_logs())
            if (replaced.matches({applied_term_, applied_})) return replaced;
    return context_.disk.log();
}

// Returns the state after entry `index` for the adapter's snapshot. The commands of the current
// call are only recorded so far, so this applies them to a copy of the state machine.
ByteView Applier::state_at(Index index) {
    require_applied_entries();
    const Log& log = applied_log();
    apply_non_commands_in(log, index);
    if (context_.failure) return {};
    CHECK(index <= applied_, "it has applied the log only up to index {}, not {}", applied_.value,
          index.value);
    CHECK(index >= std::max({last_command_, log.base().index, Index{1}}),
          "it has already applied more than index {}", index.value);
    CHECK(context_.machine != nullptr, "there is no state machine");
    // Collect what the current call has done so far. A restore replaces the whole state, so the
    // entries before it no longer count.
    std::optional<Restore> restore;
    std::vector<Committed> entries;
    for (const RecordedCall::Action& action : context_.call.actions) {
        if (const auto* restoring = std::get_if<RecordedCall::Restoring>(&action)) {
            restore = Restore{restoring->state.last(), restoring->state.state()};
            entries.clear();
        } else if (const auto* applying = std::get_if<RecordedCall::Applying>(&action)) {
            for (std::size_t i = applying->entries.begin; i < applying->entries.end; ++i) {
                const Applied& applied_entry = context_.call.applied[i];
                entries.push_back({applied_entry.entry, applied_entry.kind,
                                   part_of(context_.call.bytes, applied_entry.command)});
            }
        }
    }
    const StateMachine::State state = context_.machine->state_after(restore, entries);
    offered_snapshot_ = std::max(offered_snapshot_, index);
    // The first members of a forced cluster come from no entry.
    const EntryId configured =
        context_.is_forcing_tool() ? EntryId{} : configurations_.at(index).id;
    // The result is only a view, so a member keeps the bytes alive until the next call.
    last_state_copy_ = SealedState::seal({index, state.bytes, state.hash}, log, configured);
    return last_state_copy_.bytes();
}

void Applier::follow_status(Index applied) {
    if (applied > context_.reporter.bootstrapped()) apply_non_commands(applied);
}

// The state machine offers each index only once, and nothing more may be applied until a follower
// has got this snapshot.
void Applier::take_snapshot(Index index) {
    wanted_snapshot_ = index;
    if (!std::exchange(is_offer_wasted_, false)) return;
    if (index <= latest_offer_.last().index) early_snapshot_ = latest_offer_;
}

bool Applier::wants_snapshot() const {
    const std::uint64_t every = context_.settings.snapshot_every;
    const bool is_due = (every > 0 && applied_.value - offered_snapshot_.value >= every) ||
                        (offered_snapshot_ < wanted_snapshot_ && wanted_snapshot_ <= applied_);
    return is_due && context_.adapter.supports(WW_SUPPORTS_SNAPSHOTS) &&
           !context_.is_forcing_tool();
}

std::optional<Snapshot> Applier::offer(const Compact& state) {
    const Disk& disk = context_.disk;
    const Index index = offered_snapshot_ = state.applied;
    if (index <= disk.snapshot().last().index) return std::nullopt;
    if (context_.has_own_state()) return Snapshot{};  // the server makes the bytes itself
    if (index > disk.log().last().index) return std::nullopt;
    latest_offer_ = SealedState::seal(state, disk.log(), disk.configured_at(index));
    if (has_applied(index)) return latest_offer_;
    early_snapshot_ = latest_offer_;
    return std::nullopt;
}

// Returns true if the server has applied `index`, as far as we know. Our state machine skips
// entries without a command as soon as they are committed. A server that reports its applied index
// may get there later, for example once they are on its disk.
bool Applier::has_applied(Index index) const {
    const bool never_says = reported_applied_ == Index{} && last_command_ != Index{};
    return never_says || index <= std::max(reported_applied_, last_command_);
}

bool Applier::is_early_snapshot_due() const {
    if (!early_snapshot_) return false;
    const Index index = early_snapshot_->last().index;
    return index > context_.disk.snapshot().last().index && has_applied(index);
}

}  // namespace whitewater::raft::guest
