// Submits the writes and reads of the liveness phase, and repeats those that fail.
#include "scenarios/runner/checks/recovery_clients.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace whitewater::scenarios {

RecoveryClients::RecoveryClients(kv::Cluster& cluster, std::uint64_t seed, Duration read_timeout,
                                 Patience patience)
    : cluster_(cluster), seed_(seed), read_timeout_(read_timeout), patience_(patience) {}

void RecoveryClients::start() {
    for (const NodeId id : cluster_.clients()) workers_.push_back({id.value - client(0).value});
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
    task.op = {Key(seed_).with("first read").with(attempt).bits() | 1};
    task.request = kv::Request::get("closing");
    task.timeout = read_timeout_;
    task.patience = patience_of({.attempt = attempt + 1});
    task.done = [this, &worker, attempt](const kv::OperationResult& result) {
        has_read_first_ = result.ending == kv::OperationResult::Ending::answered;
        if (!has_read_first_) return read_first(worker, attempt + 1);
        for (Worker& each : workers_) write(each);
    };
    cluster_.submit(worker.ordinal, std::move(task));
}

void RecoveryClients::write_again() {
    write(workers_.front());
}

bool RecoveryClients::are_done() const {
    return std::all_of(workers_.begin(), workers_.end(),
                       [](const Worker& worker) { return worker.is_done; });
}

bool RecoveryClients::lack_only_reads() const {
    return std::all_of(workers_.begin(), workers_.end(), [](const Worker& worker) {
        return worker.has_written || worker.attempt == 0;
    });
}

void RecoveryClients::write(Worker& worker) {
    if (std::exchange(worker.is_done, false)) worker.has_written = false;
    ++worker.attempt;
    const std::string value = fmt::format("closing{}.{}", worker.ordinal, worker.attempt);
    submit(worker, kv::Request::put("closing", value));
}

// Submits a write or a read. A successful write is followed by a read, and any failure by a new
// write.
void RecoveryClients::submit(Worker& worker, kv::Request request) {
    const bool is_read = request.kind == kv::OperationKind::get;
    const Key key = is_read ? Key(seed_).with("closing read") : Key(seed_).with("closing write");
    kv::Task task;
    task.op = {key.with(worker.ordinal).with(worker.attempt).bits() | 1};
    task.request = std::move(request);
    if (is_read) task.timeout = read_timeout_;
    task.patience = std::max(patience_of(worker), worker.restraint);
    task.done = [this, &worker, is_read](const kv::OperationResult& result) {
        if (result.ending != kv::OperationResult::Ending::answered) {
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
    const auto next = std::find_if(workers_.begin(), workers_.end(),
                                   [](const Worker& other) { return other.attempt == 0; });
    if (next != workers_.end()) write(*next);
}

// Returns true if the retries of the clients pile up in the leader's log. Say six clients give up
// after 45 ms, and the leader commits one entry per round trip of 10 ms. Then each entry waits
// behind more than 45 ms of others, although the Raft works. So a client doubles its patience for
// as long as it finds such a backlog, which then drains. That also keeps the log of a stalled run
// short.
bool RecoveryClients::is_overloaded() const {
    const std::optional<NodeId> leader = cluster_.leader(cluster_.servers());
    if (!leader) return false;
    const kv::ServerView& view = cluster_.view(*leader);
    return view.last.value > view.committed.value + workers_.size() * 2;
}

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
