// Creates the servers and clients of a cluster, and answers questions about them.
#include "kv/cluster/cluster.hpp"

#include <algorithm>
#include <utility>

#include "kv/client/connections.hpp"
#include "kv/cluster/forced_cluster.hpp"
#include "raft/invariants/audit/audited_server.hpp"
#include "raft/server/server.hpp"

namespace whitewater::kv {

namespace {

sim::WorldSettings complete(sim::WorldSettings world, std::uint64_t seed) {
    world.seed = seed;
    for (int kind = 0; kind < raft::message_kind_count; ++kind)
        world.message_kinds.emplace_back(raft::name_of(static_cast<raft::MessageKind>(kind)));
    // Rot elsewhere would make a server forget a promise unnoticed. No Raft survives that.
    world.rot_targets[DiskRots::Area::log] = {std::to_underlying(raft::FileId::log),
                                              raft::LogFile::protected_offsets};
    world.rot_targets[DiskRots::Area::meta] = {
        std::to_underlying(raft::FileId::meta),
        [](ByteView file, std::uint64_t) { return raft::MetaFile::protected_offsets(file); }};
    world.rot_targets[DiskRots::Area::snapshot] = {std::to_underlying(raft::FileId::log),
                                                   raft::LogFile::snapshot_offsets};
    return world;
}

}  // namespace

std::unique_ptr<raft::Consensus> our_raft(const raft::Settings& settings) {
    if (settings.audit == raft::Switch::on)
        return std::make_unique<raft::audit::AuditedServer>(settings);
    return std::make_unique<raft::Server>(settings);
}

Cluster::Cluster(const ClusterSettings& settings)
    : settings_(settings),
      servers_(NodeSet::first(settings.nodes + settings.learners + settings.spares)),
      ever_wanted_(NodeSet::first(settings.nodes + settings.learners)),
      replicas_(max_addresses, nullptr),
      client_of_(max_addresses, nullptr),
      world_(complete(settings.world, settings.seed)) {
    world_.recorder().attach(settings.trace);
    settings_.client.seed = settings.seed;
    settings_.client.servers = servers_;
    if (settings.traits.has_own_state) {
        connections_ = std::make_unique<Connections>();
        settings_.client.connections = connections_.get();
        settings_.client.uses_transactions = false;  // only our store reads them
    }
    if (settings.raft.follower_reads == raft::Switch::on) settings_.client.readers = servers_;
    const auto depart = [this](NodeId node) {
        departed_.insert(node);
        end_stretch();
    };
    monitor_.emplace(
        settings, world_,
        Monitor::Hooks{
            .stopped = [this](NodeId node) { replicas_[node.value] = nullptr; },
            .left = depart,
            .committed = [this](const raft::Configuration& members) { point_clients_to(members); },
            .found_violation = [this] { end_stretch(); }});
    note_failures([this] {
        for (const NodeId id : servers_) add_server(id);
    });
    for (std::uint32_t i = 1; i <= settings.clients; ++i) add_client(client(i));
}

Cluster::~Cluster() {
    monitor_->report_end();
}

// Remembers the version of a starting server and whether it has pre-vote, and adds both to its
// `boot`, which is the last event.
void Cluster::note_start(const raft::Settings& start) {
    sim::DetailList details;
    if (start.mixes_versions) {
        with_old_version_.erase(start.self);
        if (start.runs_old_version) with_old_version_.insert(start.self);
        details.add(start.runs_old_version ? TraceDetail::old_version : TraceDetail::new_version,
                    true);
    }
    const raft::Switch pre_vote = settings_.obeys_pre_vote ? start.pre_vote : raft::Switch::off;
    monitor_->safety().declare_pre_vote(start.self, pre_vote);
    if (pre_vote == raft::Switch::on) details.add(TraceDetail::pre_vote, true);
    world_.recorder().annotate(details.view());
}

void Cluster::add_server(NodeId id) {
    raft::Settings& raft = next_starts_[id] = settings_.raft;
    raft.self = id;
    raft.voters = configuration().voters();
    raft.learners = configuration().learners();
    raft.spares = servers_ - configuration().members();
    raft.seed = settings_.seed;
    const ReplicaSettings store{.reads = raft.reads,
                                .session_expiry = settings_.session_expiry,
                                .sector = settings_.world.disk.sector,
                                .connections = connections_.get(),
                                .application = settings_.application};
    const auto program = [this, id, &raft, store](sim::Machine& machine) {
        note_start(raft);
        // No rule blames the server for what it has forgotten, but the properties still apply.
        if (forgetful_starts_ < world_.forgetful_starts().size()) {
            ++forgetful_starts_;
            monitor_->report_replaced(id);
        }
        raft::Settings settings = raft;
        settings.incarnation = machine.incarnation();
        settings.joins_after = joins_after_[id];
        auto replica = forced_ ? forced_->make_replica(machine, settings, store)
                               : std::make_unique<Replica>(machine, settings_.consensus(settings),
                                                           *monitor_, store);
        replicas_[id.value] = replica.get();
        departed_.erase(id);
        return replica;
    };
    const auto disk = settings_.disks.find(id);
    world_.add_machine(id, program,
                       disk == settings_.disks.end() ? std::span<const Bytes>() : disk->second);
}

void Cluster::add_client(NodeId id) {
    clients_.insert(id);
    world_.add_machine(id, [this, id](sim::Machine& machine) {
        auto made = std::make_unique<Client>(machine, *monitor_, settings_.client);
        client_of_[id.value] = made.get();
        return made;
    });
}

std::uint32_t Cluster::add_probe_client() {
    add_client(client(max_clients));
    return max_clients;
}

void Cluster::step(const sim::Horizon& horizon) {
    horizon_ = departed_.is_empty() ? horizon : sim::Horizon();
    note_failures([this] { world_.step(horizon_); });
}

void Cluster::point_clients_to(const raft::Configuration& committed) {
    settings_.client.servers = committed.voters();
    if (!settings_.client.readers.is_empty()) settings_.client.readers = committed.members();
    for (const NodeId id : clients_) {
        client_of_[id.value]->use_servers(settings_.client.servers);
        client_of_[id.value]->use_readers(settings_.client.readers);
    }
}

void Cluster::submit(std::uint32_t ordinal, Task task) {
    client_of_[client(ordinal).value]->submit(std::move(task));
}

bool Cluster::is_idle(std::uint32_t ordinal) const {
    return client_of_[client(ordinal).value]->is_idle();
}

void Cluster::abandon_operations() {
    monitor_->note_change();
    for (const NodeId id : clients_) client_of_[id.value]->abandon_all();
}

// Queries that the conditions of scenarios use.

std::optional<NodeId> Cluster::leader(NodeSet among) const {
    std::optional<NodeId> latest;
    for (const NodeId id : among & servers_ & seen().leaders)
        if (!latest.has_value() || view(id).term > view(*latest).term) latest = id;
    // A server whose log we can't see may report no terms. If n1 is cut off but still believes that
    // it leads, and n2 was elected later, the result must be n2.
    const bool lacks_terms =
        latest && settings_.traits.hides_log && view(*latest).term == raft::Term{};
    const NodeId last_elected = seen().last_elected;
    if (lacks_terms && among.contains(last_elected) && is_leader(last_elected)) return last_elected;
    return latest;
}

NodeSet Cluster::reached_by(NodeId server) const {
    return up().where([&](NodeId id) {
        return !world_.is_paused(id) && (id == server || (world_.is_connected(server, id) &&
                                                          world_.is_connected(id, server)));
    });
}

bool Cluster::log_holds(NodeId node, std::string_view value) const {
    const std::vector<raft::EntryId>& entries = operations().entries_writing(value);
    return std::ranges::any_of(entries, [this, node](raft::EntryId entry) {
        return view(node).term_at(entry.index) == entry.term;
    });
}

bool Cluster::has_committed(NodeId node, std::string_view value) const {
    const std::vector<raft::EntryId>& entries = operations().entries_writing(value);
    return std::ranges::any_of(entries, [this, node](raft::EntryId entry) {
        return entry.index <= view(node).committed && view(node).term_at(entry.index) == entry.term;
    });
}

const Store* Cluster::store(NodeId node) const {
    const Replica* replica = replicas_[node.value];
    return replica == nullptr ? nullptr : &replica->store();
}

void Cluster::check_converged() {
    monitor_->report_converged(running_members() - world_.damaged_machines());
}

}  // namespace whitewater::kv
