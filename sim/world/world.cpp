// The public interface of World.
#include "sim/world/world.hpp"

#include <algorithm>

#include "sim/base/check.hpp"
#include "sim/world/world_state.hpp"

namespace whitewater::sim {

World::State::State(World& its_world, const WorldSettings& its_settings)
    : world(its_world),
      settings(its_settings),
      network(its_settings.seed, its_settings.network, its_settings.message_kinds) {}

World::World(const WorldSettings& settings) : state_(std::make_unique<State>(*this, settings)) {}

World::~World() = default;

Timeline& World::timeline() {
    return *state_;
}

Recorder& World::recorder() {
    return state_->recorder;
}

Time World::now() const {
    return state_->now;
}

// -- Machines -------------------------------------------------------------------------------------

void World::add_machine(NodeId id, Program program, std::span<const Bytes> files) {
    State& s = *state_;
    CHECK(is_node(id) || is_client(id), "{} is no address", id.value);
    CHECK(!s.machines.contains(id), "{} is there already", name_of(id));
    s.hosts[id.value] = std::make_unique<Host>(SimulatedMachine(*this, id), std::move(program),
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
        const InCall call(state_->running, state_->host(id));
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

void World::step() {
    State& s = *state_;
    CHECK(!s.queue.is_empty(), "no event is left");
    s.destroy_crashed();
    const Event event = s.queue.pop();
    s.now = event.time;
    ++s.steps;
    const CausedBy outside(s.cause, 0);
    if (s.must_wait(event)) {
        Host& host = *s.hosts[event.node];
        host.waiting.push_back(event);
        if (host.paused_by != 0) s.fired[host.paused_by - 1] = 1;
    } else {
        s.execute(event);
    }
    s.destroy_crashed();
}

void World::advance_to(Time t) {
    CHECK(now() <= t && t <= next_event(), "time cannot go from {} to {}", to_text(now()),
          to_text(t));
    state_->now = t;
}

std::uint64_t World::steps() const {
    return state_->steps;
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

std::string World::fault_in_force(std::uint64_t ordinal) const {
    const auto at = state_->active_faults.find(ordinal);
    if (at == state_->active_faults.end()) return {};
    return to_text(at->second.fault, state_->settings.message_kinds);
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

}  // namespace whitewater::sim
