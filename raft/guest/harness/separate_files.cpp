// Finds the parts of each save, and lets it overtake earlier saves of other parts.
#include "raft/guest/harness/separate_files.hpp"

#include <algorithm>
#include <utility>

#include "sim/base/activity.hpp"
#include "sim/base/prng.hpp"

namespace whitewater::raft::guest {

namespace {

constexpr unsigned log_part = 1, term_part = 2, snapshot_part = 4, keys_part = 8;

// Returns the parts that a save writes. `changes` are what it did to the log that the checkers see.
unsigned parts_of(const ww_save& save, HardState before, std::span<const Observation> changes) {
    const bool has_snapshot = save.snapshot.index != 0;
    const bool changes_log = std::ranges::any_of(changes, [](const Observation& change) {
        return change.kind == ObservationKind::appended || removes_entries(change);
    });
    unsigned parts = 0;
    if (changes_log || save.first_index != 0 || save.compact_index != 0 ||
        (has_snapshot && save.keeps_log == 0))
        parts |= log_part;
    if (has_snapshot) parts |= snapshot_part;
    if (save.key_count > 0) parts |= keys_part;
    if (parts == 0 || before != HardState{{save.term}, {save.voted_for}}) parts |= term_part;
    return parts;
}

}  // namespace

RecordedCall::Saving& SeparateFiles::action_of(const PlacedSave& save) const {
    return std::get<RecordedCall::Saving>(context().call.actions[save.position]);
}

void SeparateFiles::record(const ww_save& whole) {
    const RecordedCall& call = context().call;
    PlacedSave save{0, 0, context().disk.hard_state(), context().disk.log().last()};
    SimulatedStore::record(whole);
    save.position = call.actions.size() - 1;
    const RecordedCall::Saving& saving = action_of(save);
    const auto changes = std::span(call.changes).subspan(saving.changes.begin);
    save.parts = parts_of(whole, save.hard_state_before, changes);

    auto first = candidates_.end();
    while (first != candidates_.begin() && (std::prev(first)->parts & save.parts) == 0) --first;
    const Settings& settings = context().settings;
    const bool overtakes = first != candidates_.end() && chance(Key(settings.seed)
                                                                    .with("overtakes")
                                                                    .with(settings.self.value)
                                                                    .with(settings.incarnation)
                                                                    .with(saving.write.token.value),
                                                                Ratio::percent(50));
    if (overtakes) overtake({first, candidates_.end()}, save, whole);
    if (overtakes || saving.blocks || std::ranges::any_of(changes, removes_entries))
        candidates_.clear();
    else
        candidates_.push_back(save);
}

// Gives `later` an early copy, which lacks all that the `earlier` saves have changed.
void SeparateFiles::overtake(std::span<const PlacedSave> earlier, const PlacedSave& later,
                             ww_save copy) {
    RecordedCall& call = context().call;
    RecordedCall::Saving& saving = action_of(later);
    Observation persisting = call.changes[saving.changes.end];
    persisting.token = action_of(earlier.front()).write.token;
    if ((later.parts & log_part) == 0) {
        persisting.entry = earlier.front().last_before;
        // A snapshot makes its entries durable, even if the log has yet to get them.
        if (copy.snapshot.index > persisting.entry.index.value)
            persisting.entry = {{copy.snapshot.term}, {copy.snapshot.index}};
    }
    if ((later.parts & term_part) == 0) {
        persisting.term = earlier.front().hard_state_before.term;
        persisting.peer = earlier.front().hard_state_before.vote;
    }
    copy.term = persisting.term.value;
    copy.voted_for = persisting.peer.value;
    saving.early = {context().disk.files().prepare_record(copy, persisting.token, call.bytes),
                    persisting};
    for (const PlacedSave& save : earlier) {
        action_of(save).is_overtaken = true;
        action_of(save).write.token = saving.write.token;
    }
    put_latest_save_first(persisting.token, persisting.entry.index);
}

void SeparateFiles::write(const RecordedCall::Saving& saving) {
    if (!saving.is_overtaken && !saving.early) return SimulatedStore::write(saving);
    overtaken_.add(saving.write, context().call.bytes);
    if (!saving.early) return;
    context().disk.files().write(saving.early->write, context().call.bytes, *context().effects);
    context().disk.files().write(std::exchange(overtaken_, {}), *context().effects);
    if (RunMemory* memory = RunMemory::find(context().machine)) {
        windows_.push_back({saving.write.token, memory->overtakings.size()});
        memory->overtakings.push_back({context().settings.self, activity().now});
    }
}

SaveStore::Wakeup SeparateFiles::synced(const Synced& sync) {
    const Wakeup wakeup = SimulatedStore::synced(sync);
    for (; !windows_.empty() && windows_.front().token <= durable(); windows_.pop_front())
        RunMemory::find(context().machine)->overtakings[windows_.front().position].until =
            activity().now;
    return wakeup;
}

}  // namespace whitewater::raft::guest
