// Checks that servers take snapshots, compact their logs, and transfer snapshots (§5).
#include "scenarios/search/budgets/duties/duties.hpp"

namespace whitewater::scenarios::duties {

namespace {

// A library that decides itself when to take a snapshot may wait for this many entries.
constexpr std::uint64_t max_snapshot_threshold = 100;
// The bytes that a message may need besides its chunk.
constexpr std::uint64_t chunk_overhead_bytes = 1024;
// A leader need not keep more entries than this for a follower that gets a snapshot.
constexpr std::uint64_t short_backlog = 1000;

bool is_same_snapshot(const TrackedMessage* a, const TrackedMessage& b) {
    return a != nullptr && a->term == b.term && a->index == b.index && a->size == b.size;
}

void on_snapshot_taken(Model& at, const TrackedEvent& event) {
    TrackedServer& s = event.server;
    const std::uint64_t index = event.record.a;
    const std::uint64_t every =
        at.raft.snapshot_every == 0 ? max_snapshot_threshold : at.raft.snapshot_every;
    // A new member may need a snapshot that names it.
    const std::uint64_t least = at.is_snapshot_wanted() || s.last_change > s.snapshot
                             ? 1
                             : (std::min(every, max_snapshot_threshold) + 1) / 2;
    // A Raft may count the entries that it has committed. If its state machine is slow, the
    // snapshot then has fewer.
    const bool is_early = index <= s.snapshot || std::max(index, s.committed) < s.snapshot + least;
    at.count("early_snapshots", s, {is_early});
    s.snapshot = index;
    s.snapshot_step = event.record.cause;
    std::uint64_t unneeded = index - std::min(index, at.raft.keep);
    for (const NodeId id : s.leads() ? s.others() : NodeSet()) {
        Peer& peer = s.peer(id);
        if (!at.is_within_timeout(s, peer.last_reply) || s.disturbed_until >= peer.last_reply)
            peer.snapshot_abandoned = true;
        const Time last_reply = std::max(peer.last_any_message, peer.added);
        if (peer.chunk != nullptr && at.time_since(s, last_reply) < at.raft.election.max * 2)
            unneeded = std::min(unneeded, peer.match);
    }
    s.compacted = std::max(s.compacted, unneeded);
}

void on_transfer_begun(Model& at, const TrackedEvent& event, Peer& peer) {
    const TrackedServer& s = event.server;
    const TrackedMessage& m = *event.message;
    if (at.has(Feature::keep)) {
        at.count("uncompacted_logs", s);
        at.count("ignored_keep", s,
                 {peer.match > s.installed_snapshot &&
                  at.now() - peer.previous_any_message > at.immediate_limit &&
                  at.is_within_timeout(s, peer.last_reply) && s.synced < at.now() &&
                  peer.match + at.raft.keep >= std::max(s.snapshot, m.index) &&
                  at[event.record.peer].last() >= peer.match});
    }
    const bool is_loop = peer.chunk != nullptr && !peer.snapshot_abandoned &&
                         m.index <= s.snapshot && m.index < peer.chunk->index + short_backlog &&
                         (peer.match >= peer.chunk->index || peer.match_rose_at < peer.chunk->seq);
    at.count("snapshot_loops", s, {is_loop && s.cause_of(event.record) != nullptr});
    peer.snapshot_abandoned = false;
}

void on_chunk_sent(Model& at, const TrackedEvent& event, Peer& peer) {
    const TrackedServer& s = event.server;
    const TrackedMessage& m = *event.message;
    if (at.has(Feature::chunk))
        at.count(
            "ignored_chunk", s,
            {m.end > m.offset + at.raft.chunk || m.bytes > at.raft.chunk + chunk_overhead_bytes});
    if (m.has_details && m.end == m.offset) return;  // a heartbeat
    const bool is_same = is_same_snapshot(peer.chunk, m);
    if (!is_same) on_transfer_begun(at, event, peer);
    if (!is_same || m.offset != peer.chunk->offset || !peer.gets_snapshot)
        peer.resends = {long_ago, long_ago};
    // When held replies arrive together, a leader may answer each of them with the same chunk.
    const Time last_reason =
        std::max({s.disturbed_until, s.synced, peer.last_any_message + at.immediate_limit});
    if (m.has_details)
        at.count("repeated_chunks", s,
                 {at.now() - peer.resends[0] < at.raft.heartbeat / 3 && s.clock.is_accurate() &&
                  last_reason < peer.resends[0]});
    peer.resends = {peer.resends[1], at.now()};
    peer.chunk = &m;
    peer.gets_snapshot = true;
}

void on_chunk_answered(Model& at, const TrackedEvent& event, const Peer& peer) {
    const TrackedMessage& m = *event.message;
    if (!peer.gets_snapshot || peer.was_member_before || m.request != peer.chunk) return;
    if (m.end == peer.chunk->offset || m.end >= peer.chunk->size || m.term != peer.chunk->term ||
        peer.max_match >= peer.chunk->index)
        return;
    at.expect_in_role("late_chunks", event.server, at.immediate_limit, [&peer, &m] {
        return !peer.gets_snapshot || peer.chunk->offset != m.request->offset ||
               peer.chunk->index != m.request->index;
    });
}

// Checks a follower's reply to a chunk. It may keep chunks only in memory, and lose them in a
// restart. But if it has synced them, it should resume the download.
void on_chunk_reply_sent(Model& at, const TrackedEvent& event) {
    TrackedServer& s = event.server;
    const TrackedMessage& m = *event.message;
    Download& own = s.download;
    if (own.chunk == nullptr || !m.has_details || m.term != own.chunk->term ||
        event.record.cause != s.received_seq || m.offset != own.chunk->offset) {
        own = {};
        return;
    }
    if (own.end > 0 && own.has_restarted)
        at.count("forgotten_chunks", s, {m.end < own.end});
    else if (m.request == own.chunk)
        at.count("dropped_chunks", s,
                 {m.end < (m.offset == own.end && m.offset > 0 ? own.chunk->end : own.end)});
    if (m.end == own.chunk->size && s.committed < own.chunk->index)
        at.expect_in_role("dropped_chunks", s, at.immediate_limit,
                          [&s, index = own.chunk->index] { return s.committed >= index; });
    if (m.end != own.end) own.is_written = s.last_write_step == event.record.cause;
    own.end = m.end;
    own.has_restarted = false;
}

void watch_transfer(Model& at, const TrackedEvent& event, Peer& peer) {
    const TrackedMessage& m = *event.message;
    if (event.is(Trigger::gets)) {
        if (event.can_handle_now && m.kind == MessageKind::install_snapshot_reply && m.has_details)
            on_chunk_answered(at, event, peer);
    } else if (m.kind == MessageKind::install_snapshot) {
        on_chunk_sent(at, event, peer);
    } else if (m.prev != 0 && m.index > m.prev && m.prev + 1 < event.server.compacted &&
               at.has(Feature::keep) && at.is_unblocked(event.server)) {
        at.count("uncompacted_logs", event.server, {true});
    }
}

void expect_snapshot(Model& at, const TrackedServer& s, std::uint64_t committed) {
    const std::uint64_t due = s.saved_snapshot + at.raft.snapshot_every + max_snapshot_threshold;
    if (at.raft.snapshot_every == 0 || committed <= due || !at.has(Feature::snapshots)) return;
    at.expect("late_snapshots", s, at.heartbeat_limit,
              [&s, saved = s.saved_snapshot] { return s.saved_snapshot > saved; });
}

}  // namespace

void watch_snapshots(Model& at, const TrackedEvent& event) {
    TrackedServer& s = event.server;
    if (event.is(Trigger::takes_snapshot)) return on_snapshot_taken(at, event);
    if (event.is(Trigger::commits)) return expect_snapshot(at, s, event.record.a);
    if (event.is(Trigger::saves) && event.record.cause == s.snapshot_step &&
        s.saved_snapshot < s.snapshot) {
        s.saved_snapshot = s.snapshot;
        at.count("late_snapshots", s);
    }
    if (!event.is(Trigger::sends) && !event.is(Trigger::gets)) return;
    const TrackedMessage& m = *event.message;
    if (s.leads() && m.term == s.term && s.others().contains(event.record.peer))
        watch_transfer(at, event, s.peer(event.record.peer));
    if (event.is(Trigger::sends) && m.kind == MessageKind::install_snapshot_reply)
        on_chunk_reply_sent(at, event);
    if (!event.is(Trigger::gets) || m.kind != MessageKind::install_snapshot) return;
    // Forget the download after its last chunk or for another snapshot. A follower may also start
    // over when it gets the first chunk again.
    if (!is_same_snapshot(s.download.chunk, m) || s.download.chunk->end == m.size || m.offset == 0)
        s.download = {};
    s.download.chunk = &m;
}

}  // namespace whitewater::scenarios::duties
