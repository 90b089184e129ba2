// Executes the events of a run.
#include "sim/world/world_state.hpp"

namespace whitewater::sim {

void World::State::execute(const Event& event) {
    switch (event.kind) {
        case EventKind::deliver:
            return deliver(event);
        case EventKind::sync_done:
            return end_sync(event);
        case EventKind::timer:
            return fire_timer(event);
        case EventKind::catch_up:
            return catch_up(event);
        case EventKind::call:
            return call_actor(event);
        case EventKind::undo:
            return undo_on_time(event);
        case EventKind::stall_ends:
            return crash_in_stall(event);
        case EventKind::retry:
            return retry_writes(event);
    }
}

bool World::State::must_wait(const Event& event) const {
    if (event.kind == EventKind::catch_up || hosts[event.node] == nullptr) return false;
    return hosts[event.node]->holds_back();
}

void World::State::deliver(const Event& event) {
    const Packet& packet = packets[event.slot];
    const NodeId from = packet.from;
    Host* const host = hosts[event.node].get();
    if (network.stops(from, packet.to)) return drop(event.slot, DropCause::cut);
    if (host == nullptr || !host->is_up) return drop(event.slot, DropCause::down);
    if (packet.sent_checksum && !host->process->verifies_messages_from(from) &&
        checksum(packet.bytes) != *packet.sent_checksum)
        return drop(event.slot, DropCause::rule);
    if (packet.flow && !admit_write(*host, event.slot)) return;

    cause = sending_of_delivery = packet.sent;
    cause = record({.kind = Kind::deliver,
                    .label = packet.label.kind,
                    .node = packet.to,
                    .peer = from,
                    .msg = packet.sent,
                    .term = packet.label.term,
                    .op = packet.label.op,
                    .a = packet.label.index,
                    .b = packet.copy});
    {
        const ByteView bytes = packet.bytes;  // stays valid when the slab grows
        const InCall call(running, *host);
        host->process->receive(from, bytes);
    }
    free_packet(event.slot);
}

void World::State::end_sync(const Event& event) {
    const RunningSync sync = syncs[event.slot];
    syncs.give_back(event.slot);
    Host& host = *hosts[event.node];
    if (!host.is_up || host.incarnation != sync.incarnation) return;

    cause = sync.begun;
    if (sync.own.file != 0) return end_file_sync(host, sync);
    const bool has_failed = !host.disk_faults.empty() && fail(host, DiskFails::Operation::sync);
    if (has_failed) host.disk.fail_sync(sync.file, sync.extent);
    const std::uint64_t bytes = has_failed ? 0 : host.disk.end_sync(sync.file, sync.extent);
    cause = record({.kind = has_failed ? Kind::sync_failed : Kind::sync_done,
                    .label = sync.file,
                    .node = event.machine(),
                    .a = bytes,
                    .b = sync.ticket});
    const InCall call(running, host);
    host.process->synced(sync.file, sync.ticket,
                         has_failed ? SyncResult::failed : SyncResult::durable);
}

void World::State::fire_timer(const Event& event) {
    Host& host = *hosts[event.node];
    Timer& timer = host.timer;
    if (event.stamp != timer.generation) return;
    timer.queued_at = Time::never();
    if (timer.due > now) return queue_timer(host);

    timer.deadline = LocalTime::never();
    timer.due = Time::never();
    cause = timer.armed_by;
    cause = record({.kind = Kind::timer_fired, .node = event.machine()});
    const InCall call(running, host);
    host.process->timer_fired();
}

void World::State::catch_up(const Event& event) {
    Host& host = *hosts[event.node];
    if (host.awaits_repair && host.is_repaired) return restart_if_repaired(host);
    if (host.is_paused || host.waiting.empty()) return;
    const Event first = host.waiting.front();
    host.waiting.pop_front();
    if (!host.waiting.empty()) queue_catch_up(host);
    execute(first);
}

void World::State::call_actor(const Event& event) {
    const Call call = calls[event.slot];
    calls[event.slot].actor = nullptr;
    calls.give_back(event.slot);
    if (call.actor == nullptr) return;
    cause = call.cause;
    call.actor->act(call.what);
}

void World::State::undo_on_time(const Event& event) {
    const auto fault = active_faults.find(event.stamp);
    if (fault != active_faults.end() && fault->second.will_be_undone) undo(event.stamp);
}

// Usually keeps the buffer for the next message, but not after a message with a very long value.
void World::State::free_packet(std::uint32_t slot) {
    constexpr std::size_t largest_kept_buffer = 16'384;
    if (packets[slot].bytes.capacity() > largest_kept_buffer) packets[slot].bytes = Bytes();
    packets.give_back(slot);
}

void World::State::drop(std::uint32_t slot, DropCause why) {
    const Packet& packet = packets[slot];
    if (packet.flow) return stall_write(slot, why);
    record_drop(packet.from, packet.to, packet.label, {packet.sent, why});
    free_packet(slot);
}

[[gnu::noinline]] void World::State::record_drop(NodeId from, NodeId to, const MessageLabel& label,
                                                 Dropped dropped) {
    const CausedBy its_sending(cause, dropped.sent);
    record({.kind = Kind::drop,
            .label = label.kind,
            .node = from,
            .peer = to,
            .msg = dropped.sent,
            .term = label.term,
            .op = label.op,
            .a = label.index,
            .b = static_cast<std::uint64_t>(dropped.why)});
}

}  // namespace whitewater::sim
