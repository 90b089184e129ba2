// Submits the writes and reads of the liveness phase, and repeats those that fail.
#include "scenarios/run/liveness/recovery_clients.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace whitewater::scenarios {

namespace {

// Gives the task times that depend only on the cluster's speed, which the `usual` limit reflects.
void fit_to_limit(Duration usual, kv::Task& task) {
    constexpr std::int64_t operations_in_limit = 4;
    task.attempt = usual / attempts_in_usual_limit;
    task.timeout = usual / operations_in_limit;
    task.patience = 1;
}

}  // namespace

void RecoveryClients::start() {
    for (const NodeId id : cluster_.clients()) workers_.push_back({client_ordinal(id)});
    if (workers_.empty()) workers_.push_back({cluster_.add_probe_client()});
    // With a short expiry, clients that write at the same time end each other's sessions.
    const std::uint64_t expiry = cluster_.settings().session_expiry;
    takes_turns_ = expiry > 0 && expiry < workers_.size() * 2;
    if (cluster_.settings().traits.has_own_state) return read_first(workers_.front(), 0);
    if (takes_turns_) return write(workers_.front());
    for (Worker& worker : workers_) write(worker);
}

// Reads before any client writes, and retries until that succeeds. Otherwise, we would miss a
// server that refuses all reads after a snapshot until the next write. A Raft library may expect
// its application to make that write, but an application can't expect it of its clients.
void RecoveryClients::read_first(Worker& worker, std::uint64_t attempt) {
    has_read_first_ = false;
    kv::Task task;
    task.op = kv::operation_id(key_.with("first read").with(attempt));
    task.request = kv::Request::get("closing");
    task.timeout = read_timeout_;
    // patience_of() takes a worker, so this passes a temporary one with the number of attempts.
    task.patience = patience_of({.attempt = attempt + 1});
    task.has_long_pauses = true;
    task.done = [this, &worker, attempt](const kv::OperationResult& result) {
        has_read_first_ = result.is_answered();
        if (!has_read_first_) return read_first(worker, attempt + 1);
        for (Worker& writer : workers_) write(writer);
    };
    cluster_.submit(worker.ordinal, std::move(task));
}

void RecoveryClients::watch_commits() {
    for (const NodeId id : cluster_.up()) {
        const raft::Index committed = cluster_.view(id).committed;
        if (committed <= committed_) continue;
        committed_ = committed;
        last_commit_ = cluster_.world().now();
        hurry_.reset();
    }
}

void RecoveryClients::hurry(Duration usual) {
    if (hurry_) return;
    hurry_ = usual;
    cluster_.abandon_operations();
    for (Worker& worker : workers_)
        if (!worker.is_done && !worker.awaits_turn) write(worker);
}

// Returns true if the cluster gets more time because the clients may have overloaded it.
//
// A cluster that still commits at its deadline may only be slower than its clients. Twenty of them
// retry every 300 ms, while the leader commits 16 entries a second. Or one gives up after 10 ms,
// which is less than a round trip. No Raft could serve those, so from now on, only one client asks
// at a time, and it waits for long enough.
//
// The cluster gets further time only if it has served another client, or worked off more of the
// backlog that it has now. Both are finite, so a Raft that commits and never answers still fails.
bool RecoveryClients::relieve_cluster(Duration usual) {
    // This is a later deadline, so the clients already take turns.
    if (relief_) {
        const std::uint64_t before = std::exchange(relief_->progress, progress());
        return relief_->progress > before;
    }
    const bool still_commits = cluster_.world().now() - last_commit_ < usual / 4;
    // Or the backlog is long gone, and a client that it has slowed down waits for a crashed server.
    const auto holds_back = [](const Worker& worker) {
        return worker.restraint > 1 && !worker.is_done;
    };
    const bool waits_for_client = !is_overloaded() && std::ranges::any_of(workers_, holds_back);
    if (!has_read_first_ || !(still_commits || waits_for_client)) return false;
    // The one client adds entries while the backlog drains, but far fewer than that has.
    relief_ = {.usual = usual, .drained = {committed_.value + backlog() * 2}};
    relief_->progress = progress();
    cluster_.abandon_operations();
    for (Worker& worker : workers_) worker.awaits_turn = !worker.is_done;
    start_next_turn();
    return true;
}

// Returns a number that grows with each served client and each committed entry of the backlog.
std::uint64_t RecoveryClients::progress() const {
    std::uint64_t sum = std::min(committed_, relief_->drained).value;
    for (const Worker& worker : workers_) sum += worker.was_served ? 1 : 0;
    return sum;
}

bool RecoveryClients::are_done() const {
    return std::ranges::all_of(workers_, &Worker::is_done);
}

bool RecoveryClients::lack_only_reads() const {
    return std::ranges::all_of(
        workers_, [](const Worker& worker) { return worker.has_written || worker.awaits_turn; });
}

void RecoveryClients::write(Worker& worker) {
    if (std::exchange(worker.is_done, false)) worker.has_written = false;
    worker.awaits_turn = false;
    ++worker.attempt;
    const std::string value = fmt::format("closing{}.{}", worker.ordinal, worker.attempt);
    submit(worker, kv::Request::put("closing", value));
}

// Submits a write or a read. A successful write is followed by a read, and any failure by a new
// write.
void RecoveryClients::submit(Worker& worker, kv::Request request) {
    const bool is_read = request.kind == kv::OperationKind::get;
    const Key key = is_read ? key_.with("closing read") : key_.with("closing write");
    kv::Task task;
    task.op = kv::operation_id(key.with(worker.ordinal).with(worker.attempt));
    task.request = std::move(request);
    if (is_read) task.timeout = read_timeout_;
    task.patience = std::max(patience_of(worker), worker.restraint);
    task.has_long_pauses = true;
    if (relief_) fit_to_limit(relief_->usual, task);
    if (hurry_) fit_to_limit(*hurry_, task);
    task.done = [this, &worker, is_read](const kv::OperationResult& result) {
        if (!result.is_answered()) {
            // Each retry adds to the leader's backlog, so this client waits twice as long next
            // time.
            if (is_overloaded())
                worker.restraint = std::max(patience_of(worker), worker.restraint) * 2;
            return write(worker);
        }
        if (is_read) return finish(worker);
        worker.has_written = true;
        submit(worker, kv::Request::get("closing"));
    };
    cluster_.submit(worker.ordinal, std::move(task));
}

void RecoveryClients::finish(Worker& worker) {
    worker.is_done = true;
    worker.was_served = true;
    start_next_turn();
}

void RecoveryClients::start_next_turn() {
    const auto next = std::ranges::find_if(workers_, &Worker::awaits_turn);
    if (next != workers_.end()) write(*next);
}

// Returns how many entries the leader has yet to commit.
std::uint64_t RecoveryClients::backlog() const {
    const std::optional<NodeId> leader = cluster_.leader(cluster_.servers());
    if (!leader) return 0;
    const kv::ServerView& view = cluster_.view(*leader);
    return view.last.value - std::min(view.committed, view.last).value;
}

// Returns true if the retries of the clients pile up in the leader's log. Say six clients give up
// after 45 ms, and the leader commits one entry per round trip of 10 ms. Then each entry waits
// behind more than 45 ms of others, although the Raft works. So a client doubles its patience for
// as long as it finds such a backlog, which then drains. That also keeps the log of a stalled run
// short.
bool RecoveryClients::is_overloaded() const {
    return backlog() > workers_.size() * 2;
}

// Returns the factor by which the client lengthens its timeouts.
//
// Each retry is another entry. If they come faster than a slow Raft commits, every answer is too
// late. So a client waits twice as long after each failed operation, up to eight times as long.
//
// That may not suffice. Twelve clients retry after 8 ms, and a follower of KRaft idles for two
// election timeouts whenever a fetch is lost. So they go on doubling until they wait for that long
// (Cases.test_hasty_clients).
std::int64_t RecoveryClients::patience_of(const Worker& worker) const {
    if (patience_ == Patience::usual) return 1;
    const kv::ClusterSettings& settings = cluster_.settings();
    std::int64_t patience = 1;
    for (std::uint64_t failed = 1; failed < worker.attempt; ++failed) {
        const bool is_hasty = settings.client.attempt * patience < settings.raft.election_max * 2;
        if (patience >= 8 && !is_hasty) break;
        patience *= 2;
    }
    return patience;
}

}  // namespace whitewater::scenarios
