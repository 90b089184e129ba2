// The I/O of programs, and crashes in the middle of it.
#include <algorithm>

#include "sim/base/check.hpp"
#include "sim/world/world_state.hpp"

namespace whitewater::sim {

namespace {

void flip_a_bit(Packet& packet, Key key) {
    if (packet.bytes.empty()) return;
    packet.sent_checksum = checksum(packet.bytes);
    const std::uint64_t bit = uniform(key, 0, packet.bytes.size() * 8 - 1);
    packet.bytes[bit / 8] ^= static_cast<std::uint8_t>(1U << (bit % 8));
}

bool counts_as(CrashAt::IoAction action, CrashAt::IoAction awaited) {
    using Io = CrashAt::IoAction;
    return action == awaited || (action == Io::rename && awaited == Io::write) ||
           (action == Io::answer && awaited == Io::send);
}

// Counts the action for pending crashes. Removes the crash that is due and returns it.
[[gnu::noinline]] std::optional<PendingCrash> due_crash(Host& host, CrashAt::IoAction action) {
    std::optional<PendingCrash> due;
    for (PendingCrash& crash : host.pending_crashes) {
        if (!counts_as(action, crash.at.action) || --crash.remaining > 0) continue;
        const bool is_first = !due || (due->at.moment == CrashAt::Moment::after &&
                                       crash.at.moment == CrashAt::Moment::before);
        if (is_first) due = crash;
    }
    std::erase_if(host.pending_crashes, [](const auto& crash) { return crash.remaining == 0; });
    return due;
}

}  // namespace

[[gnu::noinline]] void World::State::crash_in_stall(const Event& event) {
    Host& host = *hosts[event.node];
    const auto found = std::ranges::find(host.pending_crashes, event.stamp, &PendingCrash::ordinal);
    if (found == host.pending_crashes.end()) return;  // it was called off
    const PendingCrash due = *found;
    host.pending_crashes.erase(found);
    if (host.is_up) crash_at(host, due);
}

void World::State::send_farewell(Host& host) {
    if (host.farewell.empty()) return;
    MessageLabel label;
    label.kind = host.farewell_kind;
    for (const NodeId other : machines)
        if (is_node(other) && other != host.machine.id()) send(host, other, label, host.farewell);
}

// -- I/O ----------------------------------------------------------------------------------------

[[gnu::flatten]] Seq World::State::send(Host& host, NodeId to, const MessageLabel& label,
                                        ByteView bytes) {
    const NodeId from = host.machine.id();
    const Seq sent = record({.kind = Kind::send,
                             .label = label.kind,
                             .node = from,
                             .peer = to,
                             .msg = recorder.last() + 1,
                             .term = label.term,
                             .op = label.op,
                             .a = label.index,
                             .b = bytes.size()});
    if (label.content != nullptr) recorder.annotate(label.content->view());
    if (label.words != nullptr) recorder.remark(from, *label.words);
    const Fate& fate = network.send(from, to, label, now);
    if (fate.outcome == Fate::Outcome::dropped && label.stream == nullptr) {
        record_drop(from, to, label, {sent, fate.cause});
        return sent;
    }

    const auto pack = [&](std::uint32_t copy) {
        const std::uint32_t slot = packets.take();
        Packet& packet = packets[slot];
        packet.from = from;
        packet.to = to;
        packet.label = label;
        packet.sent = sent;
        packet.copy = copy;
        overwrite(packet.bytes, bytes);
        packet.sent_checksum.reset();
        if (fate.damage && label.stream == nullptr) flip_a_bit(packet, *fate.damage);
        return slot;
    };
    if (label.stream != nullptr) {
        streams.write(host, pack(0), fate);
        return sent;
    }
    hold_or_deliver(pack(0), fate);
    for (std::uint32_t copy = 1; copy < fate.copies; ++copy)
        queue_delivery(pack(copy), fate.arrivals[copy]);
    return sent;
}

void World::State::hold_or_deliver(std::uint32_t slot, const Fate& fate) {
    const Packet& packet = packets[slot];
    if (fate.outcome == Fate::Outcome::held)
        return network.hold({slot, fate.holder, packet.label.kind, packet.from, packet.to});
    if (fate.is_delayed) delays_end = std::max(delays_end, fate.arrivals[0]);
    queue_delivery(slot, fate.arrivals[0]);
}

// -- The interface for programs -------------------------------------------------------------------

template <class Act>
void SimulatedMachine::perform(CrashAt::IoAction action, Act act) {
    if (!host_.is_up) return;
    if (host_.pending_crashes.empty()) [[likely]]
        return act();
    const std::optional<PendingCrash> due = due_crash(host_, action);
    if (!due || due->at.moment == CrashAt::Moment::after) act();
    if (due) world_.crash_at(host_, *due);
}

[[gnu::flatten]] WriteResult SimulatedMachine::write_to_disk(std::uint8_t file,
                                                             std::uint64_t offset, ByteView bytes) {
    const std::optional<std::size_t> fails_after =
        host_.disk_faults.empty() ? std::nullopt
                                  : world_.fail_write(host_, file, offset, bytes.size());
    if (fails_after == 0U) return WriteResult::failed;
    if (fails_after) bytes = bytes.first(*fails_after);
    world_.record(
        {.kind = Kind::disk_write, .label = file, .node = id(), .a = offset, .b = bytes.size()});
    host_.disk.write(file, offset, bytes);
    return fails_after ? WriteResult::failed : WriteResult::written;
}

[[gnu::flatten]] void SimulatedMachine::begin_sync(std::uint8_t file, Ticket ticket) {
    const Duration slower_by = world_.slow_down_sync(host_);
    const Disk::Sync extent = host_.disk.begin_sync(file, world_.now, slower_by);
    if (slower_by > Duration{}) world_.delays_end = std::max(world_.delays_end, extent.ends);
    const Seq begun = world_.record(
        {.kind = Kind::sync_begun, .label = file, .node = id(), .a = extent.bytes, .b = ticket});
    const std::uint32_t slot = world_.syncs.take();
    world_.syncs[slot] = {file, ticket, extent, begun, host_.incarnation};
    Event& done = world_.queue.push(extent.ends, EventKind::sync_done);
    done.slot = slot;
    done.node = address_of(id());
}

std::uint64_t SimulatedMachine::incarnation() const {
    return host_.incarnation;
}

LocalTime SimulatedMachine::now() const {
    return host_.clock.local(world_.now);
}

// Programs set their deadline again after each step. The timer is caused by the event that first
// set it.
[[gnu::flatten]] void SimulatedMachine::set_timer(LocalTime deadline) {
    Timer& timer = host_.timer;
    if (!host_.is_up || deadline == timer.deadline) return;
    timer.deadline = deadline;
    timer.due = host_.clock.reaches(deadline, world_.now);
    timer.armed_by = world_.cause;
    world_.queue_timer(host_);
}

Duration SimulatedMachine::apply_delay() {
    Duration total;
    for (const ApplyDelay& delay : host_.apply_delays) {
        world_.fired[delay.ordinal - 1] = 1;
        total = total + delay.by;
        // The wait may outlast the fault.
        world_.delays_end = std::max(world_.delays_end, world_.now + total);
    }
    return total;
}

Seq SimulatedMachine::send(NodeId to, const MessageLabel& label, ByteView bytes) {
    CHECK(to != id(), "{} sends to itself", name_of(id()));
    Seq sent = 0;
    const auto action = label.confirms_write ? CrashAt::IoAction::answer : CrashAt::IoAction::send;
    perform(action, [&] { sent = world_.send(host_, to, label, bytes); });
    return sent;
}

WriteResult SimulatedMachine::write(std::uint8_t file, std::uint64_t offset, ByteView bytes) {
    WriteResult result = WriteResult::failed;
    perform(CrashAt::IoAction::write, [&] { result = write_to_disk(file, offset, bytes); });
    return result;
}

void SimulatedMachine::sync(std::uint8_t file, Ticket ticket) {
    perform(CrashAt::IoAction::sync, [&] { begin_sync(file, ticket); });
}

void SimulatedMachine::change_file(const FileChange& change) {
    if (change.kind == FileChange::Kind::read && host_.is_up)
        return world_.change_file(host_, change);
    auto action = change.is_sync() ? CrashAt::IoAction::sync : CrashAt::IoAction::write;
    if (change.kind == FileChange::Kind::rename) action = CrashAt::IoAction::rename;
    perform(action, [&] { world_.change_file(host_, change); });
}

// The crash stays pending until its moment, so that it can be called off, but counts no more
// stalls.
void SimulatedMachine::stall(Duration lasting) {
    std::optional<PendingCrash> due = due_crash(host_, CrashAt::IoAction::stall);
    if (!due) return;
    due->remaining = ~std::uint64_t{0};
    host_.pending_crashes.push_back(*due);
    const Time wakes =
        std::min(host_.clock.reaches(now() + lasting, world_.now), world_.now + lasting);
    Event& end = world_.queue.push(std::max(world_.now, Time{wakes.us - 1}), EventKind::stall_ends);
    end.stamp = due->ordinal;
    end.node = address_of(id());
}

void SimulatedMachine::set_farewell(std::uint8_t kind, ByteView bytes) {
    host_.farewell_kind = kind;
    host_.farewell.assign_range(bytes);
}

void SimulatedMachine::discard(std::uint8_t file, std::uint64_t before) {
    perform(CrashAt::IoAction::write, [&] { host_.disk.discard(file, before); });
}

void SimulatedMachine::truncate(std::uint8_t file, std::uint64_t size) {
    host_.disk.truncate(file, size);
}

std::uint64_t SimulatedMachine::discarded(std::uint8_t file) const {
    return host_.disk.begin(file);
}

Bytes SimulatedMachine::read(std::uint8_t file) const {
    return host_.disk.read(file);
}

void SimulatedMachine::halt() {
    if (host_.is_up) world_.halt(host_);
}

Seq SimulatedMachine::record(Record record, std::string_view text) {
    if (!host_.is_up) return 0;
    record.node = id();
    return world_.record(std::move(record), text);
}

bool SimulatedMachine::wants_contents() const {
    return world_.recorder.wants_contents();
}

bool SimulatedMachine::remark(std::string_view lines) {
    return world_.recorder.remark(id(), lines);
}

bool SimulatedMachine::is_dying() const {
    return !host_.is_up;
}

}  // namespace whitewater::sim
