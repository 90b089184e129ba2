// Starts the replica, and turns its reports into the journal, the log, and metrics.
#include "tools/server/member.hpp"

#include "raft/server/server.hpp"
#include "tools/server/report/log.hpp"

namespace whitewater::server {

Member::Member(const Host& host, const Config& config, DataDirectory& directory, Handlers handlers)
    : host_(host), config_(config), directory_(directory), handlers_(std::move(handlers)) {}

void Member::start() {
    auto disk = std::make_unique<Disk>(host_.loop, directory_, Disk::usual_segment_size);
    disk->verify();
    raft::Settings raft;
    raft.self = id();
    raft.voters = config_.members();
    raft.seed = random_number();
    raft.election_min = config_.election.min;
    raft.election_max = config_.election.max;
    raft.heartbeat = config_.heartbeat;
    raft.chunk = 1U << 20U;
    kv::ReplicaListener& listener = *this;
    auto replica = std::make_unique<kv::Replica>(
        machine_, std::make_unique<raft::Server>(raft), listener,
        kv::ReplicaSettings{.reloads_snapshots = false, .sector = 4'096});
    replica_ = replica.get();
    view_ = {};
    halt_reason_.clear();
    machine_.boot(std::move(replica), std::move(disk));
    log(Level::info, "recovered",
        {{"term", view_.term.value},
         {"snapshot", view_.applied.value},
         {"last", view_.last.value}});
}

void Member::halted(const std::string& why) {
    halt_reason_ = why;
    log(Level::error, "halted until the disk takes writes again", {{"reason", why}});
    handlers_.leader_changed(nobody);
    restart_.set_in(seconds(1));
}

// An error of the disk while the replica starts ends the program, as it does at the first start.
void Member::try_to_restart() {
    if (directory_.is_writable()) return start();
    restart_.set_in(seconds(1));
}

bool Member::hand_over(NodeSet candidates) {
    if (view_.role != raft::Role::leader || candidates.is_empty()) return false;
    NodeId best = candidates.lowest();
    for (const NodeId each : candidates)
        if (matches_[each] > matches_[best]) best = each;
    machine_.call([&] { replica_->step(raft::TransferLeadership{best}); });
    return true;
}

// A leader whose snapshot would delay its heartbeats noticeably lets another server lead first.
void Member::compact() {
    const bool is_slow = store() != nullptr && store()->keys().size() > (16U << 20U);
    const bool may_wait = steady_now() - *snapshot_due_ < config_.election.min;
    if (is_slow && may_wait && hand_over(config_.members() - NodeSet::of(id())))
        return compact_.set_in(milliseconds(20));
    snapshot_due_.reset();
    machine_.call([this] { replica_->take_snapshot(); });
}

// -- Reports of the replica -----------------------------------------------------------------------

// A leader acknowledges nothing, but it counts its own durable entries toward a majority.
void Member::pass_on_promise(const raft::Observation& said) const {
    using enum raft::ObservationKind;
    if (said.kind == vote_sent) handlers_.promised({said.term.value, 0});
    if (said.kind == ack_sent) handlers_.promised({said.term.value, said.entry.index.value});
    if (said.kind == persisted && said.role == raft::Role::leader)
        handlers_.promised({said.term.value, view_.durable.value});
}

void Member::on_observation(const raft::Observation& said) {
    if (machine_.is_dying()) return;
    const kv::ServerState before = view_;
    view_.follow(said);
    pass_on_promise(said);
    if (host_.tracer.is_tracing()) {
        emitter_.emit(said);
        emitter_.emit_change(id(), before, view_);
    }
    if (said.kind == raft::ObservationKind::term_changed) matches_.clear();
    if (said.kind == raft::ObservationKind::match_advanced) matches_[said.peer] = said.entry.index;
    if (said.kind == raft::ObservationKind::snapshot_loaded && said.peer != nobody)
        log(Level::info, "received a snapshot", {{"index", said.entry.index.value}});
    if (said.kind == raft::ObservationKind::restored) schedule_.restart();
    if (said.kind == raft::ObservationKind::role_changed)
        log(Level::info, "role",
            {{"role", name_of(view_.role)},
             {"term", view_.term.value},
             {"leader", name_of(view_.leader)}});
    if (view_.leader == before.leader) return;
    if (view_.leader != nobody) ++leaders_;
    host_.loop.post([this] { handlers_.leader_changed(view_.leader); });
}

void Member::on_proposed(NodeId node, raft::EntryId entry, const kv::Command& command) {
    if (host_.tracer.is_tracing()) emitter_.emit_proposed(node, command.op, entry);
}

void Member::on_applied(NodeId, raft::EntryId, const kv::Command& command, kv::Store::Taken) {
    schedule_.applied(command.argument.size());
    if (snapshot_due_ || !schedule_.is_due(replica_->store().keys().size())) return;
    snapshot_due_ = steady_now();
    compact_.set(*snapshot_due_);
}

void Member::on_read_served(NodeId node, OperationId op, raft::Index applied) {
    if (host_.tracer.is_tracing() && !machine_.is_dying()) emitter_.emit_read(node, op, applied);
}

void Member::on_election_due(NodeId node, LocalTime due) {
    if (!host_.tracer.is_tracing() || due == std::exchange(election_due_, due)) return;
    const kv::ServerState before = view_;
    view_.deadline = due == LocalTime::never() ? Time{} : wall_now() + (due - steady_now());
    emitter_.emit_change(node, before, view_);
}

void Member::on_snapshot(std::uint64_t size) {
    schedule_.restart();
    ++snapshots_;
    log(Level::info, "took a snapshot", {{"index", view_.applied.value}, {"bytes", size}});
}

void Member::report(Metrics& metrics) const {
    metrics.gauge("up", "0 while the replica is halted because of its disk.", view_.is_up ? 1 : 0);
    metrics.gauge("is_leader", "1 if this server leads.", view_.role == raft::Role::leader ? 1 : 0);
    metrics.gauge("leader", "The leader that this server knows, or 0.", view_.leader.value);
    metrics.gauge("term", "The current term.", view_.term.value);
    metrics.gauge("last_index", "The last entry of the log.", view_.last.value);
    metrics.gauge("commit_index", "The last committed entry.", view_.committed.value);
    metrics.gauge("applied_index", "The last applied entry.", view_.applied.value);
    metrics.counter("leader_changes_total", "Leaders that it has learned of.", {{"", leaders_}});
    metrics.counter("snapshots_total", "Snapshots that it has taken.", {{"", snapshots_}});
    if (store() == nullptr) return;
    metrics.histogram("sync_seconds", "The time until a write is durable.",
                      machine_.disk()->sync_times());
    const kv::Keyspace& keys = store()->keys();
    metrics.gauge("keys", "Keys in the store.", keys.pairs().size());
    metrics.gauge("store_bytes", "The size that max-store limits.", keys.size());
    metrics.gauge("revision", "The store's revision.", static_cast<std::uint64_t>(keys.revision()));
}

}  // namespace whitewater::server
