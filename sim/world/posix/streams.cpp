// Carries the writes to streams.
//
// The world knows which packets it has lost, so it needs no acknowledgements. The trace has one
// event for sending a write, and one for its arrival or the failure of its stream. Each retry meets
// the faults with the write's own label, so it can't pass a hold.

#include "sim/world/world_state.hpp"

namespace whitewater::sim {

[[gnu::noinline]] void Streams::write(const Host& host, std::uint32_t slot, const Fate& fate) {
    Packet& packet = world_.packets[slot];
    const StreamLabel& label = *packet.label.stream;
    const Flow::Key key{packet.from.value, host.incarnation, label.id};
    std::shared_ptr<Flow>& flow = flows_[key];
    if (!flow) flow = std::make_shared<Flow>(Flow{.key = key, .moved_at = world_.now});
    flow->label = label;
    flow->packets.push_back(slot);
    packet.flow = flow;
    transmit(slot, fate);
}

void Streams::transmit(std::uint32_t slot, const Fate& fate) {
    Packet& packet = world_.packets[slot];
    packet.stage = Packet::Stage::travels;
    if (fate.outcome == Fate::Outcome::dropped) {
        // `drop append_entries` must lose that message, and let a later vote request pass. On a
        // stream, only a new connection can do that.
        if (fate.is_aimed_at_kind) packet.flow->is_reset = true;
        return stall(slot, fate.cause);
    }
    if (fate.damage) return stall(slot, DropCause::rule);  // its checksum fails
    world_.hold_or_deliver(slot, fate);
}

// Marks a write as lost, and queues one retry for its stream. If the stream has already failed, the
// write is dropped for good.
void Streams::stall(std::uint32_t slot, DropCause why) {
    Packet& packet = world_.packets[slot];
    Flow& flow = *packet.flow;
    if (flow.has_failed) {
        packet.flow.reset();
        return world_.drop(slot, why);
    }
    packet.stage = Packet::Stage::lost;
    flow.loss = why;
    // A kernel refuses what comes for a process that has ended.
    const Host* const receiver = world_.hosts[packet.to.value].get();
    if (why == DropCause::down && receiver != nullptr && !receiver->has_lost_power)
        flow.is_reset = true;
    // One retry resends all lost writes of the stream. Its slot only serves to find the stream.
    if (std::exchange(flow.awaits_retry, true)) return;
    world_.queue.push(world_.now + flow.label.retry_interval, EventKind::retry).slot = slot;
}

// Returns true if an arriving write may be delivered now, as TCP would: its stream is intact, and
// all earlier writes have arrived. An early write waits, and is queued again when its turn comes.
[[gnu::noinline]] bool Streams::admit(const Host& receiver, std::uint32_t slot) {
    Flow& flow = *world_.packets[slot].flow;
    const std::uint64_t wanted_incarnation = flow.label.incarnation;  // 0: any
    const bool has_restarted =
        wanted_incarnation != 0 && wanted_incarnation != receiver.incarnation;
    if (has_restarted || flow.has_failed) {
        flow.is_reset = true;
        stall(slot, has_restarted ? DropCause::down : flow.loss);
        return false;
    }
    if (flow.packets.front() != slot) {
        world_.packets[slot].stage = Packet::Stage::early;
        return false;
    }
    flow.packets.pop_front();
    flow.moved_at = world_.now;
    if (flow.packets.empty()) {
        flows_.erase(flow.key);
    } else if (Packet& next = world_.packets[flow.packets.front()];
               next.stage == Packet::Stage::early) {
        next.stage = Packet::Stage::travels;
        world_.queue_delivery(flow.packets.front(), world_.now);
    }
    // This comes last, because the packet may be the only remaining owner of `flow`.
    world_.packets[slot].flow.reset();
    return true;
}

// Sends a stream's lost writes again, as TCP would, or waits for the next retry while the link or
// the receiver is down. After a reset or a timeout, it fails the stream, and tells the sender.
[[gnu::noinline]] void Streams::retry(const Event& event) {
    // Copy the pointer, because fail() may release all other owners of the stream.
    const std::shared_ptr<Flow> flow = world_.packets[event.slot].flow;
    const NodeId from = world_.packets[event.slot].from, to = world_.packets[event.slot].to;
    Host& sender = world_.host(from);
    flow->awaits_retry = false;
    // The process that wrote to the stream has ended, so there is nobody to tell.
    if (!sender.is_up || sender.incarnation != flow->key.incarnation) return fail(*flow);
    if (flow->is_reset || world_.now - flow->moved_at >= flow->label.timeout) {
        if (sender.holds_back()) return stall(event.slot, flow->loss);  // it can't hear yet
        fail(*flow);
        world_.cause = world_.recorder.last();
        const InCall call(world_.running, &sender);
        return sender.process->stream_failed(
            to, {.id = flow->key.stream, .has_timed_out = !flow->is_reset});
    }
    if (world_.network.stops(from, to)) return stall(event.slot, DropCause::cut);
    if (const Host* const receiver = world_.hosts[to.value].get();
        receiver == nullptr || !receiver->is_up)
        return stall(event.slot, DropCause::down);
    for (const std::uint32_t slot : flow->packets)
        if (world_.packets[slot].stage == Packet::Stage::lost)
            transmit(slot,
                     world_.network.decide_fate(from, to, world_.packets[slot].label, world_.now));
}

// Ends a stream, and drops its waiting writes. Those that still travel are dropped when they
// arrive.
void Streams::fail(Flow& flow) {
    flow.has_failed = true;
    flows_.erase(flow.key);
    for (const std::uint32_t slot : flow.packets)
        if (world_.packets[slot].stage != Packet::Stage::travels) stall(slot, flow.loss);
}

}  // namespace whitewater::sim
