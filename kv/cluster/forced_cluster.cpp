// Loses the old members, runs the forced start, and reads the state of the new cluster.
#include "kv/cluster/forced_cluster.hpp"

#include <utility>

namespace whitewater::kv {

namespace {

// The reasons for a call of ForcedCluster::act().
constexpr std::uint64_t tool_has_ended = 0;
constexpr std::uint64_t survivor_may_be_down = 1;

// n3 reports its bootstrap entry at once, and is killed before its store has written it. A library
// may refuse to force a cluster from such a disk.
bool may_be_blank(const ServerView& server) {
    const bool has_taken_part = server.term.value > 1 || server.committed.value > 0;
    return server.durable.value <= (has_taken_part ? 0U : 1U);
}

}  // namespace

// Passes on only what the tool first finds on the disk. hashicorp's RecoverCluster then applies
// entries that nobody has committed, to a state that ends with its process.
class ForcedCluster::ToolListener final : public ReplicaListener {
  public:
    explicit ToolListener(ForcedCluster& forced)
        : forced_(forced), monitor_(forced.cluster_.monitor()) {}

    void on_observation(const raft::Observation& said) override {
        if (forced_.recorded_commit_) return;
        if (said.kind == raft::ObservationKind::commit_advanced)
            forced_.recorded_commit_ = said.entry.index;
        else
            monitor_.on_observation(said);
    }
    // If a crash has cut the tool's last actions short, it must run again.
    void on_left(NodeId node) override {
        sim::World& world = forced_.cluster_.world();
        if (world.is_up(node)) world.call_at(world.now(), forced_, tool_has_ended);
    }
    void on_stopped(NodeId node) override { monitor_.on_stopped(node); }
    void on_stall(NodeId node, Duration lasting) override { monitor_.on_stall(node, lasting); }
    void on_notice(const raft::Notice& notice) override { monitor_.on_notice(notice); }
    void on_snapshot(std::uint64_t size) override { monitor_.on_snapshot(size); }
    std::any* run_memo() override { return monitor_.run_memo(); }

    void on_sent(const raft::SentMessage&, sim::Seq) override {}
    void on_proposed(NodeId, raft::EntryId, const Command&) override {}
    void on_applied(NodeId, raft::EntryId, const Command&, Store::Taken) override {}
    void on_read_served(NodeId, OperationId, raft::Index) override {}
    void on_election_due(NodeId, LocalTime) override {}

  private:
    ForcedCluster& forced_;
    Monitor& monitor_;
};

// A server that gets only the messages that admits() lets through.
class ForcedCluster::GuardedReplica final : public Replica {
  public:
    using Replica::Replica;

    void guard_by(const ForcedCluster& forced) { forced_ = &forced; }
    void receive(NodeId from, ByteView bytes) override {
        if (forced_->admits(from, bytes)) Replica::receive(from, bytes);
    }
    bool shut_down() override {
        return forced_->stage_ != Stage::rewriting && Replica::shut_down();
    }

  private:
    const ForcedCluster* forced_ = nullptr;
};

ForcedCluster::ForcedCluster(Cluster& cluster)
    : cluster_(cluster),
      machines_(cluster.servers()),
      reader_(client(cluster.settings().clients + 1)),
      tool_listener_(std::make_unique<ToolListener>(*this)) {
    cluster_.add_client(reader_);
    cluster_.clients_.erase(reader_);  // so that no step or check uses it
}

ForcedCluster::~ForcedCluster() = default;

void ForcedCluster::force_from(NodeId survivor) {
    sim::World& world = cluster_.world();
    const NodeSet lost = cluster_.ever_wanted_ - NodeSet::of(survivor);
    for (const NodeId id : lost) world.retire_machine(id);
    cluster_.servers_ = cluster_.servers_ - lost;
    cluster_.departed_ = {};
    world.kill_process(survivor);
    // An operator takes minutes, in which the kernel writes what a killed process has left.
    world.sync_files(survivor);

    survivor_ = survivor;
    stage_ = Stage::rewriting;
    recorded_commit_.reset();
    if (cluster_.settings().traits.hides_log) {
        if (world.has_stopped_cleanly(survivor)) recorded_commit_ = cluster_.view(survivor).applied;
        begin_again();
    }
    keep_survivor_running();
}

std::unique_ptr<Replica> ForcedCluster::make_replica(sim::Machine& machine, raft::Settings settings,
                                                     const ReplicaSettings& store) {
    const bool is_survivor = machine.id() == survivor_;
    const bool is_tool = is_survivor && stage_ == Stage::rewriting;
    const bool is_whole_server = cluster_.settings().traits.hides_log;
    settings.voters = NodeSet::of(survivor_);
    settings.learners = {};
    settings.spares = machines_ - settings.voters;
    settings.is_in_forced_cluster = true;
    settings.forces_cluster = is_tool || (is_survivor && is_whole_server && !is_open());
    if (settings.forces_cluster) {
        ++forced_starts_;
        unread_keys_ = keys_;
    }
    ReplicaListener* listener = &cluster_.monitor();
    if (is_tool) listener = tool_listener_.get();
    auto replica = std::make_unique<GuardedReplica>(
        machine, cluster_.settings().consensus(settings), *listener, store);
    replica->guard_by(*this);
    return replica;
}

void ForcedCluster::act(std::uint64_t what) {
    if (what == survivor_may_be_down) return keep_survivor_running();
    if (stage_ == Stage::rewriting) begin_again();
}

void ForcedCluster::keep_survivor_running() {
    if (is_open()) return;
    sim::World& world = cluster_.world();
    world.call_at(world.now() + cluster_.settings().raft.election_max, *this, survivor_may_be_down);
    if (!world.lost_disks().all().contains(survivor_)) world.start_process(survivor_);
}

void ForcedCluster::begin_again() {
    sim::World& world = cluster_.world();
    for (const NodeId id : cluster_.servers()) world.kill_process(id);
    stage_ = Stage::reading;
    cluster_.monitor().report_forced(survivor_, recorded_commit_.value_or(raft::Index{}), reader_);

    for (const linearizability::Operation& operation : cluster_.operations().history().operations())
        if (operation.request.kind != OperationKind::call) keys_.emplace(operation.request.key);
    if (keys_.empty()) keys_.emplace("x");  // only an answer shows that the cluster works
    unread_keys_ = keys_;
    end_open_operations();
    world.start_process(survivor_);
    for (const NodeId spare : cluster_.servers() - NodeSet::of(survivor_))
        world.replace_machine(spare, {}, [] {});
    read_next_key();
}

// No operation may belong to the histories of both clusters.
void ForcedCluster::end_open_operations() {
    for (const NodeId id : cluster_.clients() | NodeSet::of(reader_)) {
        Client& caller = *cluster_.client_of_[id.value];
        caller.use_servers(NodeSet::of(survivor_));
        if (id == reader_) caller.use_readers({});
        if (!caller.is_idle()) caller.give_up();
        caller.follow(survivor_);
    }
}

// An answer from before another forced start doesn't count, because that one may keep less.
void ForcedCluster::read_next_key() {
    if (unread_keys_.empty()) {
        stage_ = Stage::open;
        return;
    }
    Task task;
    task.op = operation_id(Key(cluster_.settings().seed).with("forced cluster").with(++reads_));
    task.request = Request::get(*unread_keys_.begin());
    task.patience = 4;  // a scenario's short timeouts are meant for its own clients
    task.done = [this, starts = forced_starts_](const OperationResult& result) {
        if (result.is_answered() && starts == forced_starts_)
            unread_keys_.erase(unread_keys_.begin());
        read_next_key();
    };
    cluster_.client_of_[reader_.value]->submit(std::move(task));
}

// Messages of the lost servers, and requests to the old cluster, may still be in flight.
bool ForcedCluster::admits(NodeId from, ByteView bytes) const {
    if (stage_ == Stage::rewriting) return false;
    if (!is_client(from)) return cluster_.servers().contains(from);
    if (!is_open() && from != reader_) return false;
    const OperationTracker& operations = cluster_.operations();
    const std::optional<Command> command = decode_command(bytes);
    return command && operations.history().index_of(command->op) >=
                          operations.beginnings().back().first_operation;
}

const char* Cluster::obstacle_to_force(NodeId survivor) const {
    if (is_being_forced()) return "the last quorum-loss recovery has not finished yet";
    if (!configuration().voters().contains(survivor)) return "it is no voter";
    if (world_.lost_disks().all().contains(survivor)) return "it has lost its disk";
    if (elections() == 0) return "the cluster has never had a leader";
    if (!settings_.traits.hides_log && may_be_blank(view(survivor)))
        return "its disk may still be blank";
    // The last address belongs to add_probe_client().
    if (settings_.clients + 1 >= max_clients) return "that needs a setup with at most 61 clients";
    return nullptr;
}

void Cluster::force_from(NodeId survivor) {
    if (!forced_) forced_ = std::make_unique<ForcedCluster>(*this);
    forced_->force_from(survivor);
}

bool Cluster::is_being_forced() const {
    return forced_ && !forced_->is_open();
}

}  // namespace whitewater::kv
