// Turns requests into inputs for leaders, and decides when they are done.
#include "scenarios/run/faults/administrator.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "scenarios/language/print/print.hpp"
#include "scenarios/run/setup/cluster_settings.hpp"
#include "sim/chaos/draw.hpp"

namespace whitewater::scenarios {

using Kind = Administration::Kind;
using raft::Configuration;

namespace {

constexpr std::uint64_t timer = 1;  // the cluster calls with 0
constexpr const char* no_leader = "there was no leader to ask";

Configuration target_of(const Request& request, const Configuration& current) {
    const NodeSet who = request.who;
    const NodeSet voters = current.new_voters();
    const NodeSet learners = current.learners();
    if (request.kind == Kind::members)
        return Configuration(who, (learners - request.leaving) | request.learners);
    if (request.kind == Kind::remove) return Configuration(voters - who, learners - who);
    if (request.kind == Kind::add_learner) return Configuration(voters - who, learners | who);
    return Configuration(voters | who, learners);
}

// Large clusters tend to shrink, and small ones to grow.
Request change_of_one(const kv::Cluster& cluster, Key key) {
    const NodeSet who = sim::choose_nodes(cluster.servers(), 1, key.with("who"));
    const bool is_unusual = chance(key.with("how"), Ratio::percent(25));
    if (cluster.configuration().voters().contains(who.lowest()))
        return {is_unusual ? Kind::add_learner : Kind::remove, who};
    if (cluster.configuration().learners().contains(who.lowest()))
        return {is_unusual ? Kind::remove : Kind::promote, who};
    return {is_unusual ? Kind::add_learner : Kind::add, who};
}

Request random_request(ChaosRequest::Kind kind, const kv::Cluster& cluster, Key key) {
    if (kind == ChaosRequest::Kind::one_member) return change_of_one(cluster, key);
    if (kind == ChaosRequest::Kind::any_members) {
        const std::uint64_t count = uniform(key.with("how many"), 1, cluster.servers().size());
        return {Kind::members, sim::choose_nodes(cluster.servers(), count, key.with("who"))};
    }
    const NodeSet leader = NodeSet::of(cluster.leader(cluster.servers()).value_or(nobody));
    const NodeSet others = cluster.configuration().new_voters() - leader;
    return {Kind::transfer, sim::choose_nodes(others, 1, key.with("who"))};
}

// A leader uses a configuration before it is committed (§4.1), so its voters count, too.
NodeSet possible_successors(const kv::Cluster& cluster) {
    const NodeSet committed = cluster.configuration().new_voters();
    const std::optional<NodeId> leader = cluster.leader(cluster.servers());
    return leader ? committed | cluster.membership().used_by(*leader).new_voters() : committed;
}

sim::Seq announce(const Request& request, kv::Cluster& cluster) {
    const kv::RequestKind kind = request_kind(request.kind);
    cluster.requested(kv::wishes_of(kind, request.who, request.learners));
    return cluster.emitter().emit_request(
        print_request(request.kind, print_members(request.who, request.learners), request.lasting),
        kind, Configuration(request.who, request.learners), request.lasting);
}

EmptyStep without_effect(const Step& step, std::string reason) {
    return {fmt::format("'{}' never took effect", step.text), std::move(reason), step.at,
            "no_effect", step.text};
}

}  // namespace

Administrator::~Administrator() {
    cluster_.monitor().notify(nullptr);
    cluster_.world().cancel_calls(*this);
}

void Administrator::submit(const Request& request) {
    Job job{request};
    job.event = announce(request, cluster_);
    demoted_ = demoted_ | request.learners;
    if (request.lasting) job.ends = cluster_.world().now() + *request.lasting;
    jobs_.push_back(job);
    work();
}

bool Administrator::submit_random(ChaosRequest::Kind kind, Duration lasting, Key key,
                                  NodeSet learners) {
    Request request = random_request(kind, cluster_, key);
    request.lasting = lasting;
    request.learners = learners - request.who;
    if (request.kind == Kind::add_learner && lacking_.contains(Feature::learners))
        request.kind = (request.who & cluster_.configuration().members()).is_empty() ? Kind::add
                                                                                     : Kind::remove;
    if (request.who.is_empty() || is_fulfilled(request) || !obstacle(request).empty()) return false;
    if (refuse(request)) return false;
    const bool has_leader = cluster_.leader_count() > 0;
    submit(request);
    return has_leader;
}

// The trace has the seed, so the shrinker can move the step without changing what it does.
const char* Administrator::operate(NodeId id, const std::string& name,
                                   std::optional<std::uint64_t> seed, Key key) {
    if (!cluster_.view(id).is_up) return "is down";
    if (cluster_.world().is_paused(id)) return "is paused";
    if (name.empty()) {
        if (cluster_.view(id).applied == raft::Index{}) return "has applied nothing";
        announce({Kind::snapshot, NodeSet::of(id)}, cluster_);
        cluster_.take_snapshot(id);
        return nullptr;
    }
    if (!lacking_.contains(Feature::own_raft))
        return "runs Whitewater's own Raft, which declares no operations";
    if (!seed) seed = uniform(key.with("operation").with(id.value), 1, 999);
    cluster_.emitter().emit_request(print_operation(name, name_of(id), seed),
                                    kv::RequestKind::operation, Configuration(NodeSet::of(id)));
    cluster_.ask(id, raft::Operate{as_bytes(name), Key(*seed).with(name).bits()});
    return nullptr;
}

// A server keeps its disk, so this is as safe as any restart. It may learn of an earlier removal
// only after it was added again, and then leaves once more.
void Administrator::restart_members() {
    sim::World& world = cluster_.world();
    const std::optional<NodeId> leader = cluster_.leader(cluster_.servers());
    const NodeSet members =
        (leader ? cluster_.membership().used_by(*leader) : cluster_.configuration()).members();
    const NodeSet wanted =
        (cluster_.departed() & (members | newcomers())) - world.lost_disks().all();
    if (wanted.is_empty() || world.now() < next_restart_) return;
    next_restart_ = world.now() + cluster_.settings().raft.heartbeat;
    cluster_.note_failures([&] { world.inject(sim::OnMachines{wanted, Restart{}}); });
}

void Administrator::act(std::uint64_t what) {
    if (what == timer) is_timer_set_ = false;
    work();
}

void Administrator::work() {
    sim::World& world = cluster_.world();
    const sim::Seq cause = world.current_cause();
    bool is_queue_busy = false;
    for (auto job = jobs_.begin(); job != jobs_.end();) {
        world.set_cause(job->event);
        const bool is_over = (job->lasting || !is_queue_busy) && advance(*job);
        is_queue_busy = is_queue_busy || (!is_over && !job->lasting);
        job = is_over ? jobs_.erase(job) : job + 1;
    }
    world.set_cause(cause);
    cluster_.monitor().notify(jobs_.empty() ? nullptr : this);
    if (jobs_.empty() || std::exchange(is_timer_set_, true)) return;
    world.call_at(world.now() + cluster_.settings().raft.heartbeat, *this, timer);
}

// Returns true if the job is over.
bool Administrator::advance(Job& job) {
    const bool has_begun = std::exchange(job.has_begun, true);
    // `members n1 n2` keeps the learners, but not the voter n3 if a Raft demotes that on its way
    // out. While other changes are under way, one of those may have made it a learner.
    if (!has_begun && !cluster_.membership().is_changing())
        job.leaving = cluster_.configuration().voters() - job.who;
    if (std::ranges::any_of(jobs_, [&](const Job& other) {
            return &other != &job && other.has_begun && other.kind != Kind::transfer;
        }))
        job.leaving = {};
    if (is_fulfilled(job)) {
        if (has_begun || job.kind == Kind::transfer) note_effect(job);
        return end(job, "there was nothing to change");
    }
    if (cluster_.world().now() > job.ends) return end(job, no_leader);
    if (std::string why = obstacle(job); !why.empty()) return end(job, std::move(why));
    if (const auto feature = refuse(job)) return end(job, std::string(row_of(*feature).if_lacking));
    for (const NodeId id : ((job.who | job.learners) & cluster_.world().lost_disks().all())) {
        if (job.kind == Kind::remove || cluster_.replace(id)) continue;
        if (job.step != nullptr) refused_servers_ = refused_servers_ | job.who | job.learners;
        return end(job, name_of(id) + " had lost its disk, and its old vote could still count");
    }
    if (cluster_.world().now() < job.next_try) return false;
    // n3 has the lowest priority, so each try only deposes the leader. The cluster must still
    // recover, and it can't while that goes on. See Cases.test_transfer_against_priorities.
    if (cluster_.settings().traits.has_priorities && elections_begun_by(job) >= 3) {
        has_given_up_transfer_ = true;
        return end(job, name_of(job.who.lowest()) + " lost three elections");
    }
    ask_leaders(job);
    return false;
}

int Administrator::elections_begun_by(const Job& job) const {
    const bool has_risen =
        job.term_at_try && cluster_.view(job.who.lowest()).term > job.term_at_try;
    return job.lost_elections + (has_risen ? 1 : 0);
}

bool Administrator::has_outvoted_transfer() const {
    return has_given_up_transfer_ || std::ranges::any_of(jobs_, [&](const Job& job) {
               return !is_fulfilled(job) && elections_begun_by(job) > 0;
           });
}

void Administrator::ask_leaders(Job& job) {
    const sim::World& world = cluster_.world();
    const NodeSet lost = world.lost_disks().all();
    for (const NodeId id : cluster_.servers()) {
        if (!cluster_.is_leader(id) || world.is_paused(id)) continue;
        if (job.lasting) note_effect(job);
        if (job.kind == Kind::transfer) {
            // A leader takes no commands while it tries, so clients need a pause between the tries.
            job.next_try = world.now() + cluster_.settings().raft.election_max * 3;
            job.lost_elections = elections_begun_by(job);
            job.term_at_try = cluster_.view(job.who.lowest()).term;
            cluster_.ask(id, raft::TransferLeadership{job.who.lowest()});
            continue;
        }
        const Configuration current = cluster_.membership().used_by(id);
        // During `members n2 n3 learners n1`, a guest lists n1 only as an old voter. The target of
        // the next request must not remove it.
        const NodeSet future_learners = (current.old_voters() - current.new_voters()) & demoted_;
        const Configuration target = target_of(
            job, Configuration(current.new_voters(), current.learners() | future_learners));
        if (!((target.members() - current.members()) & lost).is_empty()) continue;  // see replace()
        if (!target.is_met_by(cluster_.servers() - lost)) continue;
        if (target.voters().is_empty() || lacking_for(current, target)) continue;
        removed_ = removed_ | (current.members() - target.members());
        using enum raft::ChangeMembers::Method;
        cluster_.ask(
            id, raft::ChangeMembers{target, job.kind == Kind::members ? joint : single_server});
    }
}

bool Administrator::is_fulfilled(const Request& request) const {
    if (request.kind == Kind::transfer)
        return cluster_.leader(cluster_.servers()) == request.who.lowest();
    return target_of(request, cluster_.configuration()) == cluster_.configuration();
}

std::string Administrator::obstacle(const Request& request) const {
    const Configuration& current = cluster_.configuration();
    const NodeSet lost = cluster_.world().lost_disks().all() & current.members();
    const auto about = [](NodeSet nodes, const char* what) {
        return name_of(nodes.lowest()) + what;
    };
    if (cluster_.is_being_forced()) return "quorum-loss recovery had not finished yet";
    if (const NodeSet gone = (request.who | request.learners) - cluster_.servers();
        !gone.is_empty())
        return about(gone, " was lost in quorum-loss recovery; add a spare");
    if (request.kind == Kind::transfer && !(request.who - possible_successors(cluster_)).is_empty())
        return about(request.who, " was not a voter");
    if (request.kind == Kind::promote && !(request.who - current.members()).is_empty())
        return about(request.who - current.members(), " was not a learner; write 'add'");
    const Configuration target = target_of(request, current);
    const NodeSet needed =
        request.kind == Kind::transfer ? request.who : target.voters() - current.voters();
    if (!(needed & lost).is_empty())
        return about(needed & lost, " had lost its disk; remove it, and add it again");
    if (target.voters().is_empty()) return "no voter would be left";
    return target.is_met_by(cluster_.servers() - lost) ? "" : "no majority would have intact disks";
}

// Returns a feature that this change needs and the Raft lacks.
std::optional<Feature> Administrator::lacking_for(const Configuration& current,
                                                  const Configuration& target) const {
    const NodeSet added = target.members() - current.members();
    const std::pair<Feature, bool> uses[] = {
        {Feature::reused_ids, !(added & removed_).is_empty()},
        {Feature::replacement,
         !(added & removed_ & cluster_.world().lost_disks().all()).is_empty()},
        {Feature::demotion, !(target.learners() & current.voters()).is_empty()},
        {Feature::single_voter, target.voters().size() == 1},
        {Feature::two_voters, target.voters().size() == 2}};
    for (const auto& [feature, is_used] : uses)
        if (is_used && lacking_.contains(feature)) return feature;
    return std::nullopt;
}

// Returns the lacking feature for which the request must be given up, if any, and notes that.
std::optional<Feature> Administrator::refuse(const Request& request) {
    if (request.kind == Kind::transfer) return std::nullopt;
    const Configuration& current = cluster_.configuration();
    const std::optional<Feature> feature = lacking_for(current, target_of(request, current));
    if (!feature) return std::nullopt;
    avoided_.insert(*feature);
    if (request.step != nullptr)
        refused_servers_ = refused_servers_ | request.who | request.learners;
    return feature;
}

// In a `repeat` block, one round is enough.
void Administrator::note_effect(const Job& job) {
    if (job.step != nullptr) effective_lines_.insert(job.step->at.line);
}

// Returns true. The reason counts only if the step never has an effect.
bool Administrator::end(const Job& job, std::string reason) {
    if (job.step != nullptr) empty_.push_back(without_effect(*job.step, std::move(reason)));
    return true;
}

bool Administrator::has_timed_requests() const {
    return std::ranges::any_of(jobs_, [](const Job& job) { return job.lasting.has_value(); });
}

const Step* Administrator::unfinished() const {
    for (const Job& job : jobs_)
        if (!job.lasting && !is_fulfilled(job)) return job.step;
    return nullptr;
}

NodeSet Administrator::newcomers() const {
    NodeSet needed;
    for (const Job& job : jobs_)
        if (job.kind != Kind::remove) needed = needed | job.who | job.learners;
    return needed;
}

void Administrator::give_up() {
    empty_ = empty_steps();
    jobs_.clear();
}

std::vector<EmptyStep> Administrator::empty_steps() const {
    std::vector<EmptyStep> steps = empty_;
    for (const Job& job : jobs_)
        if (job.lasting && job.step != nullptr)
            steps.push_back(without_effect(*job.step, no_leader));
    std::erase_if(
        steps, [this](const EmptyStep& step) { return effective_lines_.contains(step.at.line); });
    if (const Step* step = unfinished())
        steps.push_back(without_effect(*step, "the steps ended before it was complete"));
    return steps;
}

}  // namespace whitewater::scenarios
