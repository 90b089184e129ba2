// Finds the entries of the commands that an adapter applies, and the state after them.
#include <fmt/format.h>

#include <algorithm>

#include "raft/guest/guest.hpp"
#include "raft/guest/sealed_state.hpp"
#include "raft/guest/state/own_snapshots.hpp"
#include "sim/base/check.hpp"

namespace whitewater::raft::guest {

void Guest::apply(std::uint64_t index, ByteView command) {
    unplaced_.push_back(call_.actions.size());
    call_.actions.emplace_back(Call::Applying{index, append(command, call_.bytes), {}});
}

// An adapter may apply an entry before it saves it, so this waits until somebody needs to know.
// Returns why a command is left; nullopt if all have their entries.
std::optional<Guest::Mismatch> Guest::find_entries() {
    std::optional<Mismatch> mismatch;
    std::size_t found = 0;
    while (found < unplaced_.size() && !mismatch) {
        mismatch = find_entry(std::get<Call::Applying>(call_.actions[unplaced_[found]]));
        if (!mismatch) ++found;
    }
    unplaced_.erase(unplaced_.begin(), unplaced_.begin() + static_cast<std::ptrdiff_t>(found));
    return mismatch;
}

void Guest::require_entries() {
    if (auto mismatch = find_entries())
        fail("impossible state", mismatch->variant, std::move(mismatch->sentence));
}

// A server may save a snapshot, and apply older entries before it restores that one.
std::optional<Guest::Mismatch> Guest::find_entry(Call::Applying& applying) {
    if (applied_ < disk_.log().base().index)
        for (const Log& replaced : disk_.replaced_logs())
            if (!find_entry_in(replaced, applying)) return std::nullopt;
    return find_entry_in(disk_.log(), applying);
}

// The adapter needn't know the index. Then this is the next command in the log.
std::optional<Guest::Mismatch> Guest::find_entry_in(const Log& log, Call::Applying& applying) {
    const Index expected =
        next(skip_others(log, applying.index == 0 ? log.last().index : previous({applying.index})));
    const Index at = applying.index == 0 ? expected : Index{applying.index};
    if (at != expected)
        return Mismatch{"out_of_order", fmt::format("it applied the command at index {}, but the "
                                                    "next one is at index {}",
                                                    at.value, expected.value)};
    if (at > log.last().index)
        return Mismatch{"beyond_log",
                        fmt::format("it applied a command at index {}, but its log ends at {}",
                                    at.value, log.last().index.value)};
    if (at <= log.base().index)
        return Mismatch{"not_restored", "it applied a command without restoring its snapshot"};
    const Entry entry = log.at(at);
    const ByteView saved = Disk::data_of(entry);
    const ByteView command = part_of(call_.bytes, applying.command);
    if (!std::equal(saved.begin(), saved.end(), command.begin(), command.end()))
        return Mismatch{"other_command",
                        fmt::format("it applied {} bytes at index {}, which are not the {} bytes "
                                    "of the entry that it saved there",
                                    command.size(), at.value, saved.size())};
    applying.entries = apply_others_up_to(log, previous(at));
    call_.applied.push_back({{entry.term, at}, entry.kind, applying.command});
    ++applying.entries.end;
    applied_ = last_command_ = at;
    return std::nullopt;
}

// Returns the last index up to `end` before the next command for our store.
Index Guest::skip_others(const Log& log, Index end) const {
    Index index = applied_;
    if (index < log.base().index) return index;
    if (has_own_state()) return std::max(index, std::min({end, log.last().index, said_applied_}));
    while (index < std::min(end, log.last().index) &&
           log.at(next(index)).kind != EntryKind::command)
        index = next(index);
    return index;
}

// Applies the next entries that hold no command, up to `end`. The adapter doesn't mention them.
Call::Part Guest::apply_others_up_to(const Log& log, Index end) {
    const std::size_t begin = call_.applied.size();
    for (const Index last = skip_others(log, end); applied_ < last;) {
        applied_ = next(applied_);
        if (has_own_state()) own_snapshots_->note_applied(applied_);
        call_.applied.push_back(
            {log.id_at(applied_), has_own_state() ? EntryKind::noop : log.at(applied_).kind, {}});
    }
    return {begin, call_.applied.size()};
}

// Does the same in an action of its own.
void Guest::apply_others(Index end) {
    if (end <= applied_ || !unplaced_.empty()) return;
    const Call::Part entries = apply_others_up_to(disk_.log(), end);
    if (entries.begin != entries.end) call_.actions.emplace_back(Call::Applying{0, {}, entries});
}

// The state includes the commands that have no entry so far.
void Guest::restore(Index index, ByteView state) {
    find_entries();
    unplaced_.clear();
    Snapshot contents = SealedState::open(state, index).contents;
    disk_.restored(contents);
    call_.actions.emplace_back(Call::Restoring{std::move(contents)});
    applied_ = last_command_ = offered_ = index;
}

ByteView Guest::state_at(Index index) {
    require_entries();
    apply_others(index);
    if (failure_) return {};
    CHECK(index <= applied_, "it has applied the log only up to index {}, not {}", applied_.value,
          index.value);
    CHECK(index >= std::max({last_command_, disk_.log().base().index, Index{1}}),
          "it has already applied more than index {}", index.value);
    CHECK(state_machine_ != nullptr, "there is no state machine");
    std::optional<Restore> restore;
    std::vector<Committed> entries;
    for (const Call::Action& action : call_.actions) {
        if (const auto* restoring = std::get_if<Call::Restoring>(&action)) {
            restore = Restore{restoring->state.last(), restoring->state.state()};
            entries.clear();
        } else if (const auto* applying = std::get_if<Call::Applying>(&action)) {
            for (std::size_t i = applying->entries.begin; i < applying->entries.end; ++i) {
                const Applied& each = call_.applied[i];
                entries.push_back({each.entry, each.kind, part_of(call_.bytes, each.command)});
            }
        }
    }
    const StateMachine::State state = state_machine_->state_after(restore, entries);
    offered_ = std::max(offered_, index);
    asked_state_ = SealedState::seal({index, state.bytes, state.hash}, disk_.log(),
                                     disk_.configured_at(index));
    return asked_state_.bytes();
}

}  // namespace whitewater::raft::guest
