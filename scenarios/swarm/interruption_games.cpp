// Starts procedures of several steps, such as a transfer or a snapshot, and interrupts them.
#include "scenarios/swarm/opponent.hpp"

namespace whitewater::scenarios {

namespace {

NodeSet voting_followers(const Script& script) {
    return script.position.followers_of(script.position.leader);
}

// Breaks off whatever the leader is doing with this server.
void interrupt_exchange(Script& script, NodeId peer) {
    const NodeSet leader = NodeSet::of(script.position.leader);
    const Draws draws = script.draw();
    if (draws["on arrival"].one_in(2)) script.wait_up_to(script.trip());
    if (draws["by a crash"].one_in(2))
        script.reboot(draws["leader"].one_in(3) ? leader : NodeSet::of(peer));
    else
        script.connect_only(
            draws["alone"].one_in(2) ? leader : (script.reached() - NodeSet::of(peer)) | leader);
}

}  // namespace

// Adds a request for a random change of members, and waits only so long that later steps hit it in
// a random phase. It prefers the most dangerous changes: those that give a majority to the servers
// that the leader still reaches.
void interrupt_change(Script& script) {
    const Draws draws = script.draw();
    // This is a reference, so that the script expects the new voters from here on.
    NodeSet& voters = script.position[script.position.leader].voters;
    const NodeSet absent = voters - script.reached();
    const NodeSet newcomers = script.reached() - voters;
    const bool may_demote = script.may_use(Feature::learners) && script.may_use(Feature::demotion);
    NodeSet new_voters = voters;
    using enum Administration::Kind;
    Administration::Kind kind = members;
    NodeSet who;
    NodeSet demoted;
    if (script.may_use(Feature::joint_consensus) && draws["joint"].one_in(3)) {
        const NodeSet choices = draws["anybody"].one_in(3) ? script.servers() : script.reached();
        new_voters = script.random_superset({}, choices, draws.between(1, choices.size() + 1));
        who = new_voters;
        if (may_demote && draws["demotes"].one_in(2)) demoted = voters - new_voters;
    } else if (!newcomers.is_empty() && draws["grows"].one_in(2)) {
        new_voters = voters | script.random_superset({}, newcomers, draws.between(1, 2));
        kind = add;
        who = new_voters - voters;
    } else {
        const NodeSet choices = absent.is_empty() || draws["anybody"].one_in(4) ? voters : absent;
        new_voters = voters - script.random_superset({}, choices, draws.any_of({1U, 1U, 2U}));
        kind = may_demote && draws["demotes"].one_in(4) ? add_learner : remove;
        who = voters - new_voters;
    }
    if (new_voters.size() < script.fewest_voters()) return;
    voters = new_voters;
    // Each further heartbeat takes the change into its next phase.
    const Duration lasting =
        script.setup().raft.heartbeat * draws["phases"].any_of({0, 0, 1, 2, 4}) + milliseconds(1);
    if (kind == members)
        script.change_members(who, demoted, lasting);
    else
        script.request(kind, who, lasting);
    script.wait(lasting);
}

// Adds up to three joint changes that turn most voters into learners, each with a read in its
// middle, and then a change back. Such a read needs a majority of the old voters, too. It adds
// nothing if the Raft lacks a feature for that.
void read_during_demotions(Script& script) {
    for (const Feature needed : {Feature::joint_consensus, Feature::learners, Feature::demotion})
        if (!script.may_use(needed)) return;
    const NodeId leader = script.position.leader;
    const NodeSet voters = script.position[leader].voters;
    const NodeSet few = script.random_superset(NodeSet::of(leader), voters, script.fewest_voters());
    const Duration time_per_change = script.round() * 2;
    for (int round = 0; round < 3 && few != voters; ++round) {
        script.change_members(few, voters - few, milliseconds(1));
        script.wait_up_to(script.trip() * 2);
        script.read(leader, Script::Answer::ignored);
        script.wait(time_per_change);
        script.change_members(voters, {}, time_per_change);
        script.wait(time_per_change);
    }
}

// Adds a transfer of leadership, whose TimeoutNow may arrive after the leader has given up. In a
// random phase, it either breaks the transfer off, or lets the successor win and sends the old
// leader a read, which must not be stale.
void interrupt_transfer(Script& script) {
    const Draws draws = script.draw();
    const NodeId leader = script.position.leader;
    const NodeId heir = script.one_of(voting_followers(script));
    const bool is_late = draws["late"].one_in(3);
    if (!draws["apart"].one_in(3)) script.connect_only(script.servers());
    if (is_late) script.hold(MessageKind::timeout_now, from_to(leader, heir));
    script.transfer_to(heir);
    if (is_late) {  // the leader has given up when the message arrives
        script.wait(script.timeout() * draws["how late"].any_of({3, 6}) / 2);
        script.write(leader, Script::Answer::awaited);
        script.release(MessageKind::timeout_now, from_to(leader, heir));
    }
    const auto phase = draws["phase"].any_of<std::optional<Role>>(
        {std::nullopt, Role::candidate, Role::candidate, Role::leader});
    if (phase) script.await_role(heir, *phase, script.timeout());
    if (draws["fails"].one_in(2)) return interrupt_exchange(script, heir);
    // If the leader has no voting follower, `heir` is any server, and may be the leader itself.
    script.connect_only((script.servers() - NodeSet::of(leader)) | NodeSet::of(heir));
    script.elect(heir);
    read_from_old_leader(script);
    script.position.replicate(script.reached());
}

// Adds steps that leave a follower behind, compact the leader's log, and interrupt the snapshot
// that the follower then needs. If the setup asks for small chunks, the follower also restarts
// between them, and must resume or start over.
void interrupt_snapshot(Script& script) {
    const Draws draws = script.draw();
    const NodeId leader = script.position.leader;
    const NodeSet absent = script.servers() - script.reached();
    const NodeId behind = script.one_of(absent.is_empty() ? voting_followers(script) : absent);
    script.connect_only((script.servers() - NodeSet::of(behind)) | NodeSet::of(leader));
    script.write(leader, Script::Answer::awaited);
    // A transfer in chunks has the most phases, so the kept entries must not make it needless.
    const RaftSettings& raft = script.setup().raft;
    const bool has_chunks = raft.chunk < RaftSettings().chunk;
    for (std::uint64_t i = 0; has_chunks && i < raft.keep && i < 10; ++i)
        script.write(leader, Script::Answer::awaited);
    // This adds no step. It updates the script's guess of which servers have the writes.
    script.position.replicate(script.reached());
    script.snapshot(leader);
    if (draws["late"].one_in(3))
        script.hold(MessageKind::install_snapshot, from_to(leader, behind))
            .nth(1)
            .lasting(script.timeout() * draws.between(1, 3));
    script.connect_only(script.servers());
    script.await_message(
        draws.any_of({MessageKind::install_snapshot, MessageKind::install_snapshot_reply}),
        draws["chunk"].any_of({1U, 1U, 2U, 4U}));
    for (int restarts = draws["restarts"].any_of({1, 4, 8}); has_chunks && restarts > 0;
         --restarts) {
        script.isolate(behind).lasting(script.trip());
        script.wait(script.trip());  // its chunks are durable by then
        script.reboot(NodeSet::of(behind));
        script.await_message(MessageKind::install_snapshot_reply, 2);
    }
    interrupt_exchange(script, behind);
}

// Adds steps that restart a candidate, often before its term is durable, and let it campaign again.
// It then gets the held votes from before the restart, which must not count for the new election.
void interrupt_candidate(Script& script) {
    const NodeId leader = script.position.leader;
    const NodeId candidate = script.one_of(voting_followers(script));
    const auto campaign = [&] {
        script.hasten_election(candidate);
        script.await_role(candidate, Role::candidate, script.timeout() * 2);
    };
    script.connect_only(script.servers());
    // With this disk, no save ends before the restart. So the candidate forgets its new term, and
    // may campaign in the same term again.
    if (!script.draw().one_in(4)) script.inject(candidate, DiskSlow{script.timeout() * 10});
    script.write(leader, Script::Answer::awaited);
    script.position.replicate(script.servers() - NodeSet::of(candidate));
    // Cut off the leader, unless it is the candidate itself, for lack of a follower that votes.
    script.connect_only((script.servers() - NodeSet::of(leader)) | NodeSet::of(candidate));
    campaign();
    script.hold(MessageKind::request_vote_reply, from_to(script.servers(), candidate));
    script.wait(script.trip());
    script.reboot(NodeSet::of(candidate));
    script.inject(candidate, DiskMends{});
    campaign();
    script.release(MessageKind::any, from_to(script.servers(), candidate));
    script.wait(script.trip() * 2);
}

// Some voters miss an election, so their saved vote is for the old leader, which then misses a
// write. They crash while saving a new term, and the old leader asks for their votes in that term.
// The other servers are down meanwhile, so their terms don't change.
void interrupt_voter(Script& script) {
    const Draws draws = script.draw();
    const NodeId stale = script.position.leader;
    const NodeSet followers = voting_followers(script);
    const NodeSet voters = script.random_superset({}, followers, followers.size() / 2);
    if (voters.is_empty()) return;
    const Duration timeout = script.timeout() * 2;
    script.repair();
    script.crash(voters).just_in_case();
    script.reboot(NodeSet::of(stale));
    script.elect(script.one_of(followers - voters));
    script.crash(stale).just_in_case();
    script.restart(voters).just_in_case();
    // The voters come back, and get a write of the new leader, which the old one misses.
    script.wait(script.setup().raft.heartbeat);
    script.write(script.position.leader, Script::Answer::awaited);
    script.wait(script.trip());
    script.position.replicate(followers);
    script.crash(followers - voters).just_in_case();
    // With everyone else down, the voters time out. Their next saves are those of a new term.
    using enum CrashAt::IoAction;
    script.crash(voters, {.at = after_io(draws.one_in(4) ? write : sync, draws.between(1, 3))});
    script.await_role(voters, Role::down, timeout);
    script.restart(stale).just_in_case();
    script.hasten_election(stale);
    script.await_role(stale, Role::candidate, timeout);
    script.restart(voters).just_in_case();
    script.wait(script.trip() * 3);
    script.repair();
}

// Disturbs up to three followers in turn. Each is cut off for an election timeout, after which it
// must not depose the leader needlessly. Or it misses a write and its rejections are lost, so the
// leader must retry by itself.
void interrupt_follower(Script& script) {
    script.connect_only(script.servers());
    for (const NodeId id :
         script.random_superset({}, voting_followers(script), script.draw().between(1, 3))) {
        const bool loses_rejections = script.draw().one_in(3);
        script.isolate(id).lasting(script.trip() +
                                   (loses_rejections ? Duration{} : script.timeout()));
        if (loses_rejections) {
            script.write(script.position.leader, Script::Answer::ignored);
            script.drop(MessageKind::append_entries_reply, from_to(id, Pick::all))
                .lasting(script.timeout() * 2);
        }
        script.wait(script.timeout() * 2);
    }
    script.position.replicate(script.servers());
}

void interrupt_writes(Script& script) {
    const NodeSet followers = script.servers() - NodeSet::of(script.position.leader);
    script.connect_only(script.servers());
    for (std::uint32_t rounds = script.draw().between(1, 5); rounds > 0; --rounds) {
        script.crash(followers, {.at = after_io(CrashAt::IoAction::write)}).just_in_case();
        script.write(script.position.leader, Script::Answer::ignored);
        script.wait(script.trip());
        script.restart(followers).just_in_case();
    }
}

void set_clocks_back(Script& script) {
    script.connect_only(script.servers());
    script.wait(script.round());
    script.inject(script.servers(), ClockStep{script.timeout() * -10});
    if (script.draw().one_in(3)) return script.wait(script.timeout());
    script.isolate(script.position.leader).lasting(script.timeout() * 4);
    script.wait(script.timeout() * 4);
}

void interrupt_replacement(Script& script) {
    const Duration timeout = script.timeout() * 4;
    script.repair();
    script.await(Converged{}, timeout);
    const Who replaced = script.let("replaced", Pick::follower);
    script.hold(MessageKind::append_entries_reply, from_to(replaced, Pick::leader));
    script.write(script.position.leader, Script::Answer::awaited);
    script.wait(script.round());
    script.inject(replaced, Wipe{});
    script.request(Administration::Kind::remove, replaced, script.timeout());
    script.wait(script.timeout() + script.trip());
    script.request(Administration::Kind::add, replaced, timeout);
    script.wait_up_to(script.timeout());
    script.release();
}

}  // namespace whitewater::scenarios
