// Turns an adapter's recorded saves, messages, and applied commands into Effects for the simulator,
// and tells the Reporter of each.
#include "raft/guest/harness/playback.hpp"

#include <algorithm>
#include <utility>

#include "raft/guest/own_state/own_state.hpp"

namespace whitewater::raft::guest {

void Playback::begin_call() {
    played_ = 0;
    has_applied_in_call_ = false;
}

void Playback::end_call() {
    may_follow_commit_ = true;
    lease_end_us_ =
        std::min(lease_end_us_, static_cast<std::int64_t>(context_.latest_status().lease_end_us));
    std::vector<RecordedCall::Action>& actions = context_.call.actions;
    if (context_.adapter.needs(WW_NEEDS_SAVES_FIRST))
        std::ranges::stable_partition(actions, [](const auto& action) {
            return std::holds_alternative<RecordedCall::Saving>(action);
        });
    play();
}

// Adds recorded actions to the current batch (an Effects), until the server must wait or the next
// action needs a new batch. The simulator runs a batch in a fixed order of phases: writes,
// messages, applied entries. If a call sends and then saves, the save must therefore wait for the
// next batch.
void Playback::play() {
    std::size_t phase = 0;
    for (; has_actions_left() && !is_blocked(); ++played_) {
        const RecordedCall::Action& action = context_.call.actions[played_];
        // An Action lists its alternatives in the order of the phases. A status fits into any.
        const std::size_t needed_phase =
            std::holds_alternative<RecordedCall::Reporting>(action) ? phase : action.index();
        // An Effects has room for only one snapshot to restore.
        const bool is_second_restore =
            context_.effects->restore && std::holds_alternative<RecordedCall::Restoring>(action);
        if (needed_phase < phase || is_second_restore || begins_to_wait(action)) return;
        if (!store_.may_play(action)) return;
        phase = needed_phase;
        std::visit([this](const auto& alternative) { play(alternative); }, action);
    }
    if (is_busy()) return;
    context_.disk.compact(applier_.applied());
    // The server's process ends only after all other actions of the call.
    RareEffects& rare = context_.effects->add_rare();
    bool& ends = context_.stays_member ? rare.exits : rare.has_left;
    ends = context_.call.leaves && !context_.failure;
}

// Blocks the server and returns true if this is the first command of a call, and must wait for a
// slow state machine.
bool Playback::begins_to_wait(const RecordedCall::Action& action) {
    const auto* applying = std::get_if<RecordedCall::Applying>(&action);
    if (applying == nullptr && !std::holds_alternative<RecordedCall::Saying>(action)) return false;
    const bool has_command =
        applying != nullptr && applying->command.begin != applying->command.end;
    if (!context_.has_own_state() && !has_command) return false;
    if (std::exchange(has_applied_in_call_, true)) return false;
    if (context_.machine == nullptr || context_.adapter.supports(WW_SUPPORTS_LATE_APPLYING))
        return false;
    const Duration delay = context_.machine->delay();
    if (delay == Duration{}) return false;
    applies_at_us_ = context_.clock.now_us + delay.us;
    return true;
}

void Playback::play(const RecordedCall::Saving& saving) {
    store_.play(played_, saving);
    using enum RecordedCall::Saving::Stage;
    if (saving.stage != save && saving.stage != intent) return;
    if (context_.observer.role() == Role::leader ||
        context_.call.status_from(played_).role == WW_LEADER)
        place_commands(saving.changes);
}

// Reports the client's commands that a leader appended.
void Playback::place_commands(RecordedCall::Part changes) {
    if (context_.has_own_state()) return;
    const Log& log = context_.disk.log();
    for (std::size_t i = changes.begin; i < changes.end; ++i) {
        const Observation& change = context_.call.changes[i];
        const bool is_command = change.kind == ObservationKind::appended &&
                                change.detail == std::to_underlying(EntryKind::command);
        if (!is_command || change.entry.index <= log.base().index || !log.matches(change.entry))
            continue;
        const ByteView command = Disk::data_of(log.at(change.entry.index));
        context_.effects->add_rare().placed.push_back(
            {change.entry, append(command, context_.effects->bytes)});
    }
}

void Playback::play(const RecordedCall::Sending& sending) {
    Outgoing& message = context_.effects->messages.emplace_back(sending.message);
    message.after = store_.write_token_of(sending.after_save);
    message.bytes = copy_out(message.bytes);
    if (!context_.hides_log() && !message.is_retransmission)
        context_.reporter.sends(played_, message);
}

void Playback::play(const RecordedCall::Restoring& restoring) {
    const Snapshot& state = restoring.state;
    context_.reporter.relies_on(played_, state.last().index);
    restored_ = state;
    context_.effects->restore = Restore{restored_.last(), restored_.state()};
}

void Playback::play(const RecordedCall::Applying& applying) {
    for (std::size_t i = applying.entries.begin; i < applying.entries.end; ++i) {
        Applied& entry =
            context_.effects->add_rare().applied.emplace_back(context_.call.applied[i]);
        context_.reporter.relies_on(played_, entry.entry.index);
        if (entry.kind == EntryKind::command) entry.command = copy_out(entry.command);
    }
}

// Passes on an answer or an observation of the guest's own state machine, and adds the ID of its
// entry to an answer. An adapter may answer before it saves, so that term is known only now.
void Playback::play(const RecordedCall::Saying& saying) {
    auto* answer = std::get_if<OwnAnswer>(&context_.effects->add_rare().said.emplace_back(
        std::move(context_.call.said[saying.position])));
    if (answer == nullptr) return;
    const Index index = std::exchange(answer->entry, {}).index;
    const Log& log = context_.disk.log();
    if (answer->outcome == OwnAnswer::Outcome::unknown || index <= log.base().index ||
        index > log.last().index)
        return;
    answer->entry = log.id_at(index);
    context_.reporter.relies_on(played_, index);
}

void Playback::play(const RecordedCall::Reporting& reporting) {
    if (store_.is_recovering()) return;
    const ww_status& status = context_.call.statuses[reporting.status].fields;
    if (context_.hides_log()) return report_hidden_log_status(status, context_, applier_);
    context_.reporter.reports(status);
    lease_end_us_ = static_cast<std::int64_t>(status.lease_end_us);
}

bool Playback::has_unprocessed_commit() const {
    if (!may_follow_commit_ || context_.failure || store_.is_recovering() || context_.hides_log())
        return false;
    const Index claimed{context_.latest_status().commit_index};
    const Index applied = applier_.applied();
    if (claimed <= std::max(applied, context_.reporter.bootstrapped())) return false;
    return claimed > context_.observer.commit() ||
           applier_.skip_non_commands(context_.disk.log(), claimed) > applied;
}

// Reports the latest status again after all earlier actions, because its entries may be committed
// by now. Also applies committed entries without a command, which an adapter need not mention.
void Playback::follow_commit() {
    may_follow_commit_ = false;
    context_.reporter.reports(context_.latest_status());
    applier_.apply_non_commands(context_.observer.commit());
    play();
}

ByteRange Playback::copy_out(ByteRange range) {
    return append(part_of(context_.call.bytes, range), context_.effects->bytes);
}

}  // namespace whitewater::raft::guest
