// Attacks that span several terms. Independent random choices for each term would rarely produce
// them.
#include "scenarios/swarm/opponent.hpp"
#include "scenarios/swarm/random_scenario.hpp"

namespace whitewater::scenarios {

void write_to(NodeSet group, std::uint32_t count, Script& script) {
    script.connect_only(group);
    for (; count > 0; --count) script.write(script.position.leader, Script::Answer::ignored);
    script.wait(script.round() + script.trip());
    script.position.replicate(group);
}

namespace {

void elect_among(NodeSet group, NodeId candidate, Script& script) {
    script.connect_only(group | NodeSet::of(candidate));
    script.elect(candidate);
}

}  // namespace

// Adds steps in which a leader's entries reach only a minority, a rival leads for a term, and the
// first leader returns. If the rival hasn't overwritten those entries, this is Figure 8 of the
// paper: the leader must not commit them by counting replicas. Otherwise, its old replies or slow
// syncs may complete now, and must not count for the new entries at the same indexes.
void bring_leader_back(Script& script) {
    const Draws draws = script.draw();
    const NodeId first = script.position.leader;
    const NodeSet alone = NodeSet::of(first);
    const NodeSet voters = script.position[first].voters;
    const std::uint32_t minority_size = voters.size() - script.position.majority_for(first);
    const NodeSet minority_group = script.random_superset(alone, voters, minority_size);
    const NodeSet others = voters - minority_group;
    const NodeId rival = script.one_of(others);
    const bool holds_answers = minority_group != alone && draws["late answers"].one_in(2);
    // A slow first leader is still writing the entries that get replaced.
    const bool is_slow = draws["slow disk"].one_in(3);
    script.connect_only(minority_group);
    if (is_slow) script.delay_syncs(first, script.timeout() * 2);
    if (holds_answers)
        script.hold(MessageKind::append_entries_reply, from_to(minority_group - alone, first));
    write_to(minority_group, is_slow ? 5 : draws["writes"].between(1, 5), script);

    elect_among(others, rival, script);
    const bool overwrites = is_slow || draws["overwrites"].one_in(2);
    if (overwrites && script.may_use(Feature::snapshots)) {
        // Let the rival commit its first entry, so that its snapshot covers that index.
        write_to(others, 0, script);
        script.snapshot(rival);
    }
    // The rival either overwrites the first leader's entries, or reaches nobody.
    write_to(overwrites ? others | alone : NodeSet::of(rival), draws["own writes"].between(0, 1),
             script);

    elect_among(overwrites ? others : voters - NodeSet::of(rival), first, script);
    if (!overwrites) {  // Figure 8 of the paper
        script.wait_up_to(script.trip() * 2);
        return elect_among(voters - alone, rival, script);
    }
    // The new entry is durable on only a minority. A slow leader's own copy isn't durable yet, so
    // its group has one more server.
    const NodeSet group =
        script.random_superset(alone, others | alone, minority_size + (is_slow ? 1 : 0));
    if (is_slow) script.delay_syncs(first, script.timeout());
    write_to(group, 1, script);
    if (holds_answers) {
        // The old replies must arrive, but their senders must not get the new entry.
        script.cut(from_to(first, minority_group - alone)).lasting(script.trip());
        script.connect_only(group | minority_group);
        script.release();
        script.wait(script.trip() / 2);
    }
    // A leader without the new entry overwrites it, which exposes a wrong commit.
    elect_among(voters - group, script.one_of(others - group), script);
}

// Adds steps in which a cut-off leader appends entries and perhaps a change of members, which a
// rival then replaces. Back as a follower, it gets the held replies from its own term. It must
// ignore them, and must undo its change.
void bring_leader_back_to_follow(Script& script) {
    const Draws draws = script.draw();
    const NodeId first = script.position.leader;
    const NodeSet others = script.servers() - NodeSet::of(first);
    const NodeId rival = script.one_of(script.position[first].voters & others);
    script.hold(MessageKind::append_entries_reply, from_to(script.servers(), first));
    // This write reaches the followers, and so produces the replies that are held.
    script.write(first, Script::Answer::ignored);
    script.wait(script.trip());
    script.connect_only(NodeSet::of(first));
    if (script.may_use(Feature::membership)) interrupt_change(script);
    write_to(NodeSet::of(first), draws["writes"].between(0, 3), script);

    elect_among(others, rival, script);
    write_to(others, draws["own writes"].between(1, 3), script);
    if (script.may_use(Feature::snapshots)) script.snapshot(rival);
    // Reconnect the first leader, so that it follows the rival before the replies arrive.
    write_to(script.servers(), 0, script);
    script.release();
    script.delay_syncs(first, script.timeout());
    write_to(script.servers(), 1, script);
}

// Adds steps that test for a stale read. The others elect a new leader and write, while the old
// leader hears nothing of it. It then gets a read, and the held replies to its earlier heartbeats.
// Those must neither confirm the read nor extend a lease.
void depose_unnoticed(Script& script) {
    const Draws draws = script.draw();
    const NodeId old_leader = script.position.leader;
    const NodeSet others = script.servers() - NodeSet::of(old_leader);
    if (others.is_empty()) return;
    const Links links = from_to(others, old_leader);
    const Duration lasting = script.timeout() * 3;
    // In the partial variant, no reply is held, and the old leader loses only one follower.
    const bool is_partial = draws["partial"].one_in(4);
    if (!is_partial) script.hold(MessageKind::append_entries_reply, links);
    // With a frozen clock, the old leader doesn't step down for lack of a quorum.
    if (script.may_freeze_clocks() && draws["frozen"].one_in(2))
        script.inject(old_leader, ClockFreeze{}).lasting(lasting);
    script.read(old_leader, Script::Answer::ignored);
    script.wait(script.trip() + script.setup().raft.heartbeat * draws["rounds"].between(0, 1));
    script.cut(from_to(old_leader, is_partial ? Who(script.one_of(others)) : others))
        .lasting(lasting);
    // Either message would tell the old leader of the new term.
    for (const MessageKind kind : {MessageKind::append_entries, MessageKind::request_vote})
        script.drop(kind, links).lasting(lasting);
    if (script.has_leases()) {
        // A leader that counts its lease from the arrival of these replies holds it too long.
        script.wait(script.setup().raft.election.min * draws["late"].any_of({0, 3}) / 4);
        script.release();
    }
    script.await_leader_among(others, script.timeout() * 2);
    script.write(nobody, Script::Answer::awaited);
    script.read(old_leader, Script::Answer::ignored);
    script.wait(script.trip() / 2);
    script.release();
    script.wait(script.trip());
    script.heal();
    script.position.replicate(script.servers());
}

// Adds steps in which the followers that have granted a lease restart, and at once get a rival's
// held vote requests. If they have forgotten the lease, the rival wins while it is still valid, and
// the old leader serves a stale read.
void restart_under_lease(Script& script) {
    const NodeId old_leader = script.position.leader;
    const NodeSet followers = script.position.followers_of(old_leader);
    const NodeId rival = script.one_of(followers);
    script.hold(MessageKind::request_vote, from_to(rival, script.servers()));
    script.cut(from_to(old_leader, rival)).lasting(script.timeout() * 2);
    // Meanwhile, the rival times out, and its vote requests are held.
    script.wait(script.timeout() + script.trip());
    script.connect_only(followers | NodeSet::of(rival));
    script.reboot(followers - NodeSet::of(rival));
    script.release();
    script.elect(rival);
    read_from_old_leader(script);
    script.position.replicate(followers);
}

// Adds steps in which a cut-off leader begins a change of members that nobody hears of. The next
// leader either reaches only learners, or makes a competing change, after which the first leader
// campaigns again. Two such changes must not yield disjoint majorities.
void leave_change_open(Script& script) {
    const NodeId first = script.position.leader;
    const NodeSet voters = script.position[first].voters;
    const NodeSet learners = script.servers() - voters;
    script.connect_only(NodeSet::of(first));
    // The first learner comes right after the voters, so this step promotes it.
    if (script.setup().learners > 0 && voters.size() % 2 == 1)
        script.request(Administration::Kind::add, node(script.setup().nodes + 1), milliseconds(1));
    else
        interrupt_change(script);
    script.wait(script.trip());
    const NodeSet others = voters - NodeSet::of(first);
    elect_among(others, script.one_of(others), script);
    const NodeId rival = script.position.leader;
    if (others.size() < 3 || script.draw().one_in(3))
        return write_to(learners | NodeSet::of(rival), 1, script);
    // The competing change removes the first leader, and reaches only the smallest majority of the
    // remaining voters.
    script.position[rival].voters = others;
    const NodeSet group =
        script.random_superset(NodeSet::of(rival), others, script.position.majority_for(rival));
    script.connect_only(group);
    script.request(Administration::Kind::remove, first, milliseconds(1));
    write_to(group, 1, script);
    elect_among(script.servers() - group, first, script);
}

// Adds steps in which a majority of the old voters applies several changes of members too late, and
// is then cut off. Both sides get a write, and only one may commit it. With the voters n1 n2 n3,
// adding n4 and n5 allows two disjoint majorities: n2 n3 of the old voters, and n1 n4 n5 of the
// new. With five voters, removing two allows n3 n4 n5 and n1 n2.
//
// A rival keeps the old voters because its state machine is slow, or because a crash spares the
// entries of the changes, but not the commit index that came with them.
void campaign_with_old_members(Script& script, const Swarm& swarm) {
    script.elect(script.one_of(NodeSet::first(script.setup().nodes)));
    const NodeId first = script.position.leader;
    const NodeSet leader = NodeSet::of(first);
    const NodeSet old_voters = script.position[first].voters;
    const NodeId slow = script.one_of(old_voters - leader);
    const NodeSet rivals =
        script.random_superset(NodeSet::of(slow), old_voters - leader, old_voters.size() / 2 + 1);
    // After this many changes, the servers outside `rivals` outnumber the rivals that still vote.
    // Additions come first, and removals make up for a lack of further servers.
    const std::uint32_t changes = rivals.size() - (old_voters - rivals).size() + 1;
    const NodeSet added = script.random_superset({}, script.servers() - old_voters, changes);
    const NodeSet removed =
        script.random_superset({}, rivals - NodeSet::of(slow), changes - added.size());
    if ((old_voters - removed).size() < script.fewest_voters()) return;
    const Duration time_per_change = two_digits(script.round() * 8);
    const bool crashes = !swarm.applies_late || script.draw().one_in(2);
    // The delay outlasts all changes and the election after them. A Raft that adopts a
    // configuration only when it applies the entry keeps the old voters that long.
    if (crashes) {
        script.await(Converged{}, script.timeout());
        script.crash(slow);
    } else {
        script.inject(rivals, ApplySlow{time_per_change * changes + script.timeout() * 8});
    }
    for (const NodeId id : added | removed) {
        script.request(
            added.contains(id) ? Administration::Kind::add : Administration::Kind::remove, id,
            time_per_change);
        script.wait(time_per_change);
    }
    if (crashes) script.restart_halfway(slow);
    script.partition(rivals, script.servers() - rivals);
    if (crashes) script.restart(slow).just_in_case();
    script.write(first, Script::Answer::awaited);
    script.wait(script.timeout() * 3);
    script.write(slow, Script::Answer::awaited);
}

// Adds steps in which two servers campaign in one term, and the slow one's requests arrive after
// the fast one has won. The voters must not vote again, even after a restart. All servers restart
// first, so that none refuses a vote because it has recently heard from a leader.
void race_candidates(Script& script) {
    const Draws draws = script.draw();
    const NodeSet voters = script.position[script.position.leader].voters;
    const NodeId slow = script.one_of(voters);
    const NodeId fast = script.one_of(voters - NodeSet::of(slow));
    const NodeSet others = voters - NodeSet::of(slow, fast);
    const NodeSet all_servers = script.servers();
    const Duration timeout = script.timeout();
    // With PreVote, a server whose log is behind would never become a candidate.
    const bool is_behind = !script.setup().raft.pre_vote && draws["behind"].one_in(2);
    if (is_behind) write_to(script.servers() - NodeSet::of(slow), 1, script);
    script.repair();
    script.reboot(script.servers());
    script.hasten_election(slow);
    script.await_role(slow, Role::candidate, timeout);
    script.hold(MessageKind::request_vote, from_to(slow, all_servers));
    if (is_behind) {  // the loser must follow the winner, but get none of its entries
        script.hold(MessageKind::request_vote, from_to(fast, slow));
        script.drop(MessageKind::append_entries_reply, from_to(slow, fast)).lasting(timeout);
    } else {
        // The voters don't hear from the winner, so only their saved vote stops the loser.
        script.hold(MessageKind::append_entries, from_to(fast, all_servers)).lasting(timeout);
    }
    script.hasten_election(fast);
    script.await_role(fast, Role::leader, timeout);
    if (draws["restart"].one_in(3)) script.reboot(others);
    if (draws["timeout"].one_in(2))
        for (const NodeId id : others) script.hasten_election(id);
    script.wait_up_to(script.trip() / 2);
    script.release(MessageKind::request_vote, from_to(all_servers, all_servers));
    script.wait(script.trip());
    script.position.previous = slow;
    script.position.leader = fast;
    // If the loser has wrongly won, too, this write goes to a second leader of the term.
    script.write(slow, Script::Answer::awaited);
}

}  // namespace whitewater::scenarios
