// Repairs the cluster and checks that it recovers.
#include "scenarios/runner/checks/liveness_phase.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "raft/configuration.hpp"
#include "scenarios/runner/checks/void_checks.hpp"
#include "scenarios/runner/cluster_settings.hpp"
#include "scenarios/runner/conditions/conditions.hpp"
#include "scenarios/runner/conditions/what_it_saw.hpp"
#include "scenarios/runner/findings.hpp"
#include "scenarios/runner/selection.hpp"
#include "sim/chaos/choose_nodes.hpp"

namespace whitewater::scenarios {

namespace {

// A client loses a whole attempt whenever it asks a server that stays down, or a message is lost.
Duration time_to_recover(const Setup& setup) {
    return std::max(recovery_bound(setup), std::min(setup.attempt, setup.timeout) * 40);
}

// A server may need two snapshots, and each chunk takes a round trip, or a heartbeat if it is lost.
Duration time_per_chunk(const Setup& setup) {
    return (longest_latency(setup) * 2 + setup.raft.heartbeat) * 2;
}

// If a change takes effect only when it is applied, removed servers are needed until then.
bool applies_changes_late(const kv::Cluster& cluster) {
    return !cluster.safety().findings().has({raft::Evidence::configurations});
}

NodeSet needed_servers(const kv::Cluster& cluster) {
    NodeSet needed = cluster.membership().possible_members();
    if (applies_changes_late(cluster))
        for (const NodeId id : cluster.running_members())
            needed = needed | cluster.membership().used_by(id).members();
    return needed;
}

// Returns the servers that the leader sends heartbeats to, and itself. nullopt: they are unknown.
std::optional<NodeSet> servers_of_the_leader(const kv::Cluster& cluster) {
    const std::optional<NodeId> leader = cluster.leader(cluster.servers());
    if (!leader || applies_changes_late(cluster)) return std::nullopt;
    return cluster.membership().used_by(*leader).members() | NodeSet::of(*leader);
}

NodeSet voters_with_old_configurations(const kv::Cluster& cluster) {
    const NodeSet voters = cluster.configuration().voters();
    NodeSet behind;
    for (const NodeId id : voters)
        if (cluster.membership().used_by(id).voters() != voters) behind.insert(id);
    return behind;
}

constexpr const char* usual_limit = "the usual time limit of recovery";

}  // namespace

LivenessPhase::LivenessPhase(const Setup& setup, kv::Cluster& cluster, Administrator& administrator,
                             std::uint64_t seed)
    : cluster_(cluster),
      administrator_(administrator),
      has_pre_vote_(setup.raft.pre_vote),
      began_(cluster.world().now()),
      chunk_(setup.raft.chunk),
      time_per_chunk_(time_per_chunk(setup)) {
    set_deadline(setup);
    prepare(setup, seed);
    start_writes(seed);
}

void LivenessPhase::allow(const char* variant, std::string what, std::string reason) {
    exemptions_.push_back({std::string("recovery.") + variant, std::move(what), std::move(reason)});
}

std::vector<Exemption> LivenessPhase::exemptions() const {
    std::vector<Exemption> all = exemptions_;
    if (!ever_stopped_.is_empty())
        all.push_back({"recovery.removed_server",
                       fmt::format("recovery while {} kept running", list_of(ever_stopped_)),
                       "without PreVote, a removed server can disrupt every leader"});
    if (deadline() > deadline_)
        all.push_back({"recovery.large_snapshot", usual_limit,
                       fmt::format("a snapshot has several chunks, which adds {}",
                                   to_text(deadline() - deadline_))});
    return all;
}

void LivenessPhase::set_deadline(const Setup& setup) {
    Duration limit = time_to_recover(setup);
    // Without PreVote, a voter with an old configuration raises its term, and some candidates don't
    // hear of it. They get its vote only if they time out twice before it does, which is rare.
    if (const NodeSet behind = voters_with_old_configurations(cluster_);
        !has_pre_vote_ && !behind.is_empty()) {
        limit = limit * 5;
        allow("old_configuration", usual_limit,
              fmt::format("PreVote is off and the configuration of {} is old, which makes it five "
                          "times as long",
                          list_of(behind)));
    }
    const auto requests = static_cast<std::int64_t>(administrator_.open_requests());
    if (requests > 0)
        allow("open_requests", usual_limit,
              fmt::format("requests were still open, which adds {}", to_text(limit * requests)));
    const Time start = cluster_.world().delays_end();
    if (start > began_)
        allow("delays", usual_limit,
              fmt::format("a fault still delayed messages or syncs, which adds {}",
                          to_text(start - began_)));
    deadline_ = start + limit * (1 + requests);
}

// Returns the servers that keep running with `liveness core`, and crashes the others.
NodeSet LivenessPhase::choose_core(std::uint64_t seed) {
    if (administrator_.open_requests() > 0)
        allow("requests_given_up", "the open requests", "`liveness core` gives them up");
    administrator_.give_up();
    // During a change, no quorum is sure to suffice: a learner that doesn't know of its promotion
    // can refuse each candidate, but never stands itself.
    const char* demand = "recovery with only a majority";
    if (cluster_.membership().is_changing()) {
        allow("members_changing", demand, "the members were changing, so all servers ran");
        return cluster_.servers();
    }
    if (applies_changes_late(cluster_)) {
        allow("late_configuration", demand,
              "this Raft switches configurations when it applies them, so all servers ran");
        return cluster_.servers();
    }
    const NodeSet voters = cluster_.configuration().voters();
    const NodeSet core =
        sim::choose_nodes(voters - cluster_.world().lost_disks().all(), raft::majority_of(voters),
                          Key(seed).with("closing core"));
    const NodeSet rest = (cluster_.servers() - core) & cluster_.up();
    if (!rest.is_empty()) cluster_.world().inject(sim::OnMachines{rest, Crash{CrashStyle::any}});
    if (const NodeSet outside = cluster_.configuration().members() - core; !outside.is_empty())
        allow("outside_core", "the recovery of " + list_of(outside),
              "`liveness core` runs only a majority");
    return core;
}

Time LivenessPhase::deadline() const {
    return deadline_ +
           time_per_chunk_ * static_cast<std::int64_t>(cluster_.largest_snapshot() / chunk_);
}

void LivenessPhase::prepare(const Setup& setup, std::uint64_t seed) {
    sim::World& world = cluster_.world();
    // "closing" is the phase's old name. It is part of the fingerprint of almost every run.
    world.set_cause(cluster_.emitter().emit_step("closing", 0, kv::StepKind::closing));
    cluster_.abandon_operations();
    world.heal_everything();
    const NodeSet core =
        setup.liveness == LivenessScope::core ? choose_core(seed) : cluster_.servers();
    const sim::LostDisks& lost = world.lost_disks();
    if (!lost.all().is_empty())
        allow("lost_disk", "the recovery of " + list_of(lost.all()),
              "a server that has lost its disk may stay down");
    required_ = core - lost.all();
    const NodeSet down = core - cluster_.up() - lost.wiped;
    if (!down.is_empty()) world.inject(sim::OnMachines{down, Restart{}});
    world.set_cause(0);
}

// §4.2.3. Without PreVote, they can raise the term whenever there is no leader, and so prevent one.
// They can also depose each leader before it has committed their removal.
void LivenessPhase::stop_removed_servers() {
    if (has_pre_vote_) return;
    const NodeSet needed = needed_servers(cluster_);
    const std::optional<NodeSet> led = servers_of_the_leader(cluster_);
    const NodeSet wanted = led.value_or(NodeSet{}) | administrator_.newcomers();
    for (const NodeId id : cluster_.servers() - wanted) {
        if (cluster_.view(id).role != raft::Role::candidate) continue;
        const NodeSet rest = cluster_.up() - NodeSet::of(id);
        const bool is_dispensable = led && cluster_.membership().is_met_by(rest);
        if (needed.contains(id) && !is_dispensable) continue;
        required_.erase(id);
        stopped_.insert(id);
        ever_stopped_.insert(id);
        cluster_.world().inject(sim::OnMachines{NodeSet::of(id), Crash{}});
    }
    restart_stopped(wanted);
}

// A stopped server is wanted again if it is added, or if a new leader undoes its removal.
void LivenessPhase::restart_stopped(NodeSet wanted) {
    const NodeSet returning = (stopped_ & wanted) - cluster_.up();
    if (!returning.is_empty()) cluster_.world().inject(sim::OnMachines{returning, Restart{}});
    stopped_ = stopped_ - wanted;
}

void LivenessPhase::start_writes(std::uint64_t seed) {
    std::vector<std::uint32_t> ordinals;
    for (const NodeId id : cluster_.clients()) ordinals.push_back(id.value - client(0).value);
    if (ordinals.empty()) ordinals.push_back(cluster_.add_probe_client());
    // With a short expiry, clients that write at the same time end each other's sessions.
    const std::uint64_t expiry = cluster_.settings().session_expiry;
    if (expiry > 0 && expiry < ordinals.size() * 2 && ordinals.size() > 1) {
        ordinals.resize(1);
        allow("one_writer", "a write by each client after recovery",
              "sessions expire so soon that clients would end each other's");
    }
    for (const std::uint32_t ordinal : ordinals) {
        ++open_writes_;
        write(ordinal, Key(seed).with("closing write").with(ordinal), 1);
    }
}

// If the write fails, the client tries again until the deadline.
void LivenessPhase::write(std::uint32_t ordinal, Key key, std::uint64_t attempt) {
    kv::Task task;
    task.op = OperationId{key.with(attempt).bits() | 1};
    task.request = kv::Request::put("closing", fmt::format("closing{}.{}", ordinal, attempt));
    task.done = [this, ordinal, key, attempt](const kv::OperationResult& result) {
        if (result.ending == kv::OperationResult::Ending::answered)
            --open_writes_;
        else
            write(ordinal, key, attempt + 1);
    };
    cluster_.submit(ordinal, std::move(task));
}

bool LivenessPhase::is_over() const {
    return open_writes_ == 0 && administrator_.open_requests() == 0 && cluster_.is_converged() &&
           (required_ - cluster_.up()).is_empty();
}

bool LivenessPhase::is_excused() const {
    return cluster_.leader_count() == 0 && (required_ - cluster_.up()).is_empty() &&
           !void_reason(cluster_).empty();
}

// Returns the variant of the finding, and a clause that describes it.
std::pair<const char*, std::string> LivenessPhase::what_is_missing() const {
    if (const NodeSet down = required_ - cluster_.up(); !down.is_empty())
        return {"refused_files",
                list_of(down) + " refused to start, although no fault had destroyed synced data"};
    const std::string by = "by " + to_text(deadline());
    if (cluster_.leader_count() == 0)
        return {"no_leader", by + " the cluster had not elected a leader"};
    if (open_writes_ > 0) return {"no_service", by + " the cluster had not served every client"};
    if (const Step* request = administrator_.unfinished())
        return {"open_request", fmt::format("{}, '{}' had not taken effect", by, request->text)};
    return {"no_convergence",
            by + " the cluster had not converged because " + convergence(cluster_)};
}

Finding LivenessPhase::failure() const {
    const auto [variant, problem] = what_is_missing();
    Finding finding = make_finding(Verdict::liveness, fmt::format("recovery.{}", variant),
                                   fmt::format("all faults were healed at {}, but {}: {}",
                                               to_text(began_), problem, describe(cluster_)));
    for (const NodeId id : required_ - cluster_.up()) finding.servers.push_back(id);
    finding.at = cluster_.world().now();
    finding.event = cluster_.world().recorder().last();
    return finding;
}

}  // namespace whitewater::scenarios
