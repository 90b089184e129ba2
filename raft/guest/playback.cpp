// Lets the actions of a call take effect, one after another.
#include <algorithm>
#include <utility>

#include "raft/guest/files/own_store.hpp"
#include "raft/guest/guest.hpp"

namespace whitewater::raft::guest {

// Stops at an action that blocks, and at one that Effects would put before an earlier one.
void Guest::play() {
    std::size_t place = 0;
    for (; played_ < call_.actions.size() && !is_blocked(); ++played_) {
        const Call::Action& action = call_.actions[played_];
        // The alternatives of an action are in the order of Effects. A status fits anywhere.
        const std::size_t needed =
            std::holds_alternative<Call::Reporting>(action) ? place : action.index();
        const bool is_second_restore =
            effects_->restore && std::holds_alternative<Call::Restoring>(action);
        if (needed < place || is_second_restore || begins_to_wait(action)) return;
        const auto* saving = std::get_if<Call::Saving>(&action);
        if (store_ && (failure_ || (saving != nullptr && !store_->may_play(*saving)))) return;
        place = needed;
        std::visit([this](const auto& each) { play(each); }, action);
    }
    if (is_busy()) return;
    disk_.compact(applied_);
    (stays_member_ ? effects_->exits : effects_->has_left) = call_.leaves && !failure_;
}

// Blocks the server and returns true if this is the first command of a call, and must wait for a
// slow state machine.
bool Guest::begins_to_wait(const Call::Action& action) {
    const auto* applying = std::get_if<Call::Applying>(&action);
    if (applying == nullptr) return false;
    if (!has_own_state() && applying->command.begin == applying->command.end) return false;
    if (std::exchange(has_applied_in_call_, true)) return false;
    if (state_machine_ == nullptr || adapter_.supports(WW_SUPPORTS_LATE_APPLYING)) return false;
    const Duration delay = state_machine_->delay();
    if (delay == Duration{}) return false;
    applies_at_us_ = now_us_ + delay.us;
    return true;
}

void Guest::play(const Call::Saving& saving) {
    if (store_) {
        store_->play(saving);
        if (saving.stage != Call::Saving::Stage::intent) return;
    } else {
        reporter_.saves(played_, saving);
        disk_.write(saving.write, call_.bytes, *effects_);
    }
    if (saving.blocks) blocked_until_ = saving.write.token;
    if (observer_.role() == Role::leader || call_.status_from(played_).role == WW_LEADER)
        place_commands(saving.changes);
}

// Reports the client's commands that a leader appended.
void Guest::place_commands(Call::Part changes) {
    if (has_own_state()) return;
    const Log& log = disk_.log();
    for (std::size_t i = changes.begin; i < changes.end; ++i) {
        const Observation& change = call_.changes[i];
        const bool is_command = change.kind == ObservationKind::appended &&
                                change.detail == static_cast<std::uint8_t>(EntryKind::command);
        if (!is_command || change.entry.index <= log.base().index || !log.matches(change.entry))
            continue;
        const ByteView command = Disk::data_of(log.at(change.entry.index));
        effects_->placed.push_back({change.entry, append(command, effects_->bytes)});
    }
}

void Guest::play(const Call::Sending& sending) {
    Outgoing& message = effects_->messages.emplace_back(sending.message);
    for (const Save& save : saves_) {
        if (sending.after_save == 0 || save.id > sending.after_save) break;
        if (save.id != 0) message.after = save.token;
    }
    message.bytes = copy_out(message.bytes);
    if (!hides_log() && !message.is_retransmission) reporter_.sends(played_, message);
}

void Guest::play(const Call::Restoring& restoring) {
    const Snapshot& state = restoring.state;
    reporter_.relies_on(played_, state.last().index);
    restored_ = state;
    effects_->restore = Restore{restored_.last(), restored_.state()};
}

void Guest::play(const Call::Applying& applying) {
    if (applying.said) return play_said(*applying.said);
    for (std::size_t i = applying.entries.begin; i < applying.entries.end; ++i) {
        Applied& entry = effects_->applied.emplace_back(call_.applied[i]);
        reporter_.relies_on(played_, entry.entry.index);
        if (entry.kind == EntryKind::command) entry.command = copy_out(entry.command);
    }
}

void Guest::play(const Refused& refused) {
    effects_->refused.push_back(refused);
}

void Guest::play(const ReadAnswer& answer) {
    effects_->reads.push_back(answer);
}

void Guest::play(const Call::Reporting& reporting) {
    if (is_recovering()) return;
    const ww_status& status = call_.statuses[reporting.status].fields;
    if (hides_log()) return show_hidden(status);
    reporter_.reports(status);
    lease_end_us_ = static_cast<std::int64_t>(status.lease_end_us);
}

// Returns true if the last commit index doesn't count yet, or covers a next entry without a
// command.
bool Guest::has_open_commit() const {
    if (!may_follow_commit_ || failure_ || is_recovering() || hides_log()) return false;
    const Index claimed{latest_status().commit_index};
    if (claimed <= std::max(applied_, reporter_.bootstrapped())) return false;
    return claimed > observer_.commit() || skip_others(disk_.log(), claimed) > applied_;
}

// The checkers now know all actions so far, so the commit index may have become true. An adapter
// need not mention entries without a command, so the state machine passes those that it covers.
void Guest::follow_commit() {
    may_follow_commit_ = false;
    reporter_.reports(latest_status());
    apply_others(observer_.commit());
    play();
}

ByteRange Guest::copy_out(ByteRange range) {
    return append(part_of(call_.bytes, range), effects_->bytes);
}

}  // namespace whitewater::raft::guest
