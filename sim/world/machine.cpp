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

}  // namespace

std::optional<PendingCrash> World::State::due_crash(Host& host, CrashAt::IoAction action) {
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

template <class Act>
void World::State::perform(Host& host, CrashAt::IoAction action, Act act) {
    if (!host.is_up) return;
    if (host.pending_crashes.empty()) [[likely]]
        return act();
    const std::optional<PendingCrash> due = due_crash(host, action);
    if (!due || due->at.moment == CrashAt::Moment::after) act();
    if (due) crash_at(host, *due);
}

void World::State::crash_in_stall(const Event& event) {
    Host& host = *hosts[event.node];
    const auto found =
        std::find_if(host.pending_crashes.begin(), host.pending_crashes.end(),
                     [&](const PendingCrash& each) { return each.ordinal == event.stamp; });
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

// `flatten` inlines everything that a function calls. So the callees that handle rare faults, such
// as fail_write(), are `noinline`. They would add much code, and seconds to the build.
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
        packet.bytes.assign(bytes.begin(), bytes.end());
        packet.sent_checksum.reset();
        if (fate.damage && label.stream == nullptr) flip_a_bit(packet, *fate.damage);
        return slot;
    };
    if (label.stream != nullptr) {
        write_to_stream(host, pack(0), fate);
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

[[gnu::flatten]] WriteResult World::State::write(Host& host, std::uint8_t file,
                                                 std::uint64_t offset, ByteView bytes) {
    const std::optional<std::size_t> fails_after =
        host.disk_faults.empty() ? std::nullopt : fail_write(host, file, offset, bytes.size());
    if (fails_after == 0U) return WriteResult::failed;
    if (fails_after) bytes = bytes.first(*fails_after);
    record({.kind = Kind::disk_write,
            .label = file,
            .node = host.machine.id(),
            .a = offset,
            .b = bytes.size()});
    host.disk.write(file, offset, bytes);
    return fails_after ? WriteResult::failed : WriteResult::written;
}

[[gnu::flatten]] void World::State::begin_sync(Host& host, std::uint8_t file, Ticket ticket) {
    const NodeId id = host.machine.id();
    const Duration slower_by = slow_down_sync(host);
    const Disk::Sync extent = host.disk.begin_sync(file, now, slower_by);
    if (slower_by > Duration{}) delays_end = std::max(delays_end, extent.ends);
    const Seq begun = record(
        {.kind = Kind::sync_begun, .label = file, .node = id, .a = extent.bytes, .b = ticket});
    const std::uint32_t slot = syncs.take();
    syncs[slot] = {file, ticket, extent, begun, host.incarnation};
    Event& done = queue.push(extent.ends, EventKind::sync_done);
    done.slot = slot;
    done.node = address_of(id);
}

// Programs set their deadline again after each step. The timer is caused by the event that first
// set it.
void World::State::set_timer(Host& host, LocalTime deadline) {
    if (deadline == host.timer.deadline) return;
    host.timer.deadline = deadline;
    host.timer.due = host.clock.reaches(deadline, now);
    host.timer.armed_by = cause;
    queue_timer(host);
}

// -- The interface for programs -------------------------------------------------------------------

std::uint64_t SimulatedMachine::incarnation() const {
    return world_.state_->host(id_).incarnation;
}

LocalTime SimulatedMachine::now() const {
    return world_.local_time(id_);
}

void SimulatedMachine::set_timer(LocalTime deadline) {
    Host& host = world_.state_->host(id_);
    if (host.is_up) world_.state_->set_timer(host, deadline);
}

Duration SimulatedMachine::apply_delay() {
    World::State& s = *world_.state_;
    Duration total;
    for (const ApplyDelay& delay : s.host(id_).apply_delays) {
        s.fired[delay.ordinal - 1] = 1;
        total = total + delay.by;
        s.delays_end = std::max(s.delays_end, s.now + total);  // the wait may outlast the fault
    }
    return total;
}

Seq SimulatedMachine::send(NodeId to, const MessageLabel& label, ByteView bytes) {
    CHECK(to != id_, "{} sends to itself", name_of(id_));
    World::State& s = *world_.state_;
    Host& host = s.host(id_);
    Seq sent = 0;
    s.perform(host, label.confirms_write ? CrashAt::IoAction::answer : CrashAt::IoAction::send,
              [&] { sent = s.send(host, to, label, bytes); });
    return sent;
}

WriteResult SimulatedMachine::write(std::uint8_t file, std::uint64_t offset, ByteView bytes) {
    World::State& s = *world_.state_;
    Host& host = s.host(id_);
    WriteResult result = WriteResult::failed;
    s.perform(host, CrashAt::IoAction::write, [&] { result = s.write(host, file, offset, bytes); });
    return result;
}

void SimulatedMachine::sync(std::uint8_t file, Ticket ticket) {
    World::State& s = *world_.state_;
    Host& host = s.host(id_);
    s.perform(host, CrashAt::IoAction::sync, [&] { s.begin_sync(host, file, ticket); });
}

void SimulatedMachine::change_file(const FileChange& change) {
    World::State& s = *world_.state_;
    Host& host = s.host(id_);
    if (change.kind == FileChange::Kind::read && host.is_up) return s.change_file(host, change);
    auto action = change.is_sync() ? CrashAt::IoAction::sync : CrashAt::IoAction::write;
    if (change.kind == FileChange::Kind::rename) action = CrashAt::IoAction::rename;
    s.perform(host, action, [&] { s.change_file(host, change); });
}

// The crash stays pending until its moment, so that it can be called off, but counts no more
// stalls.
void SimulatedMachine::stall(Duration lasting) {
    World::State& s = *world_.state_;
    Host& host = s.host(id_);
    std::optional<PendingCrash> due = World::State::due_crash(host, CrashAt::IoAction::stall);
    if (!due) return;
    due->remaining = ~std::uint64_t{0};
    host.pending_crashes.push_back(*due);
    const Time wakes = std::min(host.clock.reaches(now() + lasting, s.now), s.now + lasting);
    Event& end = s.queue.push(std::max(s.now, Time{wakes.us - 1}), EventKind::stall_ends);
    end.stamp = due->ordinal;
    end.node = address_of(id_);
}

void SimulatedMachine::set_farewell(std::uint8_t kind, ByteView bytes) {
    Host& host = world_.state_->host(id_);
    host.farewell_kind = kind;
    host.farewell.assign(bytes.begin(), bytes.end());
}

void SimulatedMachine::discard(std::uint8_t file, std::uint64_t before) {
    World::State& s = *world_.state_;
    Host& host = s.host(id_);
    s.perform(host, CrashAt::IoAction::write, [&] { host.disk.discard(file, before); });
}

void SimulatedMachine::truncate(std::uint8_t file, std::uint64_t size) {
    world_.state_->host(id_).disk.truncate(file, size);
}

std::uint64_t SimulatedMachine::discarded(std::uint8_t file) const {
    return world_.state_->host(id_).disk.begin(file);
}

Bytes SimulatedMachine::read(std::uint8_t file) const {
    return world_.state_->host(id_).disk.read(file);
}

void SimulatedMachine::halt() {
    Host& host = world_.state_->host(id_);
    if (host.is_up) world_.state_->halt(host);
}

Seq SimulatedMachine::record(Record record, std::string_view text) {
    World::State& s = *world_.state_;
    if (!s.host(id_).is_up) return 0;
    record.node = id_;
    return s.record(std::move(record), text);
}

bool SimulatedMachine::wants_contents() const {
    return world_.recorder().wants_contents();
}

bool SimulatedMachine::remark(std::string_view lines) {
    return world_.recorder().remark(id_, lines);
}

bool SimulatedMachine::is_dying() const {
    return !world_.state_->host(id_).is_up;
}

}  // namespace whitewater::sim
