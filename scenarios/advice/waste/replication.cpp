// Decides for each message and write whether it was needless, and for each answer whether it was
// late.
#include <algorithm>

#include "scenarios/advice/waste/meters.hpp"

namespace whitewater::scenarios::meters {

using kv::TraceKind;
using sim::Kind;
using sim::Record;

void Replication::follow(const Record& event) {
    if (event.time != now_) advance_to(event.time);
    if (event.kind == Kind::send) return is_client(event.peer) ? on_answer(event) : on_sent(event);
    if (event.kind == Kind::deliver && is_client(event.peer)) return on_request(event);
    if (!is(event, TraceKind::proposed)) return follow_disk(event);
    for (Request& request : requests_)
        if (request.op == event.op)
            request = {event.op, now_ + at_.longest_round, Waste::slow_writes};
}

// A request is slow as soon as it is overdue, even if it never gets an answer.
void Replication::advance_to(Time now) {
    if (at_.is_healthy(now_))
        healthy_time_ = healthy_time_ + (now - now_);
    else
        requests_.clear();
    now_ = now;
    std::erase_if(requests_, [this](const Request& request) {
        if (request.due >= now_) return false;
        ++at_.cost(request.if_slow).all;
        ++at_.cost(request.if_slow).needless;
        return true;
    });
}

void Replication::follow_disk(const Record& event) {
    if (is(event, TraceKind::term_changed) || is(event, TraceKind::voted) ||
        is(event, TraceKind::appended) || is(event, TraceKind::truncated) ||
        is(event, TraceKind::snapshot_taken) || is(event, TraceKind::snapshot_loaded))
        unsaved_.insert(event.node);
    const bool is_write = is(event, TraceKind::persisting);
    if (!is_write && event.kind != Kind::sync_begun) return;
    Cost& writes = at_.cost(Waste::disk_writes);
    ++writes.all;
    const bool saves_more = event.label != 0;  // keys, or a shorter log: no other event shows those
    if (is_write ? !unsaved_.contains(event.node) && !saves_more : event.a == 0) ++writes.needless;
    if (is_write) unsaved_.erase(event.node);
}

void Replication::on_request(const Record& event) {
    const Situation::Server& server = at_[event.node];
    if (!at_.is_healthy(now_)) return;
    const bool leads = server.role == raft::Role::leader;
    if (leads || at_.setup.raft.follower_reads) ++healthy_requests_;
    if (!leads) return;
    // A small window makes requests wait on purpose, and a new leader first repairs the logs.
    const bool is_ready = at_.setup.raft.inflight >= 4 * std::uint64_t{at_.setup.clients} &&
                          at_.setup.raft.inflight_bytes >= RaftSettings().inflight_bytes &&
                          now_ - server.role_began >= at_.setup.raft.election.max;
    // Until it is proposed, it counts as a read. That may have to wait for the round before its
    // own.
    if (is_ready) requests_.push_back({event.op, now_ + at_.longest_round * 2});
}

void Replication::on_answer(const Record& event) {
    std::erase_if(requests_, [&](const Request& request) {
        if (request.op == event.op) ++at_.cost(request.if_slow).all;
        return request.op == event.op;
    });
}

void Replication::on_sent(const Record& event) {
    // Another Raft may give no index for a heartbeat, or no term at all.
    if (carries(event, raft::MessageKind::append_entries) && event.a != 0 && event.term != 0) {
        raft::EntryId& last = last_sent_[event.peer.value];
        if (event.term == last.term.value && event.a < last.index.value) {
            ++at_.cost(Waste::repeated_entries).all;
            if (event.a < at_[event.peer].committed / 2)
                ++at_.cost(Waste::repeated_entries).needless;
        }
        last = {{event.term}, {event.a}};
    }
    if (!at_.is_healthy(now_)) return;
    // A request may take a second round, which tells the followers that it is committed.
    const auto heartbeats =
        static_cast<std::uint64_t>(healthy_time_.us / at_.setup.raft.heartbeat.us);
    const std::uint64_t needed =
        (heartbeats + 2 + 2 * healthy_requests_) * 2 * (at_.setup.nodes - 1);
    Cost& traffic = at_.cost(Waste::traffic);
    ++traffic.all;
    traffic.needless = traffic.all - std::min(traffic.all, needed);
}

}  // namespace whitewater::scenarios::meters
