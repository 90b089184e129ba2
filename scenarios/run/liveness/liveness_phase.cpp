// Repairs the cluster and checks that it recovers.
#include "scenarios/run/liveness/liveness_phase.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "kv/cluster/convergence.hpp"
#include "raft/interface/configuration.hpp"
#include "raft/invariants/judge/table.hpp"
#include "scenarios/run/conditions/conditions.hpp"
#include "scenarios/run/conditions/what_it_saw.hpp"
#include "scenarios/run/setup/cluster_settings.hpp"
#include "scenarios/verdict/exemption.hpp"
#include "scenarios/verdict/findings/findings.hpp"
#include "scenarios/verdict/void_checks.hpp"
#include "sim/chaos/draw.hpp"

namespace whitewater::scenarios {

namespace {

// Returns true if the Raft doesn't show that it uses a configuration as soon as it appends it. It
// may then wait until the entry is applied, and need removed servers until then.
bool applies_changes_late(const kv::Cluster& cluster) {
    return !cluster.safety().findings().has({raft::Evidence::configurations});
}

std::uint64_t highest_term(const kv::Cluster& cluster) {
    raft::Term highest;
    for (const NodeId id : cluster.servers()) highest = std::max(highest, cluster.view(id).term);
    return highest.value;
}

// Returns the running voters with the best log. Only they are sure to get every vote (§3.6.1).
NodeSet voters_with_best_log(const kv::Cluster& cluster) {
    NodeSet best;
    raft::EntryId end;
    for (const NodeId id : cluster.up() & cluster.configuration().voters()) {
        const raft::EntryId last = cluster.view(id).last_entry();
        if (last > end) best = {};
        end = std::max(end, last);
        if (last == end) best.insert(id);
    }
    return best;
}

NodeSet needed_servers(const kv::Cluster& cluster) {
    NodeSet needed = cluster.membership().possible_members();
    if (applies_changes_late(cluster))
        for (const NodeId id : voters_with_best_log(cluster))
            needed = needed | cluster.membership().used_by(id).members();
    return needed;
}

// Returns the best voters if each of them still uses a configuration in which no majority has
// intact disks. They can apply a later one only after that majority has elected a leader.
NodeSet stranded_voters(const kv::Cluster& cluster) {
    if (!applies_changes_late(cluster)) return {};
    const NodeSet intact = cluster.servers() - cluster.world().lost_disks().all();
    const NodeSet best = voters_with_best_log(cluster);
    for (const NodeId id : best)
        if (cluster.membership().used_by(id).is_met_by(intact)) return {};
    return best;
}

// Returns true if no running voter could get enough votes, and the best log is at a server that
// doesn't consider itself a voter.
bool has_no_voter_that_can_win(const kv::Cluster& cluster) {
    const auto end_at = [&](NodeId id) { return cluster.view(id).last_entry(); };
    bool non_voter_has_best_log = false;
    for (const NodeId id : cluster.up()) {
        const raft::Configuration& used = cluster.membership().used_by(id);
        // A server grants its vote only to a candidate whose log is at least as up to date
        // (§3.6.1).
        const NodeSet supporters =
            cluster.up().where([&](NodeId other) { return end_at(other) <= end_at(id); });
        if (!used.voters().contains(id))
            non_voter_has_best_log |= supporters == cluster.up();
        else if (used.is_met_by(supporters))
            return false;
    }
    return non_voter_has_best_log;
}

// Returns the servers that the leader sends heartbeats to, and itself. nullopt: they are unknown.
std::optional<NodeSet> servers_of_the_leader(const kv::Cluster& cluster) {
    const std::optional<NodeId> leader = cluster.leader(cluster.servers());
    if (!leader || applies_changes_late(cluster)) return std::nullopt;
    return cluster.membership().used_by(*leader).members() | NodeSet::of(*leader);
}

// Returns true if these servers must recover by themselves. They need a quorum of each
// configuration that a future leader may have.
//
// That isn't enough if the Raft switches when it applies. Say the voters n1 n2 n3 n4 remove n1, and
// n3 never learns that this has committed. Then n2 and n3 are a majority of the new voters. But if
// n3 has the better log, only it can win, and it still counts four voters. So they also need a
// quorum of the configuration that each of them uses. What a server returns to after a restart, or
// finds later in its log, shows only when it is used, so ask again after each event.
bool must_recover(NodeSet core, const kv::Cluster& cluster) {
    const kv::Membership& membership = cluster.membership();
    if (!membership.is_met_by(core)) return false;
    if (!applies_changes_late(cluster)) return true;
    return core.all_of(
        [&](NodeId id) { return membership.is_quorum_in(membership.used_by(id), core); });
}

// Adds random servers with intact disks to `core`, until it must recover. Adds none that it could
// do without, and none that is `gone`.
NodeSet with_majorities(NodeSet core, NodeSet gone, const kv::Cluster& cluster, Key key) {
    // A removed server may be a voter of a configuration that another one still uses.
    const NodeSet candidates =
        applies_changes_late(cluster) ? cluster.servers() : cluster.membership().possible_members();
    NodeSet undecided = candidates - gone - cluster.world().lost_disks().all() - core;
    while (!undecided.is_empty()) {
        const NodeSet candidate = sim::choose_nodes(undecided, 1, key);
        undecided = undecided - candidate;
        if (!must_recover(core | undecided, cluster)) core = core | candidate;
    }
    return core;
}

}  // namespace

raft::Facts facts_of_stall(const kv::Cluster& cluster) {
    // These facts explain why no majority forms, and the survivor of a forced cluster needs none.
    if (cluster.is_being_forced()) return {};
    const bool has_no_leader = cluster.leader_count() == 0;
    return {
        {raft::FindingFact::majority_lost_disks, has_no_leader && void_exemption(cluster)},
        {raft::FindingFact::voters_in_use_lost_disks, !stranded_voters(cluster).is_empty()},
        {raft::FindingFact::no_voter_can_win, has_no_leader && has_no_voter_that_can_win(cluster)}};
}

LivenessPhase::LivenessPhase(const Setup& setup, kv::Cluster& cluster, Administrator& administrator,
                             Patience patience)
    : cluster_(cluster),
      administrator_(administrator),
      has_pre_vote_(setup.raft.pre_vote),
      is_slow_(longest_latency(setup) * 2 + with_saves_of(cluster, setup).disk.sync.max >=
               setup.raft.election.min),
      term_before_(highest_term(cluster)),
      core_key_(Key(cluster.settings().seed).with("closing core")),
      began_(cluster.world().now()),
      limit_(setup, cluster, patience),
      clients_(cluster, std::min(setup.timeout, limit_.usual() / 8), patience) {
    prepare(setup);
    limit_.extend("open_requests", administrator.open_requests(), "requests were still open");
}

void LivenessPhase::start_clients() {
    clients_.start();
    limit_.restart();
    limit_.extend("turns", clients_.turns() - 1, "sessions expire so soon that clients take turns");
}

void LivenessPhase::allow(const char* variant, std::string what, std::string reason) {
    exemptions_.push_back({std::string("recovery.") + variant, std::move(what), std::move(reason)});
}

std::vector<Exemption> LivenessPhase::exemptions() const {
    std::vector<Exemption> relaxed = exemptions_;
    const NodeSet outside = cluster_.configuration().members() - required_;
    if (has_core_ && !outside.is_empty())
        relaxed.push_back({"recovery.outside_core", "the recovery of " + list_of(outside),
                           "`liveness core` runs only a majority"});
    if (!ever_stopped_.is_empty())
        relaxed.push_back({"recovery.removed_server",
                           fmt::format("recovery while {} kept running", list_of(ever_stopped_)),
                           "without PreVote, a removed server can disrupt every leader"});
    relaxed.append_range(limit_.exemptions());
    return relaxed;
}

// Returns the servers that keep running with `liveness core`, and crashes the others.
NodeSet LivenessPhase::choose_core() {
    if (administrator_.open_requests() > 0)
        allow("requests_given_up", "the open requests", "`liveness core` gives them up");
    administrator_.give_up();
    // Without each server's members, nobody can tell which servers are enough.
    if (cluster_.settings().traits.hides_log ||
        !cluster_.safety().findings().has({raft::Evidence::members})) {
        allow("late_configuration", "recovery with only a majority",
              "this server doesn't show when it switches configurations, so all servers ran");
        return cluster_.servers();
    }
    has_core_ = true;
    const NodeSet core = with_majorities({}, {}, cluster_, core_key_);
    const NodeSet rest = (cluster_.servers() - core) & cluster_.up();
    if (!rest.is_empty()) cluster_.world().inject(sim::OnMachines{rest, Crash{CrashStyle::any}});
    return core;
}

// Restarts more servers if the running ones are no longer a majority. That happens when a leader
// continues a membership change that was requested before the phase, when a restarted server uses
// older members, or when a removed one that others still count has stopped.
void LivenessPhase::widen_core() {
    const NodeSet gone =
        applies_changes_late(cluster_) ? stopped_ | cluster_.departed() : NodeSet{};
    if (must_recover(required_ - gone, cluster_)) return;
    const NodeSet added = with_majorities(required_ - gone, gone, cluster_, core_key_) - required_;
    required_ = required_ | added;
    const NodeSet down = added - cluster_.up();
    if (!down.is_empty()) cluster_.world().inject(sim::OnMachines{down, Restart{}});
}

// Repairs all faults, and decides which servers must recover: all of them or, with `liveness core`,
// a majority. A server that has lost its disk needn't. Restarts the chosen servers that are down,
// unless they were wiped.
void LivenessPhase::prepare(const Setup& setup) {
    sim::World& world = cluster_.world();
    // "closing" is the phase's old name. It is part of the fingerprint of almost every run.
    world.set_cause(cluster_.emitter().emit_step("closing", 0, kv::StepKind::closing));
    cluster_.abandon_operations();
    cluster_.begin_final_operations();
    world.heal_everything();
    const NodeSet core = setup.liveness == LivenessScope::core ? choose_core() : cluster_.servers();
    const sim::LostDisks& lost = world.lost_disks();
    if (!lost.all().is_empty())
        allow("lost_disk", "the recovery of " + list_of(lost.all()),
              "a server that has lost its disk may stay down");
    required_ = core - lost.all();
    // A server whose disk is damaged, but not wiped, is restarted, too. It just isn't required.
    const NodeSet down = core - cluster_.up() - lost.wiped;
    if (!down.is_empty()) world.inject(sim::OnMachines{down, Restart{}});
    world.set_cause(0);  // later events are no longer effects of the step "closing"
}

// Lets a client write again if the leader is idle. A leader without no-op entries can't commit old
// entries or change members until somebody writes.
void LivenessPhase::tend() {
    stop_removed_servers();
    if (clients_.are_done() && has_idle_leader(cluster_)) clients_.write_again();
    clients_.watch_commits();
    // Clients that have slowed down may be why nothing happens. They can be hurried only after
    // their initial read.
    if (!clients_.lack_first_read()) limit_.watch_progress();
    if (limit_.suspects_standstill()) clients_.hurry(limit_.usual());
    const bool is_late = cluster_.world().now() >= deadline() && !is_over();
    if (is_late && clients_.relieve_cluster(limit_.usual())) limit_.allow_for_overload();
}

// Crashes removed servers that campaign, as an operator would, and restarts those that are wanted
// again.
//
// Without PreVote, a removed server can raise the term whenever there is no leader, and so prevent
// every election (§4.2.3). It can also depose each leader before that has committed the removal. A
// guest may lack PreVote whatever the scenario says, so we rely on having seen a pre-vote.
void LivenessPhase::stop_removed_servers() {
    if (has_core_) widen_core();
    const bool has_pre_vote = has_pre_vote_ && cluster_.seen().has_pre_votes;
    const NodeSet down = required_ - cluster_.up();
    if (has_pre_vote && down.is_empty()) return;
    // `needed` servers may still be members of some configuration in use. `wanted` ones are those
    // that the leader sends heartbeats to, or that a request is adding.
    const NodeSet needed = needed_servers(cluster_);
    const std::optional<NodeSet> leaders_servers = servers_of_the_leader(cluster_);
    const NodeSet wanted = leaders_servers.value_or(NodeSet{}) | administrator_.newcomers();
    // A removed server may have left by itself. It then counts as stopped, and may return below.
    stopped_ = stopped_ | (down - needed - wanted);
    for (const NodeId id : cluster_.servers() - wanted) {
        if (has_pre_vote || cluster_.view(id).role != raft::Role::candidate) continue;
        const NodeSet rest = cluster_.up() - NodeSet::of(id);
        // Stop a possible member only if the leader's servers are known, and the rest is a quorum.
        const bool is_dispensable = leaders_servers && cluster_.membership().is_met_by(rest);
        if (needed.contains(id) && !is_dispensable) continue;
        stopped_.insert(id);
        ever_stopped_.insert(id);
        cluster_.world().inject(sim::OnMachines{NodeSet::of(id), Crash{}});
    }

    // A stopped server is wanted again if it is added, or if a new leader undoes or ignores its
    // removal.
    const NodeSet welcome = applies_changes_late(cluster_) ? wanted | needed : wanted;
    const NodeSet returning = (stopped_ & welcome) - cluster_.up();
    if (!returning.is_empty()) cluster_.world().inject(sim::OnMachines{returning, Restart{}});
    stopped_ = stopped_ - welcome;
}

NodeSet LivenessPhase::missing_members() const {
    return (required_ & cluster_.configuration().members()) - stopped_ - cluster_.up();
}

bool LivenessPhase::is_over() const {
    // A server with damaged files may run on without ever catching up.
    return clients_.are_done() && administrator_.open_requests() == 0 &&
           !has_idle_leader(cluster_) &&
           is_converged(cluster_, cluster_.world().damaged_machines()) &&
           missing_members().is_empty();
}

// Returns the leader's members that must recover, and lack its last entry. They needn't commit it,
// because a leader without a no-op can't (§3.6.2). Such a leader also sends nothing that would
// replace a follower's further entries from an earlier term, so those may stay.
NodeSet LivenessPhase::lagging_behind(NodeId leader) const {
    const raft::EntryId last = cluster_.view(leader).last_entry();
    const NodeSet excused = stopped_ | cluster_.departed() | cluster_.world().damaged_machines();
    const NodeSet members = (cluster_.membership().used_by(leader).members() & required_) - excused;
    return members.where([&](NodeId id) {
        return !cluster_.view(id).is_up || cluster_.view(id).term_at(last.index) != last.term;
    });
}

// The last step asks to add n4, and all present members have the leader's log. n4 counts only once
// the leader uses that change, which may be when it has applied it. So this waits for the leader's
// own work, although idle_failure() doesn't demand it.
bool LivenessPhase::is_replicated() {
    limit_.watch_progress();
    const std::optional<NodeId> leader = cluster_.leader(cluster_.servers());
    if (!leader || !lagging_behind(*leader).is_empty()) return false;
    const kv::ServerView& view = cluster_.view(*leader);
    return has_idle_leader(cluster_) ||
           (administrator_.open_requests() == 0 && view.applied == view.last);
}

std::optional<Finding> LivenessPhase::idle_failure() const {
    const std::optional<NodeId> leader = cluster_.leader(cluster_.servers());
    // The rest of the phase judges a member that doesn't start.
    const NodeSet lagging = leader ? lagging_behind(*leader) & cluster_.up() : NodeSet{};
    if (leader && lagging.is_empty()) return std::nullopt;
    const std::string problem =
        leader ? fmt::format("the leader {} had not replicated its entry {} to {}",
                             name_of(*leader), cluster_.view(*leader).last.value, list_of(lagging))
               : "the cluster had not elected a leader";
    const std::string sentence =
        fmt::format("{}, but by {} {}, and it did so only after a client wrote",
                    healing_words(began_, cluster_), to_text(deadline()), problem);
    Finding finding = stall_finding("recovery.idle_stall", sentence, cluster_);
    for (const NodeId id : lagging) finding.servers.push_back(id);
    finding.facts = facts_of_stall(cluster_) | facts_of_elections();
    return finding;
}

raft::Facts LivenessPhase::facts_of_elections() const {
    constexpr std::uint64_t many_elections = 10;
    const bool has_many_terms =
        cluster_.elections() >= elections_before_ + many_elections ||
        (cluster_.leader_count() == 0 && highest_term(cluster_) >= term_before_ + many_elections);
    return {{raft::FindingFact::round_outlasts_timeout, is_slow_},
            {raft::FindingFact::many_elections, has_many_terms}};
}

// Returns what the cluster has not achieved: the suffix of the finding's ID, and a clause.
std::pair<const char*, std::string> LivenessPhase::what_is_missing() const {
    // The first match is reported, so causes come before their effects: missing members, no leader,
    // no service, an open request, and no convergence.
    if (const NodeSet gone = missing_members() & cluster_.departed(); !gone.is_empty())
        return {"refused_files", list_of(gone) + " called leave(), although still a member"};
    if (const NodeSet down = missing_members(); !down.is_empty())
        return {"refused_files",
                list_of(down) + " refused to start, although no fault had destroyed synced data"};
    const std::string by = "by " + to_text(deadline());
    if (cluster_.leader_count() == 0 && has_core_ && cluster_.membership().is_changing())
        return {"no_leader_in_change",
                by + " the cluster had not elected a leader, although a majority of the old voters "
                     "and of the new ones was running"};
    if (cluster_.leader_count() == 0)
        return {"no_leader", by + " the cluster had not elected a leader" +
                                 (cluster_.elections() > elections_before_ ? " that stayed" : "")};
    if (clients_.lack_first_read())
        return {"no_service", by + " the cluster had not served a read, and nobody had written"};
    if (!clients_.lack_only_reads())
        return {"no_service", by + " the cluster had not served every client"};
    if (!clients_.are_done())
        return {"no_reads", by + " the cluster had served writes, but not the reads after them"};
    if (const Step* request = administrator_.unfinished())
        return {"open_request", fmt::format("{}, '{}' had not taken effect", by, request->text)};
    return {"no_convergence",
            by + " the cluster had not converged because " + convergence(cluster_)};
}

Finding stall_finding(std::string id, const std::string& problem, kv::Cluster& cluster) {
    const std::string sentence = problem + ": " + describe(cluster);
    return found_now(make_finding(Verdict::liveness, std::move(id), sentence), cluster.world());
}

Finding relapse_finding(std::string id, const std::string& problem, kv::Cluster& cluster) {
    const std::string now = to_text(cluster.world().now());
    return stall_finding(std::move(id), "the cluster had recovered, but by " + now + ", " + problem,
                         cluster);
}

std::string healing_words(Time healed, const kv::Cluster& cluster) {
    const NodeSet down = cluster.servers() - cluster.up();
    const bool is_lossy = cluster.world().network_effects().lost > 0;
    return fmt::format("all faults were healed by {}{}{}", to_text(healed),
                       is_lossy ? ", apart from the setup's network loss" : "",
                       down.is_empty() ? "" : ", with " + list_of(down) + " down at the end");
}

// Returns the finding for a cluster that has missed its deadline. The finding also gets the facts
// that may excuse the stall, such as lost disks, or rounds that outlast the election timeout. The
// judge's table decides whether they do.
Finding LivenessPhase::failure() const {
    const auto [variant, problem] = what_is_missing();
    Finding finding = stall_finding(fmt::format("recovery.{}", variant),
                                    healing_words(began_, cluster_) + ", but " + problem, cluster_);
    for (const NodeId id : missing_members()) finding.servers.push_back(id);
    // The cluster must serve clients even if the guest doesn't report its members. Unknown members
    // can only excuse what comes later, such as convergence.
    const bool needs_members =
        clients_.are_done() && !cluster_.safety().findings().has({raft::Evidence::members});
    // A member that refuses to start is no stall, so none of these facts may excuse it.
    if (missing_members().is_empty())
        finding.facts = facts_of_stall(cluster_) | facts_of_elections() |
                        raft::Facts{{raft::FindingFact::members_unknown, needs_members}};
    return finding;
}

}  // namespace whitewater::scenarios
