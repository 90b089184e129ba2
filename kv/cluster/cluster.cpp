// Connects servers, clients, checkers, and the trace.
#include "kv/cluster/cluster.hpp"

#include <fmt/format.h>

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
      membership_(raft::Configuration(NodeSet::first(settings.nodes),
                                      NodeSet::first(settings.nodes + settings.learners))),
      replicas_(max_addresses, nullptr),
      client_of_(max_addresses, nullptr),
      safety_(configuration().voters(), configuration().learners()),
      ever_wanted_(configuration().members()),
      world_(complete(settings.world, settings.seed)),
      emitter_(world_.timeline()) {
    safety_.findings().ignore(settings.known);
    safety_.findings().fail_on(settings.fail_on);
    world_.recorder().attach(settings.trace);
    settings_.client.seed = settings.seed;
    settings_.client.servers = servers_;
    if (settings.traits.has_own_state) {
        connections_ = std::make_unique<Connections>();
        settings_.client.connections = connections_.get();
        settings_.client.uses_transactions = false;  // only our store reads them
        operations_.know_only_answers();
    }
    if (settings.raft.follower_reads == raft::Switch::on) settings_.client.readers = servers_;
    if (configuration().voters() != servers_) members_changed();
    safety_.declare(settings.quorums);
    safety_.declare_traits(settings.traits);
    emitter_.emit_traits(configuration(), settings.traits);
    membership_.declare(settings.quorums);
    membership_.declare_traits(settings.traits);
    for (const raft::QuorumSize size : settings.quorums)
        if (size.voters <= servers_.size()) emitter_.emit_quorum(configuration(), size);
    note_failures([this] {
        for (const NodeId id : servers_) add_server(id);
    });
    for (std::uint32_t i = 1; i <= settings.clients; ++i) add_client(client(i));
}

Cluster::~Cluster() {
    is_ending_ = true;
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
    safety_.declare_pre_vote(start.self, pre_vote);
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
            report_replaced(id);
        }
        raft::Settings settings = raft;
        settings.incarnation = machine.incarnation();
        settings.joins_after = joins_after_[id];
        auto replica = forced_ ? forced_->make_replica(machine, settings, store)
                               : std::make_unique<Replica>(machine, settings_.consensus(settings),
                                                           *this, store);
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
        auto made = std::make_unique<Client>(machine, *this, settings_.client);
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

// -- Reports of servers ---------------------------------------------------------------------------

bool Cluster::ends_brief_leadership(const raft::Observation& said) const {
    return said.kind == raft::ObservationKind::role_changed && said.node == last_elected_ &&
           elected_at_ == world_.now() && view(said.node).role == raft::Role::leader;
}

// Nearly all observations are about a single entry or write, and need only the trace, the view, and
// the checkers.
[[gnu::flatten]] void Cluster::on_observation(const raft::Observation& said) {
    const bool is_about_cluster = Membership::cares_about(said.kind);
    if (is_about_cluster) look_before(said);
    ++changes_;
    const sim::Seq event = emitter_.emit(said);
    if (world_.recorder().is_tracing())
        follow_with_facts(said);
    else
        views_.follow(said);
    if (said.role == raft::Role::pre_candidate) has_seen_pre_vote_ = true;
    if (is_about_cluster) follow_leaders_and_members(said);
    if (settings_.observer != nullptr) settings_.observer->on_observation(said);
    safety_.observe(said, world_.now(), event);
    if (safety_.findings().all().size() != violations_reported_) report_new_violations();
}

[[gnu::noinline]] void Cluster::look_before(const raft::Observation& said) {
    if (look_at_brief_leader_ && ends_brief_leadership(said)) look_at_brief_leader_();
    if (said.kind != raft::ObservationKind::commit_advanced) return;
    if (!leases_.empty()) report_moved_leases();
    if (connections_ && (commit_times_.empty() || commit_times_.back().first < said.entry.index))
        commit_times_.emplace_back(said.entry.index, world_.now());
}

[[gnu::noinline]] void Cluster::follow_with_facts(const raft::Observation& said) {
    const ServerState before = views_[said.node];
    views_.follow(said);
    emitter_.emit_change(said.node, before, views_[said.node]);
}

[[gnu::noinline]] void Cluster::follow_leaders_and_members(const raft::Observation& said) {
    note_role_of(said.node);
    if (said.kind == raft::ObservationKind::role_changed && said.role == raft::Role::leader) {
        ++elections_;
        if (last_elected_ != nobody && last_elected_ != said.node)
            former_leader_ = NodeSet::of(last_elected_);
        last_elected_ = said.node;
        elected_at_ = unsettled_at_ = world_.now();
        last_led_ = std::max(last_led_, said.term);
        if (notified_ != nullptr) world_.call_at(world_.now(), *notified_, 0);
    }
    if (!membership_.follow(said, views_[said.node])) return;
    unsettled_at_ = world_.now();
    members_changed();
}

void Cluster::note_role_of(NodeId node) {
    const NodeSet it = NodeSet::of(node);
    up_ = view(node).is_up ? up_ | it : up_ - it;
    leaders_ = view(node).role == raft::Role::leader ? leaders_ | (it & up_) : leaders_ - it;
}

[[gnu::noinline]] void Cluster::report_new_violations() {
    const std::vector<raft::Violation>& found = safety_.findings().all();
    if (found.size() != violations_reported_) end_stretch();
    violations_reported_ = std::min(violations_reported_, found.size());  // some were excused
    for (; violations_reported_ < found.size(); ++violations_reported_) {
        const raft::Violation& violation = found[violations_reported_];
        std::uint64_t ordinal = 1;
        for (std::size_t i = 0; i < violations_reported_; ++i)
            if (found[i].property == violation.property) ++ordinal;
        emitter_.emit_violation(*raft::check_named(violation.property), ordinal,
                                fmt::format("{}: {}", violation.property, violation.sentence));
    }
}

void Cluster::on_sent(const raft::SentMessage& message, sim::Seq sent) {
    if (message.kind == raft::MessageKind::pre_vote) has_seen_pre_vote_ = true;
    safety_.sent(message, world_.now(), sent);
    if (safety_.findings().all().size() != violations_reported_) report_new_violations();
}

void Cluster::on_received(NodeId node, NodeId from) {
    safety_.received({from, node, world_.sending_of_delivery()}, last_event());
}

void Cluster::on_proposed(NodeId node, raft::EntryId entry, const Command& command) {
    emitter_.emit_proposed(node, command.op, entry);
    operations_.proposed(entry, command.op);
    last_proposal_ = std::max(last_proposal_, entry);
    operations_.served(command.op, node, views_[node].role, views_[node].term);
}

void Cluster::on_applied(NodeId node, raft::EntryId entry, const Command& command,
                         Store::Taken taken) {
    if (!operations_.is_first_to_apply(entry.index)) return;
    const std::optional<std::uint64_t> again =
        operations_.applied(entry, command, taken, world_.now());
    if (!again.has_value()) return;
    sim::Record event{.seq = last_event(), .time = world_.now(), .node = node};
    event.term = entry.term.value;
    event.a = entry.index.value;
    const linearizability::History& history = operations_.history();
    safety_.findings().add(raft::Check::exactly_once,
                           executed_again(command.client, *again, event,
                                          &history.operations()[history.index_of(command.op)]));
    report_new_violations();
}

void Cluster::on_read_served(NodeId node, OperationId op, raft::Index applied) {
    emitter_.emit_read(node, op, applied);
    operations_.served(op, node, views_[node].role, views_[node].term);
}

void Cluster::on_read_index(const raft::ServedRead& read) {
    if (world_.recorder().wants_contents()) {
        sim::DetailList details;
        details.add(TraceDetail::read_index, read.index.value)
            .add(TraceDetail::acknowledged, read.acknowledged.value);
        if (read.arrived != 0) details.add(TraceDetail::read_arrived, read.arrived);
        world_.recorder().annotate(details.view());
    }
    safety_.read_served(read, world_.now(), world_.recorder().last());
    report_new_violations();
}

// Only the trace needs the deadline. It changes with almost every message from the leader.
void Cluster::on_election_due(NodeId node, LocalTime due) {
    if (!world_.recorder().is_tracing()) return;
    Time deadline = world_.true_time(node, due);
    if (deadline == Time::never()) deadline = {};
    ServerView& view = views_[node];
    if (deadline == view.deadline) return;
    const ServerState before = view;
    view.deadline = deadline;
    emitter_.emit_change(node, before, view);
}

void Cluster::on_left(NodeId node) {
    departed_.insert(node);
    end_stretch();
}

void Cluster::on_snapshot(std::uint64_t size) {
    largest_snapshot_ = std::max(largest_snapshot_, size);
}

void Cluster::on_observed(const raft::SequenceItem& item) {
    safety_.observed(item, world_.now(), emitter_.emit_observed(item));
    report_new_violations();
}

void Cluster::on_notice(const raft::Notice& notice) {
    constexpr int most_of_a_kind = 5;
    const auto is_alike = [&](const raft::Notice& each) { return each.kind == notice.kind; };
    if (std::ranges::count_if(notices_, is_alike) < most_of_a_kind &&
        !std::ranges::contains(notices_, notice))
        notices_.push_back(notice);
}

// At the end of the run, processes end without a crash, and nothing is recorded any more.
void Cluster::on_stopped(NodeId node) {
    if (is_ending_) return;
    ++changes_;
    replicas_[node.value] = nullptr;
    ServerView& view = views_[node];
    const ServerState before = view;
    view.went_down();
    note_role_of(node);
    emitter_.emit_change(node, before, view);
    leases_.erase(node);
    safety_.crashed(node);
}

// -- Reports of clients ---------------------------------------------------------------------------

void Cluster::submit(std::uint32_t ordinal, Task task) {
    client_of_[client(ordinal).value]->submit(std::move(task));
}

bool Cluster::is_idle(std::uint32_t ordinal) const {
    return client_of_[client(ordinal).value]->is_idle();
}

void Cluster::abandon_operations() {
    ++changes_;
    for (const NodeId id : clients_) client_of_[id.value]->abandon_all();
}

void Cluster::on_invoke(NodeId client, const Task& task) {
    ++changes_;
    emitter_.emit_invoke(client, task);
    operations_.invoked(client, task, world_.now());
}

void Cluster::on_result(NodeId client, const Task& task, const OperationResult& result) {
    ++changes_;
    const sim::Seq event = emitter_.emit_result(client, task, result);
    operations_.resulted(task, result, world_.now(), event);
    if (settings_.observer != nullptr) settings_.observer->on_result(task.op, result, world_.now());
    const bool was_written = result.ending == OperationResult::Ending::answered &&
                             result.term != 0 && result.response.outcome == Outcome::ok;
    if (!was_written) return;
    const raft::EntryId entry{raft::Term{result.term}, raft::Index{result.index}};
    last_acknowledged_ = std::max(last_acknowledged_, entry.index);
    if (task.request.kind == OperationKind::get)
        safety_.acknowledged_read(entry, result.by, world_.now(), event);
    else
        safety_.acknowledged(entry, result.by, world_.now(), event);
    report_new_violations();
}

// Queries that the conditions of scenarios use.

std::optional<NodeId> Cluster::leader(NodeSet among) const {
    std::optional<NodeId> latest;
    for (const NodeId id : among & servers_ & leaders_)
        if (!latest.has_value() || view(id).term > view(*latest).term) latest = id;
    // A server whose log we can't see may report no terms. If n1 is cut off but still believes that
    // it leads, and n2 was elected later, the result must be n2.
    const bool lacks_terms =
        latest && settings_.traits.hides_log && view(*latest).term == raft::Term{};
    if (lacks_terms && among.contains(last_elected_) && is_leader(last_elected_))
        return last_elected_;
    return latest;
}

bool Cluster::log_holds(NodeId node, std::string_view value) const {
    const std::vector<raft::EntryId>& entries = operations_.entries_writing(value);
    return std::ranges::any_of(entries, [this, node](raft::EntryId entry) {
        return view(node).term_at(entry.index) == entry.term;
    });
}

bool Cluster::has_committed(NodeId node, std::string_view value) const {
    const std::vector<raft::EntryId>& entries = operations_.entries_writing(value);
    return std::ranges::any_of(entries, [this, node](raft::EntryId entry) {
        return entry.index <= view(node).committed && view(node).term_at(entry.index) == entry.term;
    });
}

const Store* Cluster::store(NodeId node) const {
    const Replica* replica = replicas_[node.value];
    return replica == nullptr ? nullptr : &replica->store();
}

// Returns true if an election timeout has passed since the last election or change of members. By
// then, a leader has done all that it does without a client, such as appending its no-op.
bool Cluster::has_settled() const {
    return world_.now() >= unsettled_at_ + settings_.raft.election_min;
}

bool Cluster::has_idle_leader() const {
    if (settings_.traits.hides_log) return false;
    const std::optional<NodeId> leading = leader(servers_);
    return leading && has_settled() && view(*leading).last == view(*leading).inherited();
}

std::optional<NodeId> Cluster::lasting_leader() const {
    if (has_idle_leader()) return leader(servers_);
    if (membership_.is_changing()) return std::nullopt;
    return leader(has_settled() ? configuration().members() : configuration().voters());
}

NodeSet Cluster::converging_members() const {
    if (!has_idle_leader()) return running_members();
    return running_members() & membership_.used_by(*leader(servers_)).members();
}

// Returns true if a leader exists, and each member that must converge is in its term, has caught up
// with it, and doesn't lead as well. A follower has caught up if it has the leader's log and state,
// and has applied all of that log. Less is required if we can't see the logs, or if the leader has
// appended nothing in its term, because it then can't commit the entries that it inherited.
bool Cluster::is_converged() const {
    return is_converged_except({});
}

bool Cluster::is_converged_except(NodeSet excused) const {
    const bool is_idle = has_idle_leader();
    const std::optional<NodeId> leading = lasting_leader();
    if (!leading) return false;
    const ServerView& leader_view = view(*leading);
    const auto has_caught_up = [&](const ServerView& member) {
        if (settings_.traits.hides_log) return member.applied == leader_view.committed;
        // A follower may keep further entries from an earlier leader, because an idle leader sends
        // none that would replace them.
        if (is_idle)
            return member.term_at(leader_view.last) == leader_view.term_at(leader_view.last) &&
                   member.applied >= leader_view.applied;
        return member.last == leader_view.last && member.applied == member.last &&
               member.hash == leader_view.hash;
    };
    for (const NodeId id : converging_members() - excused) {
        if (view(id).term != leader_view.term || !has_caught_up(view(id))) return false;
        if (id != *leading && is_leader(id)) return false;
    }
    return true;
}

void Cluster::check_converged() {
    const NodeSet compared = running_members() - world_.damaged_machines();
    safety_.converged(compared, world_.now(), emitter_.emit_converged());
    report_new_violations();
}

}  // namespace whitewater::kv
