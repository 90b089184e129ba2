// Follows the machines, roles, and logs of the servers.
#include "scenarios/search/budgets/duties/model.hpp"

#include <utility>

#include "kv/command.hpp"
#include "kv/explanation/files/file_words.hpp"
#include "kv/trace_schema.hpp"
#include "scenarios/runner/cluster_settings.hpp"
#include "sim/fault.hpp"

namespace whitewater::scenarios::duties {

using kv::TraceKind;
using sim::Kind;

Trigger trigger_of(const sim::Record& record) {
    static constexpr auto by_kind = [] {
        std::array<Trigger, 256> all{};
        const auto set = [&all](Trigger what, auto... kinds) {
            ((all[static_cast<std::size_t>(kinds)] = what), ...);
        };
        using enum TraceKind;
        set(Trigger::other, Kind::boot, Kind::crash, Kind::pause, Kind::resume, Kind::clock_changed,
            Kind::sync_begun, Kind::sync_done, Kind::fault_on, Kind::fault_off, recovered,
            truncated, snapshot_loaded, match_advanced, leased, replaced, stalled, unreported,
            invoke, requested);
        set(Trigger::other, Kind::file_call, Kind::file_synced, Kind::file_error);
        set(Trigger::changes_role, role_changed);
        set(Trigger::changes_term, term_changed);
        set(Trigger::changes_members, configured);
        set(Trigger::votes, voted);
        set(Trigger::appends, appended);
        set(Trigger::commits, committed);
        set(Trigger::takes_snapshot, snapshot_taken);
        set(Trigger::saves, persisting);
        set(Trigger::writes, Kind::disk_write);
        return all;
    }();
    if (record.kind != Kind::send && record.kind != Kind::deliver)
        return by_kind[static_cast<std::size_t>(record.kind)];
    if (is_client(record.node) || record.peer == nobody) return Trigger::nothing;
    if (record.kind == Kind::send)
        return is_node(record.peer) ? Trigger::sends : Trigger::answers_client;
    return is_node(record.peer) ? Trigger::gets : Trigger::gets_request;
}

Model::Model(const Setup& setup, std::set<Feature> lacking, raft::Traits its_traits)
    : raft(setup.raft),
      traits(its_traits),
      machines(NodeSet::first(setup.machines())),
      immediate_limit(std::max(raft.heartbeat / 4, milliseconds(3))),
      heartbeat_limit(raft.heartbeat * 2 + immediate_limit),
      longest_round((longest_latency(setup) + setup.disk.sync.max) * 2),
      is_faultless_(setup.network.loss == Ratio{} && setup.network.reorder == Ratio{} &&
                    raft.stalls == Ratio{}),
      first_members_(NodeSet::first(setup.nodes), NodeSet::first(setup.nodes + setup.learners)),
      lacking_(std::move(lacking)),
      servers_(setup.machines() + 1) {
    for (const NodeId id : machines) {
        (*this)[id].id = id;
        (*this)[id].links.resize(servers_.size());
    }
}

void Model::follow_others(const sim::Record& record, sim::Details details) {
    const auto kind = static_cast<TraceKind>(record.kind);
    if (kind == TraceKind::invoke) {
        const bool is_read = static_cast<kv::OperationKind>(record.label) == kv::OperationKind::get;
        invoked_[record.node.value] = record.op;
        reads_[record.node.value] =
            is_read && raft.reads != ReadMethod::log ? record.op : OperationId{};
    }
    if (kind == TraceKind::requested && kv::RequestKind{record.label} == kv::RequestKind::snapshot)
        snapshot_wanted_ = true;
    if (record.kind == Kind::fault_off) {
        damage_faults_.erase(record.a);
        slow_applying_.erase(record.a);
    }
    if (record.kind != Kind::fault_on) return;
    is_faultless_ = false;
    const FaultRow& row = sim::row_of(record);
    if (row.verb == "damage") damage_faults_.insert(record.a);
    if (const auto by = details.find(sim::DetailKey::by_us); by && row.verb == "apply") {
        slow_applying_[record.a] = {details.nodes(sim::DetailKey::nodes) & machines,
                                    Duration{static_cast<std::int64_t>(*by)}};
        disturb_slow_servers();
    }
    if (row.course == FaultRow::Course::loses_disk || row.verb == "restore")
        for (TrackedServer& s : servers_) s.download = {};
}

// Marks servers with a slow state machine as disturbed, so nothing is expected of them. With `apply
// n1 slow by 1s`, n1 can have a quorum for a read and still not answer it, and a guest may not even
// send heartbeats. An entry that begins to wait now is delayed even after the fault ends.
void Model::disturb_slow_servers() {
    if (slow_applying_.empty()) return;
    for (TrackedServer& s : servers_) {
        Time applied = now_;
        for (const auto& [ordinal, fault] : slow_applying_)
            if (fault.servers.contains(s.id)) applied = applied + fault.by;
        if (applied > now_) s.disturbed_until = std::max(s.disturbed_until, applied);
    }
}

void Model::follow(const TrackedEvent& event) {
    TrackedServer& s = event.server;
    if (event.is(Trigger::nothing)) return;
    if (event.is(Trigger::sends)) return follow_sent(event);
    if (event.is(Trigger::gets)) return follow_delivered(event);
    if (event.is(Trigger::answers_client)) s.sent = answers_[event.record.peer.value] = seq_;
    if (event.record.kind < Kind::first_program_kind) return follow_machine(event.record, s);
    follow_state(event, s);
    follow_log(event.record, s);
}

void Model::follow_machine(const sim::Record& record, TrackedServer& s) {
    if (record.kind == Kind::send || record.kind == Kind::deliver) return;
    if (record.kind == Kind::disk_write) {
        s.is_dirty.at(record.label) = true;
        s.last_write_step = record.cause;
    } else if (record.kind == Kind::sync_begun) {
        s.is_dirty.at(record.label) = false;
        if (s.syncs++ == 0) s.sync_began = now_;
    } else if (record.kind == Kind::file_call) {
        // A store may need several syncs in a row for one change.
        if (kv::is_file_sync(record) && s.syncs++ == 0 && s.synced < now_) s.sync_began = now_;
    } else if (record.kind == Kind::sync_done || record.kind == Kind::file_synced) {
        --s.syncs;
        s.synced = now_;
        if (now_ - s.sync_began > raft.heartbeat / 2) s.slow_sync_ended = now_;
    } else {
        if (record.kind == Kind::file_error && kv::is_file_sync(record)) --s.syncs;
        s.disturbed_until = std::max(s.disturbed_until, now_);
    }
    if (record.kind == Kind::pause || record.kind == Kind::resume)
        s.is_paused = record.kind == Kind::pause;
    if (record.kind == Kind::boot && record.a > 1) s.restarted = now_;
    if (record.kind == Kind::crash) {
        if (s.syncs > 0 || !s.download.is_written || s.is_dirty != decltype(s.is_dirty){})
            s.download = {};
        s.download.has_restarted = true;
        s.is_paused = false;
        static_cast<VolatileState&>(s) = {};
    }
    if (record.kind != Kind::clock_changed) return;
    const Duration offset{static_cast<std::int64_t>(record.a)};
    const bool is_set_back = s.clock.drift_ppm == 0 && offset <= s.clock.offset;
    s.clock = {now_, offset, static_cast<std::int64_t>(record.b),
               is_set_back ? s.clock.last_ran_fast : now_};
}

void Model::add_peers(TrackedServer& s, NodeSet added) const {
    for (const NodeId id : added) {
        Peer& peer = s.peer(id) = {};
        peer.added = now_;
        peer.was_member_before = s.leading.ever_members.contains(id);
        s.leading.ever_members.insert(id);
    }
}

void Model::follow_state(const TrackedEvent& event, TrackedServer& s) {
    const sim::Record& record = event.record;
    const auto kind = static_cast<TraceKind>(record.kind);
    if (kind == TraceKind::recovered) {
        s.is_up = true;
        s.term = s.term_at_start = record.term;
        s.vote = record.peer;
        s.members = first_members_;
    } else if (kind == TraceKind::term_changed) {
        s.term_before = std::exchange(s.term, record.term);
        s.vote = s.leader = s.heard_from = nobody;
        s.quiet_since = now_;
        s.last_state_change = seq_;
    } else if (kind == TraceKind::role_changed) {
        s.leader = record.peer;
        s.quiet_since = now_;
        if (s.leads()) s.may_have_heard_leader = now_;
        if (std::exchange(s.role, Role{record.label}) == Role{record.label}) return;
        s.role_began = now_;
        if (s.role == Role::pre_candidate || s.role == Role::candidate) s.was_candidate = true;
        s.last_state_change = seq_;
        if (!s.leads()) return;
        s.leading = {};
        s.leading.term = s.term;
        s.leading.peers.resize(servers_.size());
        // A leader that resumes its term may ignore answers to what it sent before the restart.
        if (s.restarted != long_ago && s.term == s.term_at_start) s.leading.ever_members = machines;
        add_peers(s, s.others());
    } else if (kind == TraceKind::configured) {
        if (s.leads()) add_peers(s, event.members.members() - s.members.members());
        s.members = event.members;
        s.members_index = record.a;
        s.members_began = s.quiet_since = now_;
        s.last_state_change = seq_;
    }
    if (kind == TraceKind::voted) s.vote = record.peer;
    if (kind == TraceKind::match_advanced && s.leads() && machines.contains(record.peer))
        s.peer(record.peer).reported_match = record.a;
    if (kind == TraceKind::leased) s.leading.lease_end = {static_cast<std::int64_t>(record.b)};
    if (kind == TraceKind::replaced) s.is_replacement = true;
    if (kind == TraceKind::unreported) unreported_.set(record.label);
    if (kind == TraceKind::stalled)
        s.disturbed_until =
            std::max(s.disturbed_until, now_ + Duration{static_cast<std::int64_t>(record.a)});
}

void Model::follow_log(const sim::Record& record, TrackedServer& s) {
    const auto kind = static_cast<TraceKind>(record.kind);
    const std::uint64_t index = record.a;
    if (kind == TraceKind::committed) {
        if (std::exchange(s.committed_at, now_) < now_) s.committed_before = s.committed;
        s.committed = index;
    }
    if (index == 0 || index > seq_) return;  // each entry of a sound log has had an event
    if (kind == TraceKind::snapshot_loaded) {
        s.log.clear();
        s.committed = s.snapshot = s.saved_snapshot = s.installed_snapshot = index;
        s.last_change = 0;
    } else if (kind != TraceKind::appended && kind != TraceKind::truncated) {
        return;
    }
    s.log.resize(index - 1);
    if (s.last_change >= index) s.last_change = 0;
    if (kind != TraceKind::truncated) s.log.push_back({record.term, now_});
    if (kind == TraceKind::appended && index > 1 &&
        raft::EntryKind{record.label} == raft::EntryKind::configuration)
        s.last_change = index;
}

}  // namespace whitewater::scenarios::duties
