// Follows the roles of the servers, and decides when the cluster is healthy.
#include <utility>

#include "scenarios/advice/waste/meters.hpp"
#include "scenarios/run/setup/cluster_settings.hpp"
#include "sim/trace/fault_events.hpp"

namespace whitewater::scenarios::meters {

using kv::TraceKind;
using sim::Kind;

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

void Situation::follow(const sim::Record& event, std::string_view) {
    new_fault_ = 0;
    if (event.node == nobody) return follow_faults(event);
    if (is_client(event.node)) return;
    Server& server = servers_[event.node.value];
    if (is(event, TraceKind::committed)) {
        server.committed = event.a;
    } else if (is(event, TraceKind::role_changed)) {
        server.role = static_cast<raft::Role>(event.label);
        server.role_began = event.time;
    } else if (is(event, TraceKind::recovered) || is(event, TraceKind::term_changed)) {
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
    const std::uint64_t delay = of_last_event.find(sim::DetailKey::by_us).value_or(0);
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

}  // namespace whitewater::scenarios::meters
