// Decides when the cluster is healthy, and which elections, messages, and writes were needless
// then.
#include "scenarios/advice/waste/cost_meter.hpp"

#include <algorithm>
#include <utility>

#include "scenarios/run/setup/cluster_settings.hpp"
#include "sim/trace/fault_events.hpp"

namespace whitewater::scenarios::meters {

using kv::TraceKind;
using raft::Role;
using sim::Kind;
using sim::Record;

namespace {

bool has_good_clocks(const Setup& setup) {
    const Range<Ratio> drift = setup.clock.drift;
    return drift.min >= Ratio::percent(-2) && drift.max <= Ratio::percent(2);
}

bool is_reliable(const NetworkSettings& network) {
    return network.loss == Ratio{} && network.duplicate == Ratio{} && network.reorder == Ratio{};
}

}  // namespace

Situation::Situation(const Setup& its_setup)
    : setup(its_setup),
      longest_round((longest_latency(setup) + setup.disk.sync.max) * 2),
      servers_(setup.machines() + 1) {
    for (Server& server : servers_) server.is_punctual = has_good_clocks(setup);
    note_disturbance(Time{});
}

void Situation::follow(const sim::Record& event) {
    new_fault_ = 0;
    if (event.node == nobody) return follow_faults(event);
    if (is_client(event.node)) return;
    Server& server = servers_[event.node.value];
    if (has_kind(event, TraceKind::committed)) {
        server.committed = event.a;
    } else if (has_kind(event, TraceKind::role_changed)) {
        server.role = static_cast<raft::Role>(event.label);
        server.role_began = event.time;
    } else if (has_kind(event, TraceKind::recovered) || has_kind(event, TraceKind::term_changed)) {
        server.term = event.term;
    } else if (event.kind == Kind::send && carries(event, raft::MessageKind::install_snapshot)) {
        note_disturbance(event.time);
    } else if (event.kind == Kind::pause ||
               (event.kind == Kind::clock_changed && event.cause != 0)) {
        server.is_punctual = false;
    } else if (event.kind == Kind::crash || event.kind == Kind::boot) {
        server.role = raft::Role::follower;
        down_.insert(event.node);
        if (event.kind == Kind::boot) down_.erase(event.node);
        note_disturbance(event.time);
    }
}

void Situation::follow_details(sim::Details of_last_event) {
    if (new_fault_ == 0) return;
    const std::uint64_t delay = of_last_event.number(sim::DetailKey::by_us);
    faults_[std::exchange(new_fault_, 0)] = Duration{static_cast<std::int64_t>(delay)};
}

void Situation::follow_faults(const sim::Record& event) {
    if (event.kind != Kind::fault_on && event.kind != Kind::fault_off) return;
    // A message or a sync that began just now stays late, even if its faults end.
    Time arrival = event.time;
    for (const auto& fault : faults_) arrival = arrival + fault.second;
    delays_end_ = std::max(delays_end_, arrival);
    const FaultRow& row = sim::row_of(event);
    if (event.kind == Kind::fault_on && row.course != FaultRow::Course::repairs) {
        faults_[event.a] = {};
        if (row.what != FaultRow::What(ClockStep{})) new_fault_ = event.a;
    }
    if (event.kind == Kind::fault_off) faults_.erase(event.a);
    note_disturbance(event.time);
}

void Situation::note_disturbance(Time now) {
    const bool has_good_settings = is_reliable(setup.network) && has_good_clocks(setup) &&
                                   setup.raft.heartbeat + longest_round < setup.raft.election.min;
    const bool can_recover = has_good_settings && faults_.empty() && down_.is_empty();
    healthy_from_ =
        can_recover ? std::max(now, delays_end_) + setup.raft.election.max * 3 : Time::never();
}

// Decides for each election whether it was needless, and for each leader whether it stayed too
// long.

void Elections::follow(const Record& event) {
    Server& server = servers_[event.node.value];
    if (event.kind == Kind::deliver) {
        on_delivered(event, server);
    } else if (event.kind == Kind::send && at_[event.node].role == Role::leader) {
        on_leader_sent(event, server);
    } else if (event.kind == Kind::send) {
        if (server.timer.leader == nobody ? is_node(event.peer) : event.peer == server.timer.leader)
            server.timer.awaits_send = false;
    } else if (has_kind(event, TraceKind::role_changed)) {
        on_role_changed(event, server);
    } else if (has_kind(event, TraceKind::term_changed)) {
        if (event.cause == server.disruption) ++at_.cost(Waste::disruptions).needless;
        if (server.timer.began < event.time) server.timer.leader = nobody;
    } else if (has_kind(event, TraceKind::ignored)) {
        server.timer = server.timer_before_message;
    } else if (event.kind == Kind::boot || (has_kind(event, TraceKind::voted) &&
                                            event.peer != nobody && event.peer != event.node)) {
        server.timer = {event.time, nobody};
    }
}

// A Raft that counts ticks may be early by one of them.
bool Elections::is_running(const Timer& timer, Time now) const {
    return !timer.awaits_send &&
           now - timer.began < at_.setup.raft.election.min - at_.setup.raft.heartbeat;
}

void Elections::on_role_changed(const Record& event, Server& server) {
    const Role before = at_[event.node].role;
    const auto role = static_cast<Role>(event.label);
    const bool has_timed_out =
        role == Role::pre_candidate || (role == Role::candidate && before != Role::pre_candidate);
    if (has_timed_out && at_[event.node].is_punctual && at_.setup.nodes > 1) {
        ++at_.cost(Waste::early_elections).all;
        if (is_running(server.timer, event.time)) ++at_.cost(Waste::early_elections).needless;
    }
    if (kv::is_campaigning(role) || before == Role::leader)
        server.timer = {event.time, nobody, before != Role::leader};
    if (before == Role::leader && at_.is_healthy(event.time))
        ++at_.cost(Waste::lost_leaders).needless;
    if (role != Role::leader) return;
    ++at_.cost(Waste::lost_leaders).all;
    if (at_.setup.raft.check_quorum) ++at_.cost(Waste::stale_leaders).all;
    server.is_stale = false;
}

void Elections::on_delivered(const Record& event, Server& server) {
    const Situation::Server& state = at_[event.node];
    server.timer_before_message = server.timer;
    if (carries(event, raft::MessageKind::append_entries) && event.term >= state.term)
        server.timer = {event.time, event.peer, true};
    if (carries(event, raft::MessageKind::timeout_now))  // a leader may also resign by itself
        server.timer = {event.time - at_.setup.raft.election.min, nobody};
    if (state.role == Role::leader && !is_client(event.peer)) server.heard[event.peer] = event.time;
    if (!carries(event, raft::MessageKind::request_vote) || event.term <= state.term) return;
    // §4.2.3: a server that hears from a leader ignores candidates.
    const NodeId leader = server.timer.leader;
    const bool has_leader =
        state.role == Role::leader ||
        (leader != nobody && leader != event.peer && is_running(server.timer, event.time));
    if (!has_leader || !at_.setup.raft.check_quorum || !state.is_punctual) return;
    ++at_.cost(Waste::disruptions).all;
    server.disruption = event.seq;
}

void Elections::on_leader_sent(const Record& event, Server& leader) {
    if (!at_.setup.raft.check_quorum || leader.is_stale || !at_[event.node].is_punctual) return;
    const Time long_ago = event.time - at_.setup.raft.election.max * 3;
    if (at_[event.node].role_began > long_ago) return;
    const auto in_contact = std::ranges::count_if(
        leader.heard, [&](const auto& peer) { return peer.second > long_ago; });
    leader.is_stale = in_contact < at_.setup.nodes / 2;
    if (leader.is_stale) ++at_.cost(Waste::stale_leaders).needless;
}

// Decides for each message and write whether it was needless, and for each answer whether it was
// late.

void Replication::follow(const Record& event) {
    if (event.time != now_) advance_to(event.time);
    if (event.kind == Kind::send) return is_client(event.peer) ? on_answer(event) : on_sent(event);
    if (event.kind == Kind::deliver && is_client(event.peer)) return on_request(event);
    if (!has_kind(event, TraceKind::proposed)) return follow_disk(event);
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
    if (has_kind(event, TraceKind::term_changed) || has_kind(event, TraceKind::voted) ||
        has_kind(event, TraceKind::appended) || has_kind(event, TraceKind::truncated) ||
        has_kind(event, TraceKind::snapshot_taken) || has_kind(event, TraceKind::snapshot_loaded))
        unsaved_.insert(event.node);
    const bool is_write = has_kind(event, TraceKind::persisting);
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
