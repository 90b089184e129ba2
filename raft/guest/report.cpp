// Decides what becomes visible after a call, and when.
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "raft/guest/guest.hpp"

namespace whitewater::raft::guest {

namespace {

// Returns true if the server may have this role only because of what it saved.
bool needs_its_vote(const ww_status& status) {
    return status.role == WW_CANDIDATE || status.role == WW_LEADER;
}

}  // namespace

ww_status Guest::status() {
    ww_status status{};
    status.struct_size = sizeof status;
    adapter_.functions().status(server_, &status);
    tick_us_ = static_cast<std::int64_t>(status.next_tick_us);
    lease_end_us_ = static_cast<std::int64_t>(status.lease_end_us);
    return status;
}

// Reports a call in this order: who the server now is, what it wrote, and what it knows. If the
// server is busy, it becomes candidate or leader only when its vote is durable.
void Guest::report() {
    apply_commands();
    if (failure_) throw ConsensusFailure(*failure_);
    const ww_status now = status();
    if (!is_busy() || !needs_its_vote(now))
        observer_.role(now);
    else
        observer_.term(disk_.hard_state().term);
    if (adapter_.supports(WW_APPLIES_MEMBERS) &&
        disk_.configured_at(disk_.log().last().index).index > bootstrapped_)
        observer_.missing(Evidence::configurations);
    if (now.role == WW_LEADER) place_commands();
    for (const Observation& change : written_) observer_.wrote(change);
    written_.clear();
    // A leader may have committed one configuration and appended the next. Then the commit is
    // first.
    const bool is_first = now.role != WW_LEADER || observer_.is_settled();
    if (is_first && !adapter_.supports(WW_APPLIES_MEMBERS)) report_members(now);
    release_messages();
    if (!is_busy()) reveal(now);
}

void Guest::report_members(const ww_status& status) {
    if (!adapter_.supports(WW_SUPPORTS_MEMBERSHIP)) return;
    const bool is_late = adapter_.supports(WW_APPLIES_MEMBERS);
    const EntryId entry =
        disk_.configured_at(is_late ? Index{status.applied_index} : disk_.log().last().index);
    observer_.configuration(status, entry.index > bootstrapped_ ? entry : EntryId{});
}

// Reports the client's commands that a leader appended.
void Guest::place_commands() {
    for (const Observation& change : written_) {
        const bool is_command = change.kind == ObservationKind::appended &&
                                change.detail == static_cast<std::uint8_t>(EntryKind::command);
        const Log& log = disk_.log();
        if (!is_command || !log.matches(change.entry)) continue;
        const ByteView command = Disk::data_of(log.at(change.entry.index));
        effects_->placed.push_back({change.entry, append(command, effects_->bytes)});
    }
}

// Passes the messages on. Each waits for the save in `after_save` and for all blocking ones.
void Guest::release_messages() {
    for (Message& message : messages_) {
        Outgoing& outgoing = message.outgoing;
        if (message.after_save > last_save_) {
            fail("adapter", "unknown_save",
                 fmt::format("a message waits for save {}, which doesn't exist",
                             message.after_save));
            throw ConsensusFailure(*failure_);
        }
        for (const Save& save : saves_)
            if (save.id != 0 && save.id <= message.after_save) outgoing.after = save.token;
        outgoing.after = std::max(outgoing.after, busy_until_);
        effects_->messages.push_back(outgoing);
    }
    messages_.clear();
}

void Guest::reveal(const ww_status& status) {
    observer_.role(status);
    const Index committed{std::max(status.commit_index, status.applied_index)};
    if (committed > bootstrapped_) apply_others_up_to(committed);
    observer_.knowledge(status, disk_.log(), bootstrapped_);
    report_members(status);
    disk_.compact(applied_);
    if (results_.restore) effects_->restore = std::exchange(results_.restore, {});
    if (status.commit_index == 0 && applied_ > bootstrapped_) observer_.missing(Evidence::commits);

    const std::uint32_t shift = append(results_.commands, effects_->bytes).begin;
    for (Applied applied : results_.applied) {
        applied.command.begin += shift;
        applied.command.end += shift;
        effects_->applied.push_back(applied);
    }
    const auto move_to = [](auto& to, auto& from) {
        to.insert(to.end(), from.begin(), from.end());
        from.clear();
    };
    results_.applied.clear();
    results_.commands.clear();
    move_to(effects_->refused, results_.refused);
    move_to(effects_->reads, results_.reads);
}

}  // namespace whitewater::raft::guest
