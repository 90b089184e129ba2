// Turns the reports of servers and clients into events, the cluster's state, and violations.
#include "kv/cluster/monitor.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "kv/cluster/cluster.hpp"

namespace whitewater::kv {

namespace {

raft::Configuration first_configuration(const ClusterSettings& settings) {
    return raft::Configuration(NodeSet::first(settings.nodes),
                               NodeSet::first(settings.nodes + settings.learners));
}

}  // namespace

Monitor::Monitor(const ClusterSettings& settings, sim::World& world, Hooks hooks)
    : world_(world),
      timeline_(world.timeline()),
      emitter_(timeline_),
      seen_{.membership = Membership(first_configuration(settings))},
      safety_(first_configuration(settings).voters(), first_configuration(settings).learners()),
      hooks_(std::move(hooks)),
      observer_(settings.observer),
      has_own_state_(settings.traits.has_own_state) {
    const raft::Configuration first = first_configuration(settings);
    const std::uint32_t server_count = settings.nodes + settings.learners + settings.spares;
    safety_.findings().ignore(settings.known);
    safety_.findings().fail_on(settings.fail_on);
    if (has_own_state_) operations_.know_only_answers();
    if (settings.nodes != server_count) members_changed();
    safety_.declare(settings.quorums);
    safety_.declare_traits(settings.traits);
    emitter_.emit_traits(first, settings.traits);
    seen_.membership.declare(settings.quorums);
    seen_.membership.declare_traits(settings.traits);
    for (const raft::QuorumSize size : settings.quorums)
        if (size.voters <= server_count) emitter_.emit_quorum(first, size);
}

// -- Reports of servers ---------------------------------------------------------------------------

bool Monitor::ends_brief_leadership(const raft::Observation& said) const {
    return said.kind == raft::ObservationKind::role_changed && said.node == seen_.last_elected &&
           seen_.elected_at == timeline_.now && seen_.servers[said.node].role == raft::Role::leader;
}

// Nearly all observations are about a single entry or write, and need only the trace, the view, and
// the checkers.
[[gnu::flatten]] void Monitor::on_observation(const raft::Observation& said) {
    const bool is_about_cluster = Membership::cares_about(said.kind);
    if (is_about_cluster) look_before(said);
    ++seen_.changes;
    const sim::Seq event = emitter_.emit(said);
    if (timeline_.recorder.is_tracing())
        follow_with_facts(said);
    else
        seen_.servers.follow(said);
    if (said.role == raft::Role::pre_candidate) seen_.has_pre_votes = true;
    if (is_about_cluster) follow_leaders_and_members(said);
    if (observer_ != nullptr) observer_->on_observation(said);
    safety_.observe(said, timeline_.now, event);
    if (safety_.findings().all().size() != violations_reported_) report_new_violations();
}

[[gnu::noinline]] void Monitor::look_before(const raft::Observation& said) {
    if (look_at_brief_leader_ && ends_brief_leadership(said)) look_at_brief_leader_();
    if (said.kind != raft::ObservationKind::commit_advanced) return;
    if (!leases_.empty()) report_moved_leases();
    if (has_own_state_ && (commit_times_.empty() || commit_times_.back().first < said.entry.index))
        commit_times_.emplace_back(said.entry.index, timeline_.now);
}

[[gnu::noinline]] void Monitor::follow_with_facts(const raft::Observation& said) {
    const ServerState before = seen_.servers[said.node];
    seen_.servers.follow(said);
    emitter_.emit_change(said.node, before, seen_.servers[said.node]);
}

[[gnu::noinline]] void Monitor::follow_leaders_and_members(const raft::Observation& said) {
    note_role_of(said.node);
    if (said.kind == raft::ObservationKind::role_changed && said.role == raft::Role::leader) {
        ++seen_.elections;
        if (seen_.last_elected != nobody && seen_.last_elected != said.node)
            seen_.former_leader = NodeSet::of(seen_.last_elected);
        seen_.last_elected = said.node;
        seen_.elected_at = seen_.unsettled_at = timeline_.now;
        seen_.last_led = std::max(seen_.last_led, said.term);
        if (notified_ != nullptr) world_.call_at(timeline_.now, *notified_, 0);
    }
    if (!seen_.membership.follow(said, seen_.servers[said.node])) return;
    seen_.unsettled_at = timeline_.now;
    members_changed();
}

void Monitor::note_role_of(NodeId node) {
    const ServerView& view = seen_.servers[node];
    seen_.up.erase(node);
    seen_.leaders.erase(node);
    if (view.is_up) seen_.up.insert(node);
    if (view.is_up && view.role == raft::Role::leader) seen_.leaders.insert(node);
}

// Tells the trace, the safety checkers, and the cluster about a newly committed configuration.
void Monitor::members_changed() {
    const raft::ConfigurationEntry& committed = seen_.membership.committed();
    const sim::Seq event = emitter_.emit_members(committed);
    safety_.members_committed(committed, timeline_.now, event);
    hooks_.committed(committed.configuration);
    if (notified_ != nullptr) world_.call_at(timeline_.now, *notified_, 0);
}

[[gnu::noinline]] void Monitor::report_new_violations() {
    const std::vector<raft::Violation>& found = safety_.findings().all();
    if (found.size() != violations_reported_) hooks_.found_violation();
    violations_reported_ = std::min(violations_reported_, found.size());  // some were excused
    for (; violations_reported_ < found.size(); ++violations_reported_) {
        const raft::Violation& violation = found[violations_reported_];
        std::uint64_t ordinal = 1;
        for (std::size_t i = 0; i < violations_reported_; ++i)
            if (found[i].check == violation.check) ++ordinal;
        emitter_.emit_violation(
            violation.check, ordinal,
            fmt::format("{}: {}", name_of(violation.check), violation.sentence));
    }
}

void Monitor::on_sent(const raft::SentMessage& message, sim::Seq sent) {
    if (message.kind == raft::MessageKind::pre_vote) seen_.has_pre_votes = true;
    safety_.sent(message, timeline_.now, sent);
    if (safety_.findings().all().size() != violations_reported_) report_new_violations();
}

void Monitor::on_received(NodeId node, NodeId from) {
    safety_.received({from, node, world_.sending_of_delivery()}, last_event());
}

void Monitor::on_proposed(NodeId node, raft::EntryId entry, const Command& command) {
    emitter_.emit_proposed(node, command.op, entry);
    operations_.proposed(entry, command.op);
    seen_.last_proposal = std::max(seen_.last_proposal, entry);
    operations_.served(command.op, node, seen_.servers[node].role, seen_.servers[node].term);
}

void Monitor::on_applied(NodeId node, raft::EntryId entry, const Command& command,
                         Store::Taken taken) {
    if (!operations_.is_first_to_apply(entry.index)) return;
    const std::optional<std::uint64_t> again =
        operations_.applied(entry, command, taken, timeline_.now);
    if (!again.has_value()) return;
    sim::Record event{.seq = last_event(), .time = timeline_.now, .node = node};
    event.term = entry.term.value;
    event.a = entry.index.value;
    const linearizability::History& history = operations_.history();
    safety_.findings().add(executed_again(command.client, *again, event,
                                          &history.operations()[history.index_of(command.op)]));
    report_new_violations();
}

void Monitor::on_read_served(NodeId node, OperationId op, raft::Index applied) {
    emitter_.emit_read(node, op, applied);
    operations_.served(op, node, seen_.servers[node].role, seen_.servers[node].term);
}

void Monitor::on_read_index(const raft::ServedRead& read) {
    if (timeline_.recorder.wants_contents()) {
        sim::DetailList details;
        details.add(TraceDetail::read_index, read.index.value)
            .add(TraceDetail::acknowledged, read.acknowledged.value);
        if (read.arrived != 0) details.add(TraceDetail::read_arrived, read.arrived);
        timeline_.recorder.annotate(details.view());
    }
    safety_.read_served(read, timeline_.now, timeline_.recorder.last());
    report_new_violations();
}

// Only the trace needs the deadline. It changes with almost every message from the leader.
void Monitor::on_election_due(NodeId node, LocalTime due) {
    if (!timeline_.recorder.is_tracing()) return;
    Time deadline = world_.true_time(node, due);
    if (deadline == Time::never()) deadline = {};
    ServerView& view = seen_.servers[node];
    if (deadline == view.deadline) return;
    const ServerState before = view;
    view.deadline = deadline;
    emitter_.emit_change(node, before, view);
}

void Monitor::on_snapshot(std::uint64_t size) {
    seen_.largest_snapshot = std::max(seen_.largest_snapshot, size);
}

void Monitor::on_observed(const raft::SequenceItem& item) {
    safety_.observed(item, timeline_.now, emitter_.emit_observed(item));
    report_new_violations();
}

void Monitor::on_notice(const raft::Notice& notice) {
    constexpr int most_of_a_kind = 5;
    if (std::ranges::count(seen_.notices, notice.kind, &raft::Notice::kind) < most_of_a_kind &&
        !std::ranges::contains(seen_.notices, notice))
        seen_.notices.push_back(notice);
}

void Monitor::on_stopped(NodeId node) {
    if (has_ended_) return;
    ++seen_.changes;
    hooks_.stopped(node);
    ServerView& view = seen_.servers[node];
    const ServerState before = view;
    view.went_down();
    note_role_of(node);
    emitter_.emit_change(node, before, view);
    leases_.erase(node);
    safety_.crashed(node);
}

void Monitor::on_lease(NodeId node, std::optional<LocalTime> end) {
    leases_.erase(node);
    if (!end) return report_lease(node, {});
    report_moved_leases();
    leases_[node] = {*end, world_.true_time(node, *end)};
    report_lease(node, leases_[node].reported);
}

// Reports each lease again whose end has moved. A lease ends on its holder's clock, but the
// checkers need the true time, which changes when that clock jumps or drifts. Call this before each
// event that the checkers compare with the leases.
void Monitor::report_moved_leases() {
    for (auto& [holder, lease] : leases_) {
        const Time true_end = world_.true_time(holder, lease.end);
        if (true_end == std::max(lease.reported, timeline_.now)) continue;
        lease.reported = true_end;
        report_lease(holder, true_end);
    }
}

void Monitor::report_lease(NodeId node, Time end) {
    on_observation({.kind = raft::ObservationKind::leased,
                    .node = node,
                    .term = seen_.servers[node].term,
                    .hash = static_cast<std::uint64_t>(end.us)});
}

// -- Reports of clients ---------------------------------------------------------------------------

void Monitor::on_invoke(NodeId client, const Task& task) {
    ++seen_.changes;
    emitter_.emit_invoke(client, task);
    operations_.invoked(client, task, timeline_.now);
}

void Monitor::on_result(NodeId client, const Task& task, const OperationResult& result) {
    ++seen_.changes;
    const sim::Seq event = emitter_.emit_result(client, task, result);
    operations_.resulted(task, result, timeline_.now, event);
    if (observer_ != nullptr) observer_->on_result(task.op, result, timeline_.now);
    const bool was_written =
        result.is_answered() && result.term != 0 && result.response.outcome == Outcome::ok;
    if (!was_written) return;
    const raft::EntryId entry{raft::Term{result.term}, raft::Index{result.index}};
    last_acknowledged_ = std::max(last_acknowledged_, entry.index);
    if (task.request.kind == OperationKind::get)
        safety_.acknowledged_read(entry, result.by, timeline_.now, event);
    else
        safety_.acknowledged(entry, result.by, timeline_.now, event);
    report_new_violations();
}

// -- Reports of the cluster itself ----------------------------------------------------------------

void Monitor::report_replaced(NodeId node) {
    on_observation({.kind = raft::ObservationKind::replaced, .node = node});
}

void Monitor::report_converged(NodeSet servers) {
    safety_.converged(servers, timeline_.now, emitter_.emit_converged());
    report_new_violations();
}

void Monitor::report_forced(NodeId survivor, raft::Index kept, NodeId reader) {
    const Time kept_until = first_commit_after(kept);
    raft::Observation forced;
    forced.kind = raft::ObservationKind::forced;
    forced.node = survivor;
    forced.peer = reader;
    forced.entry.index = kept;
    forced.hash = static_cast<std::uint64_t>(kept_until.us);
    operations_.begin_again(reader, kept_until);
    on_observation(forced);
    members_changed();
    commit_times_.clear();
    seen_.last_proposal = {};
    last_acknowledged_ = {};
    seen_.last_led = {};
}

// Returns the time before which each answer was about the log up to `index`; 0 if that is unknown.
Time Monitor::first_commit_after(raft::Index index) const {
    if (commit_times_.empty()) return {};
    for (const auto& [committed, time] : commit_times_)
        if (committed > index) return time;
    return timeline_.now + microseconds(1);
}

}  // namespace whitewater::kv
