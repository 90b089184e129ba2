// Carries the writes to streams.
//
// The world knows which packets it has lost, so it needs no acknowledgements. The trace has one
// event for sending a write, and one for its arrival or the failure of its stream. Each retry meets
// the faults with the write's own label, so it can't pass a hold.
#include <algorithm>

#include "sim/world/world_state.hpp"

namespace whitewater::sim {

[[gnu::noinline]] void World::State::write_to_stream(const Host& host, std::uint32_t slot,
                                                     const Fate& fate) {
    Packet& packet = packets[slot];
    const StreamLabel& label = *packet.label.stream;
    const Flow::Key key{packet.from.value, host.incarnation, label.id};
    std::shared_ptr<Flow>& flow = flows[key];
    if (!flow) flow = std::make_shared<Flow>(Flow{.key = key, .moved_at = now});
    flow->label = label;
    flow->packets.push_back(slot);
    packet.flow = flow;
    transmit_write(slot, fate);
}

void World::State::transmit_write(std::uint32_t slot, const Fate& fate) {
    Packet& packet = packets[slot];
    packet.stage = Packet::Stage::travels;
    if (fate.outcome == Fate::Outcome::dropped) {
        // `drop append_entries` must lose that message, and let a later vote request pass. On a
        // stream, only a new connection can do that.
        if (fate.is_aimed_at_kind) packet.flow->is_reset = true;
        return stall_write(slot, fate.cause);
    }
    if (fate.damage) return stall_write(slot, DropCause::rule);  // its checksum fails
    hold_or_deliver(slot, fate);
}

// Marks a write as lost, and queues one retry for its stream. If the stream has already failed, the
// write is dropped for good.
void World::State::stall_write(std::uint32_t slot, DropCause why) {
    Packet& packet = packets[slot];
    Flow& flow = *packet.flow;
    if (flow.has_failed) {
        packet.flow.reset();
        return drop(slot, why);
    }
    packet.stage = Packet::Stage::lost;
    flow.loss = why;
    // A kernel refuses what comes for a process that has ended.
    const Host* const receiver = hosts[packet.to.value].get();
    if (why == DropCause::down && receiver != nullptr && !receiver->has_lost_power)
        flow.is_reset = true;
    // One retry resends all lost writes of the stream. Its slot only serves to find the stream.
    if (std::exchange(flow.awaits_retry, true)) return;
    queue.push(now + flow.label.retry_interval, EventKind::retry).slot = slot;
}

// Returns true if an arriving write may be delivered now, as TCP would: its stream is intact, and
// all earlier writes have arrived. An early write waits, and is queued again when its turn comes.
[[gnu::noinline]] bool World::State::admit_write(const Host& receiver, std::uint32_t slot) {
    Flow& flow = *packets[slot].flow;
    const std::uint64_t wanted_incarnation = flow.label.incarnation;  // 0: any
    const bool has_restarted =
        wanted_incarnation != 0 && wanted_incarnation != receiver.incarnation;
    if (has_restarted || flow.has_failed) {
        flow.is_reset = true;
        stall_write(slot, has_restarted ? DropCause::down : flow.loss);
        return false;
    }
    if (flow.packets.front() != slot) {
        packets[slot].stage = Packet::Stage::early;
        return false;
    }
    flow.packets.pop_front();
    flow.moved_at = now;
    if (flow.packets.empty()) {
        flows.erase(flow.key);
    } else if (Packet& next = packets[flow.packets.front()]; next.stage == Packet::Stage::early) {
        next.stage = Packet::Stage::travels;
        queue_delivery(flow.packets.front(), now);
    }
    // This comes last, because the packet may be the only remaining owner of `flow`.
    packets[slot].flow.reset();
    return true;
}

// Sends a stream's lost writes again, as TCP would, or waits for the next retry while the link or
// the receiver is down. After a reset or a timeout, it fails the stream, and tells the sender.
[[gnu::noinline]] void World::State::retry_writes(const Event& event) {
    // Copy the pointer, because fail_stream() may release all other owners of the stream.
    const std::shared_ptr<Flow> flow = packets[event.slot].flow;
    const NodeId from = packets[event.slot].from, to = packets[event.slot].to;
    Host& sender = host(from);
    flow->awaits_retry = false;
    // The process that wrote to the stream has ended, so there is nobody to tell.
    if (!sender.is_up || sender.incarnation != flow->key.incarnation) return fail_stream(*flow);
    if (flow->is_reset || now - flow->moved_at >= flow->label.timeout) {
        if (sender.holds_back()) return stall_write(event.slot, flow->loss);  // it can't hear yet
        fail_stream(*flow);
        cause = recorder.last();
        const InCall call(running, sender);
        return sender.process->stream_failed(
            to, {.id = flow->key.stream, .has_timed_out = !flow->is_reset});
    }
    if (network.stops(from, to)) return stall_write(event.slot, DropCause::cut);
    if (const Host* const receiver = hosts[to.value].get(); receiver == nullptr || !receiver->is_up)
        return stall_write(event.slot, DropCause::down);
    for (const std::uint32_t slot : flow->packets)
        if (packets[slot].stage == Packet::Stage::lost)
            transmit_write(slot, network.decide_fate(from, to, packets[slot].label, now));
}

// Ends a stream, and drops its waiting writes. Those that still travel are dropped when they
// arrive.
void World::State::fail_stream(Flow& flow) {
    flow.has_failed = true;
    flows.erase(flow.key);
    for (const std::uint32_t slot : flow.packets)
        if (packets[slot].stage != Packet::Stage::travels) stall_write(slot, flow.loss);
}

}  // namespace whitewater::sim
