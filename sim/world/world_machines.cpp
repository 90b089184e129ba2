// Starts, crashes, pauses, and resumes machines, and manages their clocks and timers.
#include <algorithm>
#include <utility>

#include "sim/disk/file_system/file_record.hpp"
#include "sim/world/world_state.hpp"

namespace whitewater::sim {

void World::State::boot(Host& host) {
    if (host.is_retired) return;
    const NodeId id = host.machine.id();
    end_effect(host.crashed_by, id);
    if (host.restored || lost_disks.wiped.contains(id)) {
        forgetful_starts.push_back({id, now, host.restored});
        host.restored.reset();
        lost_disks.wiped.erase(id);
    }
    ++host.incarnation;
    host.is_up = true;
    for (const auto& [ordinal, active] : active_faults)
        if (active.nodes.contains(id) && row_of(active.fault).verb == "clock")
            fired[ordinal - 1] = std::max<std::uint64_t>(fired[ordinal - 1], 1);
    host.disk_error = 0;
    host.awaits_repair = false;
    if (host.files) host.files->at_start = host.files->record.files();
    const CausedBy booting(cause, record({.kind = Kind::boot, .node = id, .a = host.incarnation}));
    const InCall call(running, &host);
    std::unique_ptr<Process> process = host.program(host.machine);
    if (!host.is_up)
        return crashed.push_back(std::move(process));  // its constructor ran into a pending crash
    host.process = std::move(process);
    host.process->start();
}

void World::State::crash(Host& host, CrashStyle style, std::uint64_t ordinal) {
    const NodeId id = host.machine.id();
    const auto label = std::to_underlying(style);
    host.has_lost_power = is_power_loss(style);
    host.has_stopped_cleanly = style == CrashStyle::stopped && host.disk_error == 0;
    if (!host.has_lost_power) send_farewell(host);
    host.farewell.clear();
    const CausedBy crashing(cause, record({.kind = Kind::crash, .label = label, .node = id}));
    for (const Disk::Loss& loss : host.disk.crash(style))
        record({.kind = Kind::disk_lost,
                .label = loss.file,
                .node = id,
                .a = loss.unsynced,
                .b = loss.survived});
    if (host.files && is_power_loss(style)) lose_power(host, style);
    if (!host.pending_damage.empty()) damage_files(host);
    host.stop = 0;
    host.is_up = false;
    host.is_paused = false;
    end_effect(host.paused_by, id);
    host.crashed_by = ordinal;
    if (host.process) crashed.push_back(std::move(host.process));

    Timer& timer = host.timer;
    timer = Timer{.generation = timer.generation + 1};
    drop_waiting(host);
}

void World::retire_machine(NodeId id) {
    Host& host = state_->host(id);
    host.is_retired = true;
    if (host.is_up) state_->crash(host, CrashStyle::losing, 0);
    state_->end_effect(host.crashed_by, id);
    state_->destroy_crashed();
    state_->lost_disks.remove(id);
}

void World::kill_process(NodeId id) {
    if (is_up(id)) state_->crash(state_->host(id), CrashStyle::killed, 0);
    state_->destroy_crashed();
}

void World::start_process(NodeId id) {
    if (!is_up(id)) state_->boot(state_->host(id));
    state_->destroy_crashed();
}

void World::sync_files(NodeId id) {
    const std::shared_ptr<OwnFiles>& files = state_->host(id).files;
    if (files) files->record.save_everything(recorder().last() + 1);
}

bool World::is_retired(NodeId id) const {
    return state_->machines.contains(id) && state_->host(id).is_retired;
}

// A backup that was restored since then lacks what the shutdown has written.
bool World::has_stopped_cleanly(NodeId id) const {
    const Host& host = state_->host(id);
    return host.has_stopped_cleanly && !host.restored;
}

[[gnu::noinline]] void World::State::destroy_crashed_now() {
    crashed.clear();
}

// Drops the events that waited for a paused machine when it crashes.
void World::State::drop_waiting(Host& host) {
    for (const Event& event : std::exchange(host.waiting, {})) {
        if (event.kind == EventKind::deliver) drop(event.slot, DropCause::down);
        if (event.kind == EventKind::sync_done) syncs.give_back(event.slot);
    }
}

void World::State::resume(Host& host) {
    host.is_paused = false;
    end_effect(host.paused_by, host.machine.id());
    record({.kind = Kind::resume, .node = host.machine.id()});
    if (!host.waiting.empty()) queue_catch_up(host);
}

void World::State::queue_catch_up(const Host& host) {
    queue.push(now, EventKind::catch_up).node = address_of(host.machine.id());
}

void World::State::queue_delivery(std::uint32_t packet, Time arrival) {
    Event& delivery = queue.push(arrival, EventKind::deliver);
    delivery.slot = packet;
    delivery.node = address_of(packets[packet].to);
}

void World::State::queue_timer(Host& host) {
    Timer& timer = host.timer;
    if (timer.due >= timer.queued_at) return;
    timer.queued_at = timer.due;
    Event& firing = queue.push(timer.due, EventKind::timer);
    firing.stamp = ++timer.generation;
    firing.node = address_of(host.machine.id());
}

void World::State::set_up_clock(Host& host) {
    const ClockSettings& clock = settings.clock;
    const Key key = Key(settings.seed).with("clock").with(host.machine.id().value);
    const Duration offset = uniform(key.with("offset"), clock.offset_min, clock.offset_max);
    const Duration drift =
        uniform(key.with("drift"), Duration{clock.drift_min.ppm}, Duration{clock.drift_max.ppm});
    host.initial_drift = {drift.us};
    if (offset == Duration{} && drift == Duration{}) return;
    host.clock.step(now, offset);
    host.clock.set_drift(now, host.initial_drift);
    change_clock(host);
}

void World::State::change_clock(Host& host) {
    const Duration offset = host.clock.offset(now);
    const std::int64_t drift = host.clock.is_frozen() ? -Ratio::one : host.clock.drift().ppm;
    record({.kind = Kind::clock_changed,
            .node = host.machine.id(),
            .a = static_cast<std::uint64_t>(offset.us),
            .b = static_cast<std::uint64_t>(drift)});
    host.timer.due = host.clock.reaches(host.timer.deadline, now);
    queue_timer(host);
}

}  // namespace whitewater::sim
