// Sends a write and a read to one server, and follows their results.
#include "scenarios/run/liveness/service_check.hpp"

#include <algorithm>
#include <string>
#include <utility>

namespace whitewater::scenarios {

namespace {

// Returns a time for one attempt that any healthy server can meet. The scenario's own may be 4 ms,
// where a commit takes 15. Each retry then replaces or refuses the attempt before it, and no Raft
// could answer (Cases.test_hasty_clients_at_one_server).
Duration patient_attempt(const kv::ClusterSettings& settings) {
    return std::max(settings.client.attempt, settings.raft.election_max);
}

}  // namespace

void ServiceProbe::ask(NodeId server) {
    if (cluster_.world().now() < next_try_) return;
    next_try_ = Time::never();
    submit(server, kv::Request::put("closing", "probe" + std::to_string(operations_)));
}

bool ServiceProbe::take_success() {
    if (has_read_) has_written_ = false;
    return std::exchange(has_read_, false);
}

// Sends the request to `server` through the first client. An answered write is followed by a read,
// and only an answered read counts as a success. The next try waits for one heartbeat interval.
void ServiceProbe::submit(NodeId server, kv::Request request) {
    kv::Task task;
    task.op = kv::operation_id(key_.with(++operations_));
    task.via = server;
    task.timeout = timeout_;
    if (has_failed_) task.attempt = patient_attempt(cluster_.settings());
    task.done = [this, server, kind = request.kind](const kv::OperationResult& result) {
        if (result.is_answered() && kind != kv::OperationKind::get) {
            has_written_ = true;
            return submit(server, kv::Request::get("closing"));
        }
        has_read_ = result.is_answered();
        has_failed_ |= !result.is_answered();
        next_try_ = cluster_.world().now() + cluster_.settings().raft.heartbeat;
    };
    task.request = std::move(request);
    cluster_.submit(client_ordinal(cluster_.clients().lowest()), std::move(task));
}

}  // namespace whitewater::scenarios
