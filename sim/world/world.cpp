// The public interface of World, and the loop that executes the events of a run.
#include "sim/world/world.hpp"

#include <algorithm>

#include "sim/base/check.hpp"
#include "sim/world/world_state.hpp"

namespace whitewater::sim {

World::State::State(World& its_world, const WorldSettings& its_settings)
    : world(its_world),
      settings(its_settings),
      network(its_settings.seed, its_settings.network, its_settings.message_kinds) {}

World::World(const WorldSettings& settings)
    : state_(std::make_unique<State>(*this, settings)), timeline_(*state_) {}

World::~World() = default;

// -- Machines -------------------------------------------------------------------------------------

void World::add_machine(NodeId id, Program program, std::span<const Bytes> files) {
    State& s = *state_;
    CHECK(is_node(id) || is_client(id), "{} is no address", id.value);
    CHECK(!s.machines.contains(id), "{} is there already", name_of(id));
    s.hosts[id.value] = std::make_unique<Host>(*this, id, std::move(program),
                                               Disk(s.settings.seed, id, s.settings.disk));
    s.machines.insert(id);
    Host& host = *s.hosts[id.value];
    if (!is_client(id)) s.set_up_clock(host);
    s.first_boot(host, files);
}

bool World::is_up(NodeId id) const {
    return state_->machines.contains(id) && state_->host(id).is_up;
}

bool World::is_paused(NodeId id) const {
    return state_->machines.contains(id) && state_->host(id).is_paused;
}

bool World::is_shutting_down(NodeId id) const {
    return state_->host(id).stop != 0;
}

Process* World::process(NodeId id) {
    return is_up(id) ? state_->host(id).process.get() : nullptr;
}

void World::replace_machine(NodeId id, std::span<const Bytes> files,
                            const std::function<void()>& between) {
    State& s = *state_;
    Host& host = s.host(id);
    s.wipe(host);
    s.destroy_crashed();
    s.lost_disks.remove(id);
    between();
    s.first_boot(host, files);
}

void World::State::first_boot(Host& host, std::span<const Bytes> files) {
    for (std::size_t i = 0; i < files.size(); ++i)
        host.disk.install(static_cast<std::uint8_t>(i), files[i]);
    boot(host);
    destroy_crashed();
}

void World::call_process(NodeId id, const std::function<void()>& act) {
    {
        const InCall call(state_->running, &state_->host(id));
        act();
    }
    state_->destroy_crashed();
}

NodeSet World::machines() const {
    return state_->machines;
}

// -- The event loop -------------------------------------------------------------------------------

Time World::next_event() const {
    return state_->queue.is_empty() ? Time::never() : state_->queue.top().time;
}

[[gnu::flatten]] void World::step(const Horizon& horizon) {
    State& s = *state_;
    CHECK(!s.queue.is_empty(), "no event is left");
    const CausedBy outside(s.cause, 0);
    s.destroy_crashed();
    do {
        s.step();
    } while (s.now < horizon.time && s.steps < horizon.steps &&
             s.recorder.last() < horizon.events && s.packets.in_use() < horizon.messages &&
             !s.queue.is_empty() && s.queue.top().time <= horizon.time);
}

void World::advance_to(Time t) {
    CHECK(now() <= t && t <= next_event(), "time cannot go from {} to {}", to_text(now()),
          to_text(t));
    state_->set_time(t);
}

World::Instant World::instant() const {
    return state_->instant;
}

std::size_t World::messages_in_flight() const {
    return state_->packets.in_use();
}

void World::call_at(Time t, Actor& actor, std::uint64_t what) {
    State& s = *state_;
    CHECK(t >= s.now, "a call at {} is in the past at {}", to_text(t), to_text(s.now));
    const std::uint32_t slot = s.calls.take();
    s.calls[slot] = {&actor, what, s.cause};
    s.queue.push(t, EventKind::call).slot = slot;
}

void World::cancel_calls(Actor& actor) {
    for (Call& call : state_->calls.all())
        if (call.actor == &actor) call.actor = nullptr;
}

Seq World::current_cause() const {
    return state_->cause;
}

void World::set_cause(Seq cause) {
    state_->cause = cause;
}

// -- Faults ---------------------------------------------------------------------------------------

bool World::would_affect(NodeId id, const MachineFault& fault) const {
    return state_->would_affect(state_->host(id), fault);
}

std::uint64_t World::inject(const Fault& fault, std::optional<Duration> duration) {
    const std::uint64_t ordinal = state_->inject(fault, duration);
    state_->destroy_crashed();
    return ordinal;
}

void World::undo(std::uint64_t ordinal) {
    state_->undo(ordinal);
    state_->destroy_crashed();
}

std::uint64_t World::fired(std::uint64_t ordinal) const {
    CHECK(ordinal >= 1 && ordinal <= state_->fired.size(), "no fault has the ordinal {}", ordinal);
    return state_->fired[ordinal - 1] + state_->network.matched(ordinal).value_or(0);
}

void World::heal_everything() {
    state_->heal_everything();
}

const LostDisks& World::lost_disks() const {
    return state_->lost_disks;
}

const std::vector<ForgetfulStart>& World::forgetful_starts() const {
    return state_->forgetful_starts;
}

Seq World::sending_of_delivery() const {
    return state_->sending_of_delivery;
}

Time World::delays_end() const {
    return std::max(state_->now, state_->delays_end);
}

// -- Queries for tests and checkers ---------------------------------------------------------------

bool World::is_connected(NodeId from, NodeId to) const {
    return state_->network.is_connected(from, to);
}

Time World::true_time(NodeId id, LocalTime local) const {
    return state_->host(id).clock.reaches(local, now());
}

LocalTime World::local_time(NodeId id) const {
    return state_->host(id).clock.local(state_->now);
}

Bytes World::durable(NodeId id, std::uint8_t file) const {
    return state_->host(id).disk.durable(file);
}

std::uint64_t World::unsynced_bytes(NodeId id) const {
    return state_->host(id).disk.unsynced_bytes();
}

std::uint64_t World::messages_sent(std::uint8_t kind, NodeId from, NodeId to,
                                   ReplyAnswer answer) const {
    return state_->network.sent(kind, from, to, answer);
}

const NetworkEffects& World::network_effects() const {
    return state_->network.effects();
}

// Executes the events of a run.

void World::State::set_time(Time time) {
    if (now != instant.time) instant = {now, steps};
    now = time;
}

void World::State::step() {
    const Event event = queue.pop();
    set_time(event.time);
    activity.now = now;
    ++steps;
    cause = 0;
    Host* const host = hosts[event.node].get();
    if (host != nullptr && host->holds_back() && event.kind != EventKind::catch_up) [[unlikely]] {
        host->waiting.push_back(event);
        if (host->paused_by != 0) fired[host->paused_by - 1] = 1;
    } else {
        execute(event);
    }
    destroy_crashed();
    activity.steps = steps;
    activity.event = recorder.last();
}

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
            return streams.retry(event);
    }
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
    if (packet.flow && !streams.admit(*host, event.slot)) return;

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
        const InCall call(running, host);
        host->process->receive(from, bytes);
    }
    free_packet(event.slot);
}

[[gnu::flatten, gnu::noinline]] void World::State::end_sync(const Event& event) {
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
    const InCall call(running, &host);
    host.process->synced(sync.file, sync.ticket,
                         has_failed ? SyncResult::failed : SyncResult::durable);
}

[[gnu::noinline]] void World::State::fire_timer(const Event& event) {
    Host& host = *hosts[event.node];
    Timer& timer = host.timer;
    if (event.stamp != timer.generation) return;
    timer.queued_at = Time::never();
    if (timer.due > now) return queue_timer(host);

    timer.deadline = LocalTime::never();
    timer.due = Time::never();
    cause = timer.armed_by;
    cause = record({.kind = Kind::timer_fired, .node = event.machine()});
    const InCall call(running, &host);
    host.process->timer_fired();
}

[[gnu::noinline]] void World::State::catch_up(const Event& event) {
    Host& host = *hosts[event.node];
    if (host.awaits_repair && host.is_repaired) return restart_if_repaired(host);
    if (host.is_paused || host.waiting.empty()) return;
    const Event first = host.waiting.front();
    host.waiting.pop_front();
    if (!host.waiting.empty()) queue_catch_up(host);
    execute(first);
}

[[gnu::noinline]] void World::State::call_actor(const Event& event) {
    const Call call = calls[event.slot];
    calls[event.slot].actor = nullptr;
    calls.give_back(event.slot);
    if (call.actor == nullptr) return;
    cause = call.cause;
    call.actor->act(call.what);
}

[[gnu::noinline]] void World::State::undo_on_time(const Event& event) {
    const auto fault = active_faults.find(event.stamp);
    if (fault != active_faults.end() && fault->second.will_be_undone) undo(event.stamp);
}

// Usually keeps the buffer for the next message, but not after a message with a very long value.
void World::State::free_packet(std::uint32_t slot) {
    constexpr std::size_t largest_kept_buffer = 16'384;
    if (packets[slot].bytes.capacity() > largest_kept_buffer) packets[slot].bytes = Bytes();
    packets.give_back(slot);
}

[[gnu::noinline]] void World::State::drop(std::uint32_t slot, DropCause why) {
    const Packet& packet = packets[slot];
    if (packet.flow) return streams.stall(slot, why);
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
