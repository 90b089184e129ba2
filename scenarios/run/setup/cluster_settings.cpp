// Translates the setup lines into settings of raft/, sim/, and kv/.
#include "scenarios/run/setup/cluster_settings.hpp"

#include <algorithm>
#include <array>
#include <ranges>
#include <utility>

namespace whitewater::scenarios {

namespace {

raft::Switch as_switch(bool on) {
    return on ? raft::Switch::on : raft::Switch::off;
}

raft::ReadMode read_mode(ReadMethod mode) {
    using enum raft::ReadMode;
    return std::array{log, index, lease, local}[static_cast<std::size_t>(mode)];
}

raft::Settings raft_settings(const Setup& setup) {
    raft::Settings raft;
    raft.election_min = setup.raft.election.min;
    raft.election_max = setup.raft.election.max;
    raft.heartbeat = setup.raft.heartbeat;
    raft.pre_vote = as_switch(setup.raft.pre_vote);
    raft.check_quorum = as_switch(setup.raft.check_quorum);
    raft.audit = as_switch(setup.raft.audit);
    raft.reads = read_mode(setup.raft.reads);
    raft.follower_reads =
        as_switch(setup.raft.follower_reads && setup.raft.reads != ReadMethod::log);
    raft.batch = static_cast<std::uint32_t>(setup.raft.batch);
    raft.inflight = static_cast<std::uint32_t>(setup.raft.inflight);
    raft.snapshot_every = setup.raft.snapshot_every;
    raft.inflight_bytes = setup.raft.inflight_bytes;
    raft.uncommitted = setup.raft.uncommitted;
    raft.drift_bound = setup.raft.drift_bound;
    raft.keep = setup.raft.keep;
    raft.chunk = setup.raft.chunk;
    raft.yields = setup.raft.yields;
    raft.stalls = setup.raft.stalls;
    raft.longest_stall = setup.raft.longest_stall;
    // GuestRaft::factory() turns these into the values that the adapter gets.
    for (const auto& [name, value] : setup.options)
        raft.options.emplace_back(name).append("=").append(value);
    return raft;
}

sim::WorldSettings world_settings(const Setup& setup) {
    sim::WorldSettings world;
    world.network.latency_min = setup.network.latency.min;
    world.network.latency_max = setup.network.latency.max;
    world.network.distribution = setup.network.shape == LatencyShape::uniform
                                     ? sim::Distribution::uniform
                                     : sim::Distribution::exponential;
    world.network.loss = setup.network.loss;
    world.network.duplicate = setup.network.duplicate;
    world.network.reorder = setup.network.reorder;
    world.disk.sync_min = setup.disk.sync.min;
    world.disk.sync_max = setup.disk.sync.max;
    world.disk.crash = setup.disk.crash;
    world.disk.sector = setup.disk.sector;
    world.disk.is_posix = setup.disk.is_posix;
    world.clock.offset_min = setup.clock.offset.min;
    world.clock.offset_max = setup.clock.offset.max;
    world.clock.drift_min = setup.clock.drift.min;
    world.clock.drift_max = setup.clock.drift.max;
    return world;
}

// Returns what is on the disks before the first start; nothing if the setup has no logs.
//
// An entry of term T shows that T had a leader, so a majority had reached that term. If it could
// elect another leader in T, there would be two different entries with the same index and term. So
// all servers, even those with an empty log, start in the latest term of any log.
std::map<NodeId, raft::SavedFiles> disks(const Setup& setup) {
    std::uint64_t latest = 0;
    for (const auto& log : std::views::values(setup.logs)) latest = std::max(latest, log.back());
    std::map<NodeId, raft::SavedFiles> disks;
    if (latest == 0) return disks;
    for (const NodeId id : NodeSet::first(setup.machines())) {
        std::vector<raft::Term> terms;
        if (const auto log = setup.logs.find(id); log != setup.logs.end())
            for (const std::uint64_t term : log->second) terms.push_back({term});
        disks.emplace(id, raft::files_with({latest}, terms));
    }
    return disks;
}

}  // namespace

kv::ClusterSettings cluster_settings(const Setup& setup, std::uint64_t seed) {
    kv::ClusterSettings cluster;
    cluster.nodes = setup.nodes;
    cluster.learners = setup.learners;
    cluster.spares = setup.spares;
    cluster.session_expiry = setup.raft.session_expiry;
    cluster.clients = setup.clients;
    cluster.seed = seed;
    cluster.raft = raft_settings(setup);
    cluster.client.attempt = setup.attempt;
    cluster.client.timeout = setup.timeout;
    cluster.client.uses_transactions = setup.transactions;
    cluster.world = world_settings(setup);
    cluster.disks = disks(setup);
    return cluster;
}

Duration longest_latency(const Setup& setup) {
    const Duration spread = setup.network.latency.max - setup.network.latency.min;
    return setup.network.shape == LatencyShape::uniform ? setup.network.latency.max
                                                        : setup.network.latency.min + spread * 10;
}

Duration recovery_bound(const Setup& setup) {
    const Duration round = longest_latency(setup) + setup.disk.sync.max;
    return std::max(setup.raft.election.max, round * 10) * 40;
}

kv::OperationKind operation_kind(OperationKind kind) {
    using enum linearizability::Kind;
    return std::array{put, get, remove, append, cas, call}[static_cast<std::size_t>(kind)];
}

// Both lists have the same order, but the trace's begins with `other`.
kv::RequestKind request_kind(Administration::Kind kind) {
    return static_cast<kv::RequestKind>(std::to_underlying(kind) + 1);
}

std::vector<std::uint8_t> kinds_of(MessageKind kind) {
    using enum MessageKind;
    if (kind == pre_vote) return {std::to_underlying(raft::MessageKind::pre_vote)};
    if (kind == pre_vote_reply) return {std::to_underlying(raft::MessageKind::pre_vote_reply)};
    if (kind == other) return {std::to_underlying(raft::MessageKind::other)};
    // In the order of raft::MessageKind. The remaining words count pre-votes as votes, and only
    // `any` counts the other messages of a guest.
    constexpr std::array counted_as = {request_vote,
                                       request_vote_reply,
                                       request_vote,
                                       request_vote_reply,
                                       append_entries,
                                       append_entries_reply,
                                       install_snapshot,
                                       install_snapshot_reply,
                                       timeout_now,
                                       request,
                                       reply,
                                       any,
                                       read_index,
                                       read_index_reply};
    static_assert(counted_as.size() == raft::message_kind_count);
    std::vector<std::uint8_t> numbers;
    for (std::uint8_t number = 0; number < raft::message_kind_count; ++number)
        if (kind == any || kind == counted_as[number]) numbers.push_back(number);
    return numbers;
}

}  // namespace whitewater::scenarios
