// Follows the machines, roles, and logs of the servers, and the time that each has had for a duty.
#include "scenarios/advice/duties/model.hpp"

#include <utility>

#include "kv/store/command.hpp"
#include "kv/store/trace_schema.hpp"
#include "scenarios/explain/events/file_words.hpp"
#include "scenarios/run/setup/cluster_settings.hpp"
#include "sim/trace/fault_events.hpp"

namespace whitewater::scenarios::duties {

using kv::TraceKind;
using sim::Kind;

// Classifies an event for the watchers. A message is classified by its two ends, and any other
// event by its kind. Returns Trigger::nothing for an event that the model doesn't need.
Trigger trigger_of(const sim::Record& record) {
    static constexpr auto by_kind = [] {
        // One slot for each value of the kind's byte. Unlisted kinds stay Trigger::nothing.
        std::array<Trigger, 256> triggers{};
        const auto set = [&triggers](Trigger what, auto... kinds) {
            ((triggers[static_cast<std::size_t>(kinds)] = what), ...);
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
        return triggers;
    }();
    if (record.kind != Kind::send && record.kind != Kind::deliver)
        return by_kind[std::to_underlying(record.kind)];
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

// Updates the model for an event that isn't at a server. It notes the clients' current operations,
// requests for snapshots, and the faults that can excuse a server later.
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
    // In both events of a fault, `record.a` is the fault's ordinal.
    if (record.kind == Kind::fault_off) {
        damage_faults_.erase(record.a);
        slow_applying_.erase(record.a);
    }
    if (record.kind != Kind::fault_on) return;
    is_faultless_ = false;
    const FaultRow& row = sim::row_of(record);
    if (row.verb == "damage") damage_faults_.insert(record.a);
    if (const auto delay_us = details.find(sim::DetailKey::by_us);
        delay_us && row.verb == "apply") {
        slow_applying_[record.a] = {details.nodes(sim::DetailKey::nodes) & machines,
                                    Duration{static_cast<std::int64_t>(*delay_us)}};
        disturb_slow_servers();
    }
    // A lost or restored disk excuses a server that has forgotten the chunks of a snapshot.
    if (row.course == FaultRow::Course::loses_disk || row.verb == "restore")
        for (TrackedServer& server : servers_) server.download = {};
}

// Marks servers with a slow state machine as disturbed, so nothing is expected of them. With `apply
// n1 slow by 1s`, n1 can have a quorum for a read and still not answer it, and a guest may not even
// send heartbeats. An entry that begins to wait now is delayed even after the fault ends.
void Model::disturb_slow_servers() {
    if (slow_applying_.empty()) return;
    for (TrackedServer& server : servers_) {
        Time applied = now_;  // when an entry that begins to wait now is applied
        for (const auto& [ordinal, fault] : slow_applying_)
            if (fault.servers.contains(server.id)) applied = applied + fault.by;
        if (applied > now_) server.disturbed_until = std::max(server.disturbed_until, applied);
    }
}

void Model::follow(const TrackedEvent& event) {
    TrackedServer& server = event.server;
    if (event.is(Trigger::nothing)) return;
    if (server.has_failed_save) server.disturbed_until = std::max(server.disturbed_until, now_);
    if (event.is(Trigger::sends)) return follow_sent(event);
    if (event.is(Trigger::gets)) return follow_delivered(event);
    if (event.is(Trigger::answers_client)) server.sent = answers_[event.record.peer.value] = seq_;
    if (event.record.kind < Kind::first_program_kind) return follow_machine(event.record, server);
    follow_state(event, server);
    follow_log(event.record, server);
}

// Updates a server for an event of its machine: a write, a sync, a start, a pause, a crash, or a
// change of its clock. A sync may block the server. Any event other than a write or a sync counts
// as a disturbance, which cancels what is expected of the server.
void Model::follow_machine(const sim::Record& record, TrackedServer& server) {
    if (record.kind == Kind::send || record.kind == Kind::deliver) return;
    if (record.kind == Kind::disk_write) {
        server.is_dirty.at(record.label) = true;
        server.last_write_step = record.cause;
    } else if (record.kind == Kind::sync_begun) {
        server.is_dirty.at(record.label) = false;
        server.has_failed_save = server.last_file_error + 1 == record.seq;
        if (server.syncs++ == 0) server.sync_began = now_;
    } else if (record.kind == Kind::file_call) {
        // A store may need several syncs in a row for one change.
        if (explain::is_file_sync(record) && server.syncs++ == 0 && server.synced < now_)
            server.sync_began = now_;
    } else if (record.kind == Kind::sync_done || record.kind == Kind::file_synced) {
        --server.syncs;
        server.synced = now_;
        if (now_ - server.sync_began > raft.heartbeat / 2) server.slow_sync_ended = now_;
    } else {
        // A failed sync ends with one of these events, in place of `file_synced` or `sync_done`.
        if (record.kind == Kind::file_error && explain::is_file_sync(record)) --server.syncs;
        if (record.kind == Kind::file_error) server.last_file_error = record.seq;
        if (record.kind == Kind::sync_failed) {
            server.has_failed_save = true;
            --server.syncs;
            server.is_dirty.at(record.label) = true;
        }
        server.disturbed_until = std::max(server.disturbed_until, now_);
    }
    if (record.kind == Kind::pause || record.kind == Kind::resume)
        server.is_paused = record.kind == Kind::pause;
    const bool is_restart = record.kind == Kind::boot && record.a > 1;  // `a` counts the starts
    if (is_restart) server.restarted = now_;
    if (record.kind == Kind::crash) {
        // The chunks of a snapshot must survive only if they were written, and all is synced.
        const bool has_unsynced_writes =
            server.syncs > 0 || server.is_dirty != decltype(server.is_dirty){};
        if (has_unsynced_writes || !server.download.is_written) server.download = {};
        server.download.has_restarted = true;
        server.is_paused = false;
        static_cast<VolatileState&>(server) = {};
    }
    if (record.kind != Kind::clock_changed) return;
    const Duration offset{static_cast<std::int64_t>(record.a)};
    // A clock that had no drift, and doesn't jump ahead, can't have made a timer expire early.
    const bool is_set_back = server.clock.drift_ppm == 0 && offset <= server.clock.offset;
    server.clock = {.changed = now_,
                    .offset = offset,
                    .drift_ppm = static_cast<std::int64_t>(record.b),
                    .last_ran_fast = is_set_back ? server.clock.last_ran_fast : now_};
}

void Model::add_peers(TrackedServer& server, NodeSet added) const {
    for (const NodeId id : added) {
        Peer& peer = server.peer(id) = {};
        peer.added = now_;
        peer.was_member_before = server.leading.ever_members.contains(id);
        server.leading.ever_members.insert(id);
    }
}

// Copies what a server reports about its term, role, vote, and members into the model. A new leader
// starts with no knowledge of its peers. Each change of the term, role, or members is noted in
// `last_state_change`, because it meets the expectations of expect_in_role().
void Model::follow_state(const TrackedEvent& event, TrackedServer& server) {
    const sim::Record& record = event.record;
    const auto kind = static_cast<TraceKind>(record.kind);
    if (kind == TraceKind::recovered) {
        server.is_up = true;
        server.term = server.term_at_start = record.term;
        server.vote = record.peer;
        server.members = first_members_;
    } else if (kind == TraceKind::term_changed) {
        server.term_before = std::exchange(server.term, record.term);
        server.vote = server.leader = server.heard_from = nobody;
        server.quiet_since = now_;
        server.last_state_change = seq_;
    } else if (kind == TraceKind::role_changed) {
        server.leader = record.peer;
        server.quiet_since = now_;
        if (server.leads()) server.may_have_heard_leader = now_;
        // The event also reports a new leader, so the role itself may be the same.
        if (std::exchange(server.role, Role{record.label}) == Role{record.label}) return;
        server.role_began = now_;
        server.was_candidate |= kv::is_campaigning(server.role);
        server.last_state_change = seq_;
        if (!server.leads()) return;
        server.leading = {};
        server.leading.term = server.term;
        server.leading.peers.resize(servers_.size());
        // A leader that resumes its term may ignore answers to what it sent before the restart.
        if (server.restarted != long_ago && server.term == server.term_at_start)
            server.leading.ever_members = machines;
        add_peers(server, server.others());
    } else if (kind == TraceKind::configured) {
        if (server.leads()) add_peers(server, event.members.members() - server.members.members());
        server.members = event.members;
        server.members_index = record.a;
        server.members_began = server.quiet_since = now_;
        server.last_state_change = seq_;
    }
    if (kind == TraceKind::voted) server.vote = record.peer;
    if (kind == TraceKind::match_advanced && server.leads() && machines.contains(record.peer))
        server.peer(record.peer).reported_match = record.a;
    if (kind == TraceKind::leased) server.leading.lease_end = {static_cast<std::int64_t>(record.b)};
    if (kind == TraceKind::replaced) server.is_replacement = true;
    if (kind == TraceKind::unreported) unreported_.set(record.label);
    // A stalled thread may block the whole server, for `record.a` microseconds.
    if (kind == TraceKind::stalled)
        server.disturbed_until =
            std::max(server.disturbed_until, now_ + Duration{static_cast<std::int64_t>(record.a)});
}

// Updates the model's copy of a server's log and commit index. The copy has only the term of each
// entry, and when it was appended. Entries that came in a snapshot get the term 0, for unknown.
void Model::follow_log(const sim::Record& record, TrackedServer& server) {
    const auto kind = static_cast<TraceKind>(record.kind);
    const std::uint64_t index = record.a;
    if (kind == TraceKind::committed) {
        // An append that leaves at this instant may have been built before the commit. So keep the
        // earlier commit index for the check `stale_commits`.
        if (std::exchange(server.committed_at, now_) < now_)
            server.committed_before = server.committed;
        server.committed = index;
    }
    if (index == 0 || index > seq_) return;  // each entry of a sound log has had an event
    if (kind == TraceKind::snapshot_loaded) {
        server.log.clear();
        server.committed = server.snapshot = server.saved_snapshot = server.installed_snapshot =
            index;
        server.last_change = 0;
    } else if (kind != TraceKind::appended && kind != TraceKind::truncated) {
        return;
    }
    // All three events replace the log from `index` on. A snapshot leaves its last entry there.
    server.log.resize(index - 1);
    if (server.last_change >= index) server.last_change = 0;
    if (kind != TraceKind::truncated) server.log.push_back({record.term, now_});
    if (kind == TraceKind::appended && index > 1 &&
        raft::EntryKind{record.label} == raft::EntryKind::configuration)
        server.last_change = index;
}

// Decides how much time a server has had, and judges what was expected of it.

namespace {

// The share of the true time that an accurate clock has certainly counted. It may drift by 2%.
constexpr std::int64_t certain_percent = 97;

}  // namespace

Time TrackedClock::true_time(LocalTime reading) const {
    const std::int64_t rate = Ratio::one + drift_ppm;
    if (rate <= 0) return changed;
    const std::int64_t rounding_us = drift_ppm == 0 ? 0 : 2;
    const std::int64_t local_us = reading.us - (changed + offset).us - rounding_us;
    // Divide in two parts, so that the product can't overflow.
    return changed + Duration{local_us / rate * Ratio::one + local_us % rate * Ratio::one / rate};
}

// Subtracts a heartbeat, because a Raft that counts ticks may time out one tick early.
bool Model::is_within_timeout(const TrackedServer& server, Time since) const {
    return server.clock.is_accurate() && server.clock.last_ran_fast < since &&
           now_ - since < raft.election.min * certain_percent / 100 - raft.heartbeat;
}

Duration Model::time_since(const TrackedServer& server, Time since) const {
    if (!server.is_up || server.is_paused || !server.clock.is_accurate()) return {};
    return (now_ - std::max(since, server.disturbed_until)) * certain_percent / 100;
}

Duration Model::free_time_since(const TrackedServer& server, Time since) const {
    return server.syncs > 0 ? Duration{} : time_since(server, std::max(since, server.synced));
}

bool Model::is_link_steady(const TrackedServer& server, NodeId other) const {
    const TrackedServer& peer = servers_[other.value];
    const Time last_trouble = std::max({server.links[other.value].last_loss_or_delay,
                                        peer.links[server.id.value].last_loss_or_delay,
                                        server.restarted, peer.restarted});
    // n1's call with entry 5 is lost, and its later calls on that connection wait behind it. Only
    // the transport knows for how long, but the next leader has new connections.
    if (uses_rpcs() && last_trouble >= (server.leads() ? server : peer).role_began) return false;
    return now_ - last_trouble > raft.election.max * 2;
}

// Allows two election timeouts, because a leader should abort a transfer after about one (§3.10).
bool Model::may_be_transferring(const TrackedServer& server) const {
    const Time asked = server.leading.asked_to_transfer;
    return asked != long_ago && time_since(server, std::max(asked, server.slow_sync_ended)) <
                                    raft.election.max * 2 + heartbeat_limit;
}

void Model::count_case(Duty duty, const TrackedServer& server, DutyCase outcome) {
    count_at(duty, server.id, now_, outcome);
}

void Model::count_at(Duty duty, NodeId server, Time time, DutyCase outcome) {
    Count& count = counts_[duty.row];
    ++count.cost.all;
    if (!outcome.is_neglected) return;
    if (++count.cost.needless > 1) return;
    count.server = server;
    count.first_bad_time = time;
}

void Model::expect(Duty duty, const TrackedServer& server, Duration within,
                   std::function<bool()> is_done) {
    new_expectations_.push_back({duty, &server, now_, within, std::move(is_done)});
}

void Model::advance_to(Time time) {
    now_ = time;
    disturb_slow_servers();
    for (Expectation& expectation : new_expectations_) judge(expectation);
    new_expectations_.clear();
    while (!open_expectations_.empty() && open_expectations_.begin()->first < now_)
        judge(open_expectations_.extract(open_expectations_.begin()).mapped());
}

// Counts the expectation if it is met or overdue, and otherwise keeps it until it is due. Its time
// runs only from the end of the server's last sync. It is dropped without a count if a fault has
// disturbed the server, or if syncs have postponed it for a whole election timeout.
void Model::judge(Expectation& expectation) {
    const TrackedServer& server = *expectation.server;
    const Time began = expectation.began;
    const bool is_excused = server.disturbed_until >= began || !server.is_up || server.is_paused ||
                            !server.clock.is_accurate();
    if (is_excused) return;
    const Time unblocked_since = server.syncs > 0 ? now_ : std::max(began, server.synced);
    const Time due = unblocked_since + expectation.within;
    const bool is_done = expectation.is_done();
    if (is_done || due < now_)
        count_at(expectation.duty, server.id, began, {.is_neglected = !is_done});
    else if (now_ - began < raft.election.max + expectation.within)
        open_expectations_.emplace(due, std::move(expectation));
}

}  // namespace whitewater::scenarios::duties
