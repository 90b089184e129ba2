// Keeps the first failure of a guest, and the lines of its log.
#include "raft/guest/bookkeeping/context.hpp"

#include <fmt/format.h>

#include <span>
#include <utility>

#include "sim/base/activity.hpp"
#include "sim/base/check.hpp"
#include "sim/base/text.hpp"

namespace whitewater::raft::guest {

namespace {

// Returns the index that WW_COMMITTED_KEY holds; 0 without that key, and nullopt if it is no
// number.
std::optional<std::uint64_t> saved_commit_index(const DiskContents& contents) {
    const ListedSave saved = contents.as_one_save();
    for (const ww_key& pair : saved.keys)
        if (as_text(view_of(pair.key)) == WW_COMMITTED_KEY)
            return whole_number<std::uint64_t>(as_text(view_of(pair.value)));
    return 0;
}

}  // namespace

Context::Context(Adapter& guest_adapter, const Settings& given)
    : adapter(guest_adapter),
      settings(given),
      first_members(members_of(Configuration(given.voters, given.learners))),
      observer(given.self, configuration_of(first_members)) {}

// A newcomer to a forced cluster gets none, because the survivor's entry 1 names the old members.
std::optional<ww_entry> Context::first_entry() {
    if (settings.is_in_forced_cluster) return std::nullopt;
    return adapter.first_entry(first_members);
}

// The tool that forces a cluster ends this report with what its disk records as committed.
void Context::report_recovery() {
    const Log& log = disk.log();
    observer.recovered(disk.hard_state(), log);
    if (!is_forcing_tool()) return;
    const std::optional<std::uint64_t> saved = saved_commit_index(disk.contents());
    if (!saved)
        fail("adapter", "bad_argument", "WW_COMMITTED_KEY must hold an index in decimal digits");
    Observation commit;
    commit.kind = ObservationKind::commit_advanced;
    commit.entry.index = std::clamp(Index{saved.value_or(0)}, log.base().index, log.last().index);
    observer.wrote(commit);
}

void Context::set_clock(LocalTime now) {
    clock.set(now);
    if (kept_clock != nullptr) *kept_clock = clock;
}

// A clock can show the same time twice without a freeze: n1 gets two messages in one microsecond,
// or its clock is set back during a sync. An adapter that needs distinct times then gets 1 us more.
// The clock itself doesn't gain from that, so it stays within the drift bound of leases.
std::uint64_t Context::tell_time() {
    const std::int64_t least_step_us = adapter.needs(WW_NEEDS_DISTINCT_TIMES) ? 1 : 0;
    clock.told_us = std::max(clock.now_us, clock.told_us + least_step_us);
    if (kept_clock != nullptr) *kept_clock = clock;
    return static_cast<std::uint64_t>(clock.told_us);
}

void Context::note(std::string_view line) const {
    if (settings.is_recorded)
        effects->add_rare().notes.push_back(append(as_bytes(line), effects->bytes));
}

void Context::note_fault(std::string_view fault) {
    constexpr std::size_t longest = 300;
    if (std::exchange(latest_faults_time, activity().now) != activity().now) latest_faults.clear();
    if (latest_faults.size() < longest && !latest_faults.contains(fault))
        latest_faults += (latest_faults.empty() ? "" : "; ") + std::string(fault);
}

bool Context::machine_fails(std::uint32_t kind) {
    CHECK(kind == WW_SNAPSHOT || kind == WW_RESTORE, "there is no call {}", kind);
    const bool restores = kind == WW_RESTORE;
    if (machine == nullptr ||
        !machine->fails(restores ? StateMachineCall::restore : StateMachineCall::snapshot))
        return false;
    const std::string_view fault = restores ? "its state machine failed to restore a snapshot"
                                            : "its state machine failed to take a snapshot";
    note(fault);
    note_fault(fault);
    return true;
}

// One call of a library may span several events. n3 reads a truncated snapshot, waits 2 ms for its
// disk, and panics when it restores that snapshot. So a fault of an earlier event counts, too.
std::string Context::fault_hint() const {
    const Duration age = activity().now - latest_faults_time;
    if (latest_faults.empty() || age > settings.election_max) return {};
    return fmt::format("{} before {} failed, Whitewater injected a fault: {}",
                       age.us == 0 ? "just" : to_text(age), name_of(settings.self), latest_faults);
}

void Context::fail(std::string name, std::string variant, std::string sentence) {
    if (failure) return;
    failure =
        ConsensusFailure{std::move(name), fmt::format("{}: {}", name_of(settings.self), sentence),
                         "", std::move(variant), settings.self};
    failure->message = std::move(sentence);
}

void Context::fail(const ww_crash& crash) {
    const std::string kind = text_or_empty(crash.kind);
    const std::string message = text_or_empty(crash.message);
    fail("failure", "reported", kind + (kind.empty() || message.empty() ? "" : ": ") + message);
    failure->relation = message;
    failure->kind = kind;
    failure->hint = fault_hint();
    if (crash.frames == nullptr) return;
    for (const char* frame : std::span(crash.frames, crash.frame_count))
        failure->frames.push_back(text_or_empty(frame));
}

}  // namespace whitewater::raft::guest
