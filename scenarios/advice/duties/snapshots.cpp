// Checks that servers take snapshots, compact their logs, and transfer snapshots (§5).
#include "scenarios/advice/duties/model.hpp"

namespace whitewater::scenarios::duties {

namespace {

// A library that decides itself when to take a snapshot may wait for this many entries.
constexpr std::uint64_t max_snapshot_threshold = 100;
// The bytes that a message may need besides its chunk.
constexpr std::uint64_t chunk_overhead_bytes = 1024;
// A leader need not keep more entries than this for a follower that gets a snapshot.
constexpr std::uint64_t short_backlog = 1000;

bool is_same_snapshot(const TrackedMessage* earlier, const TrackedMessage& chunk) {
    return earlier != nullptr && earlier->term == chunk.term && earlier->index == chunk.index &&
           earlier->size == chunk.size;
}

// Checks that a snapshot doesn't come too soon after the previous one, and notes up to where the
// server should now compact its log. It may retain the last `keep` entries. A leader may also
// retain what a responsive follower needs that was sent a snapshot.
void on_snapshot_taken(Model& model, const TrackedEvent& event) {
    TrackedServer& server = event.server;
    const std::uint64_t index = event.record.a;
    const std::uint64_t interval =
        model.raft.snapshot_every == 0 ? max_snapshot_threshold : model.raft.snapshot_every;
    // A new member may need a snapshot that names it.
    const bool has_special_reason =
        model.is_snapshot_wanted() || server.last_change > server.snapshot;
    const std::uint64_t fewest_new_entries =
        has_special_reason ? 1 : (std::min(interval, max_snapshot_threshold) + 1) / 2;
    // A Raft may count the entries that it has committed. If its state machine is slow, the
    // snapshot then has fewer.
    const bool is_early = index <= server.snapshot ||
                          std::max(index, server.committed) < server.snapshot + fewest_new_entries;
    model.count_case("early_snapshots", server, {.is_neglected = is_early});
    server.snapshot = index;
    // watch_snapshots() treats a save with the same cause as the save of this snapshot.
    server.snapshot_step = event.record.cause;
    std::uint64_t last_unneeded = index - std::min(index, model.raft.keep);
    for (const NodeId id : server.leads() ? server.others() : NodeSet()) {
        Peer& peer = server.peer(id);
        if (!model.is_within_timeout(server, peer.last_reply) ||
            server.disturbed_until >= peer.last_reply)
            peer.snapshot_abandoned = true;
        const Time last_reply = std::max(peer.last_any_message, peer.added);
        if (peer.chunk != nullptr &&
            model.time_since(server, last_reply) < model.raft.election.max * 2)
            last_unneeded = std::min(last_unneeded, peer.match);
    }
    server.compacted = std::max(server.compacted, last_unneeded);
}

// Judges a leader that begins to send a follower another snapshot. That is wrong if the setting
// `keep` should have retained the entries that the follower lacks. It is a loop if the follower was
// still receiving the previous snapshot or catching up after it, and only a short backlog is new.
void on_transfer_begun(Model& model, const TrackedEvent& event, Peer& peer) {
    const TrackedServer& server = event.server;
    const TrackedMessage& chunk = *event.message;
    if (model.has(Feature::keep)) {
        model.count_done("uncompacted_logs", server);
        // Blame the leader only if it certainly acts on `peer.match`: it isn't still reacting to an
        // earlier reply, the chunk didn't wait for a save, and the follower still has those
        // entries.
        const bool knows_match = model.now() - peer.previous_any_message > model.immediate_limit &&
                                 model.is_within_timeout(server, peer.last_reply) &&
                                 server.synced < model.now() &&
                                 model[event.record.peer].last() >= peer.match;
        // A server that has installed a snapshot has no entries before it, whatever `keep` says.
        const bool should_have_entries =
            peer.match > server.installed_snapshot &&
            peer.match + model.raft.keep >= std::max(server.snapshot, chunk.index);
        model.count_case("ignored_keep", server,
                         {.is_neglected = knows_match && should_have_entries});
    }
    const TrackedMessage* previous = peer.chunk;
    // In a loop, the follower has either installed the previous snapshot, or acknowledged
    // nothing new since that snapshot's last chunk left.
    const bool is_loop = previous != nullptr && !peer.snapshot_abandoned &&
                         chunk.index <= server.snapshot &&
                         chunk.index < previous->index + short_backlog &&
                         (peer.match >= previous->index || peer.match_rose_at < previous->seq);
    model.count_case("snapshot_loops", server,
                     {.is_neglected = is_loop && server.cause_of(event.record) != nullptr});
    peer.snapshot_abandoned = false;
}

// Judges a chunk of a snapshot that the leader sends. It must obey the setting `chunk`. The leader
// must not send the same chunk three times within a third of a heartbeat, unless a reply, a sync,
// or a fault explains that.
void on_chunk_sent(Model& model, const TrackedEvent& event, Peer& peer) {
    const TrackedServer& server = event.server;
    const TrackedMessage& message = *event.message;
    const bool is_too_large = message.end > message.offset + model.raft.chunk ||
                              message.bytes > model.raft.chunk + chunk_overhead_bytes;
    if (model.has(Feature::chunk))
        model.count_case("ignored_chunk", server, {.is_neglected = is_too_large});
    if (message.has_details && message.end == message.offset) return;  // a heartbeat
    const bool is_same = is_same_snapshot(peer.chunk, message);
    if (!is_same) on_transfer_begun(model, event, peer);
    // Another chunk restarts the count of repetitions. If `is_same`, then `peer.chunk` is set.
    if (!is_same || message.offset != peer.chunk->offset || !peer.gets_snapshot)
        peer.resends = {long_ago, long_ago};
    // When held replies arrive together, a leader may answer each of them with the same chunk.
    const Time last_reason = std::max(
        {server.disturbed_until, server.synced, peer.last_any_message + model.immediate_limit});
    const bool is_hasty = model.now() - peer.resends[0] < model.raft.heartbeat / 3 &&
                          server.clock.is_accurate() && last_reason < peer.resends[0];
    if (message.has_details)
        model.count_case("repeated_chunks", server, {.is_neglected = is_hasty});
    peer.resends = {peer.resends[1], model.now()};
    peer.chunk = &message;
    peer.gets_snapshot = true;
}

// Expects the leader to send another chunk at once if the follower's reply to the latest one asks
// for a different offset, and the snapshot isn't complete.
void on_chunk_answered(Model& model, const TrackedEvent& event, const Peer& peer) {
    const TrackedMessage& message = *event.message;
    if (!peer.gets_snapshot || peer.was_member_before || message.request != peer.chunk) return;
    if (message.end == peer.chunk->offset || message.end >= peer.chunk->size ||
        message.term != peer.chunk->term || peer.max_match >= peer.chunk->index)
        return;
    model.expect_in_role("late_chunks", event.server, model.immediate_limit, [&peer, &message] {
        return !peer.gets_snapshot || peer.chunk->offset != message.request->offset ||
               peer.chunk->index != message.request->index;
    });
}

// Checks a follower's reply to a chunk. It may keep chunks only in memory, and lose them in a
// restart. But if it has synced them, it should resume the download.
void on_chunk_reply_sent(Model& model, const TrackedEvent& event) {
    TrackedServer& server = event.server;
    const TrackedMessage& message = *event.message;
    Download& download = server.download;
    if (download.chunk == nullptr || !message.has_details || message.term != download.chunk->term ||
        event.record.cause != server.received_seq || message.offset != download.chunk->offset) {
        download = {};
        return;
    }
    if (download.end > 0 && download.has_restarted) {
        model.count_case("forgotten_chunks", server, {.is_neglected = message.end < download.end});
    } else if (message.request == download.chunk) {
        const bool is_next_chunk = message.offset == download.end && message.offset > 0;
        const std::uint64_t expected_end = is_next_chunk ? download.chunk->end : download.end;
        model.count_case("dropped_chunks", server, {.is_neglected = message.end < expected_end});
    }
    if (message.end == download.chunk->size && server.committed < download.chunk->index)
        model.expect_in_role(
            "dropped_chunks", server, model.immediate_limit,
            [&server, index = download.chunk->index] { return server.committed >= index; });
    if (message.end != download.end)
        download.is_written = server.last_write_step == event.record.cause;
    download.end = message.end;
    download.has_restarted = false;
}

// Passes a message between a leader and a member to the checks of chunks. An append with entries
// that the leader should have compacted shows that it hasn't.
void watch_transfer(Model& model, const TrackedEvent& event, Peer& peer) {
    const TrackedMessage& message = *event.message;
    if (event.is(Trigger::gets)) {
        if (event.can_handle_now && message.kind == MessageKind::install_snapshot_reply &&
            message.has_details)
            on_chunk_answered(model, event, peer);
    } else if (message.kind == MessageKind::install_snapshot) {
        on_chunk_sent(model, event, peer);
    } else if (message.prev != 0 && message.index > message.prev &&
               message.prev + 1 < event.server.compacted && model.has(Feature::keep) &&
               model.is_unblocked(event.server)) {
        model.count_neglected("uncompacted_logs", event.server);
    }
}

void expect_snapshot(Model& model, const TrackedServer& server, std::uint64_t committed) {
    const std::uint64_t due =
        server.saved_snapshot + model.raft.snapshot_every + max_snapshot_threshold;
    if (model.raft.snapshot_every == 0 || committed <= due || !model.has(Feature::snapshots))
        return;
    model.expect(
        "late_snapshots", server, model.heartbeat_limit,
        [&server, saved = server.saved_snapshot] { return server.saved_snapshot > saved; });
}

}  // namespace

// Passes an event to the checks of snapshots: when a server takes and saves one, how a leader sends
// its chunks, and how a follower answers them. Also notes the chunk that a follower has received
// last.
void watch_snapshots(Model& model, const TrackedEvent& event) {
    TrackedServer& server = event.server;
    if (event.is(Trigger::takes_snapshot)) return on_snapshot_taken(model, event);
    if (event.is(Trigger::commits)) return expect_snapshot(model, server, event.record.a);
    if (event.is(Trigger::saves) && event.record.cause == server.snapshot_step &&
        server.saved_snapshot < server.snapshot) {
        server.saved_snapshot = server.snapshot;
        model.count_done("late_snapshots", server);
    }
    if (!event.is(Trigger::sends) && !event.is(Trigger::gets)) return;
    const TrackedMessage& message = *event.message;
    if (server.leads() && message.term == server.term &&
        server.others().contains(event.record.peer))
        watch_transfer(model, event, server.peer(event.record.peer));
    if (event.is(Trigger::sends) && message.kind == MessageKind::install_snapshot_reply)
        on_chunk_reply_sent(model, event);
    if (!event.is(Trigger::gets) || message.kind != MessageKind::install_snapshot) return;
    // Forget the download after its last chunk or for another snapshot. A follower may also start
    // over when it gets the first chunk again.
    if (!is_same_snapshot(server.download.chunk, message) ||
        server.download.chunk->end == message.size || message.offset == 0)
        server.download = {};
    server.download.chunk = &message;
}

}  // namespace whitewater::scenarios::duties
