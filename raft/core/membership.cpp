// Membership changes (§4): one server at a time, or any number by joint consensus.
#include "raft/core/raft.hpp"

namespace whitewater::raft {

namespace {

// Returns the next configuration on the way to the target. A majority of one and a majority of the
// other always share a server:
//
//     a new server       n1 n2 n3   =>   n1 n2 n3, learners n4     §4.2.1
//     single_server      n1 n2 n3   =>   n1 n2 n3 n4               §4.1
//     joint              n1 n2 n3   =>   n1 n2 n3 -> n4 n5 n6      §4.3
Configuration step_towards(const Configuration& current, const ChangeMembers& request) {
    const NodeSet voters = current.voters();
    const NodeSet added = request.target.voters() - voters;
    const NodeSet removed = voters - request.target.voters();
    const NodeSet learners = request.target.learners() | added;
    const bool has_strangers = !(added - current.learners()).is_empty();
    if (has_strangers || voters == request.target.voters()) return Configuration(voters, learners);
    if (request.method == ChangeMembers::Method::joint)
        return Configuration(request.target.voters(), learners, voters);
    if (!added.is_empty()) return Configuration(voters | NodeSet::of(added.lowest()), learners);
    return Configuration(voters - NodeSet::of(removed.lowest()), learners);
}

}  // namespace

// -- The leader's side ----------------------------------------------------------------------------

void Raft::change_members(const ChangeMembers& request) {
    auto* leading = std::get_if<Leader>(&role_);
    if (leading == nullptr || leading->transfer || request.target.voters().is_empty()) return;
    if (!is_settled(*leading) || configuration().is_joint()) return;
    if (!configuration().voters().contains(settings_.self)) return;  // it is about to retire
    const Configuration next = step_towards(configuration(), request);
    if (next == configuration()) return;
    if (!have_caught_up(*leading, next.voters() - configuration().voters())) return;
    append_configuration(*leading, next);
    for (NodeId peer : peers_) replicate(*leading, peer);
    confirm_reads(*leading);
}

// Returns true if no server can be elected with an older or a competing configuration. For that,
// the latest one must be committed (§4.1), and so must an entry of this term.
//
// The dissertation lacks the second condition (Ongaro, "bug in single-server membership changes",
// raft-dev, 2015). Say that n1 to n4 are the voters. n1 removes n2, but tells nobody. n2 is
// elected, removes n1, and commits that with n3. Now n1 can be elected by n4, and overwrites that
// entry. If n2 first commits its no-op, n4 has that, too, and refuses its vote.
bool Raft::is_settled(const Leader& leading) const {
    return commit_ >= configurations_.latest().id.index && commit_ >= leading.first_own;
}

// §4.2.1. A voter that is far behind, or down, could stop all commits.
bool Raft::have_caught_up(const Leader& leading, NodeSet learners) const {
    const LocalTime recently = now_ - settings_.election_max;
    for (NodeId id : learners)
        if (!leading.followers[id.value].catch_up().has_reached(recently)) return false;
    return true;
}

// A server that returns starts with a new Progress, because it may have a new disk. Replies from
// before its removal may still be on their way, so a new round tells the later ones apart.
void Raft::append_configuration(Leader& leading, const Configuration& next) {
    const NodeSet added = next.members() - configuration().members();
    if (!added.is_empty()) next_round(leading);
    add_followers(leading, added);
    if (peers_.is_empty()) leading.heartbeat_due = now_ + settings_.heartbeat;
    append_to_log({hard_state_.term, EntryKind::configuration, next.bytes()});
    if (peers_.is_empty()) leading.heartbeat_due = LocalTime::never();
}

// Drops a reply and returns true if it answers a request from before its sender was added. It may
// acknowledge entries that went with an old disk, and the leader would never send them again.
bool Raft::drop_reply_of_earlier_life(const Leader& leading, NodeId from, std::uint64_t round) {
    if (round >= leading.followers[from.value].first_round()) return false;
    drop(from, DropReason::stale_reply);
    return true;
}

// §4.3. Any leader does this at its next heartbeat, even if another one began the change.
void Raft::leave_joint_configuration(Leader& leading) {
    const Configuration joint = configuration();
    if (joint.is_joint() && is_settled(leading))
        append_configuration(leading, Configuration(joint.new_voters(), joint.learners()));
}

// §4.2.2. A leader that removes itself goes on, without counting itself, until that is committed.
// Then it wakes the voter with the longest log, so that nobody has to wait for a timeout.
void Raft::retire(Leader& leading) {
    const auto match_of = [&leading](NodeId id) { return leading.followers[id.value].match(); };
    NodeId successor = configuration().voters().lowest();
    for (NodeId voter : configuration().voters())
        if (match_of(voter) > match_of(successor)) successor = voter;
    send<TimeoutNow>(successor).term = hard_state_.term;
    become_follower(nobody);
}

// -- Every server ---------------------------------------------------------------------------------

[[gnu::noinline]] void Raft::use_latest_configuration() {
    peers_ = configuration().members() - NodeSet::of(settings_.self);
    Observation& configured = observe(ObservationKind::configured);
    configured.entry = configurations_.latest().id;
    configured.configuration = configuration();

    const Role before = role();
    is_learner_ = (configuration().learners() - configuration().voters()).contains(settings_.self);
    if (role() != before) observe(ObservationKind::role_changed).peer = leader();
}

// Returns true if the server may start an election. §4.2.2, Figure 4.6: until its removal is
// committed, it may have the only log that can win.
bool Raft::may_stand() const {
    if (log_.last() < settings_.joins_after) return false;
    if (configuration().voters().contains(settings_.self) || blocks_candidate_) return true;
    const Index changed = configurations_.latest().id.index;
    return changed > commit_ &&
           configurations_.at(previous(changed)).configuration.voters().contains(settings_.self);
}

}  // namespace whitewater::raft
