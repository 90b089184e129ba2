// Attacks that span several terms. Independent random choices for each term would rarely produce
// them.
#include "scenarios/search/swarm/opponent/opponent.hpp"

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

void bring_leader_back(Script& script) {
    const Draws draws = script.draw();
    const NodeId first = script.position.leader;
    const NodeSet alone = NodeSet::of(first);
    const NodeSet voters = script.position[first].voters;
    const std::uint32_t minority = voters.size() - script.position.majority_for(first);
    const NodeSet few = script.random_superset(alone, voters, minority);
    const NodeSet others = voters - few;
    const NodeId rival = script.one_of(others);
    const bool holds_answers = few != alone && draws["late answers"].one_in(2);
    // A slow first leader is still writing the entries that get replaced.
    const bool is_slow = draws["slow disk"].one_in(3);
    script.connect_only(few);
    if (is_slow) script.delay_syncs(first, script.timeout() * 2);
    if (holds_answers)
        script.add("hold append_entries_reply from {} to {}", names_of(few - alone),
                   name_of(first));
    write_to(few, is_slow ? 5 : draws["writes"].between(1, 5), script);

    elect_among(others, rival, script);
    const bool overwrites = is_slow || draws["overwrites"].one_in(2);
    if (overwrites && script.may_use(Feature::snapshots)) {
        write_to(others, 0, script);
        script.add("snapshot {}", name_of(rival));
    }
    write_to(overwrites ? others | alone : NodeSet::of(rival), draws["own writes"].between(0, 1),
             script);

    elect_among(overwrites ? others : voters - NodeSet::of(rival), first, script);
    if (!overwrites) {  // Figure 8 of the paper
        script.wait_up_to(script.trip() * 2);
        return elect_among(voters - alone, rival, script);
    }
    const NodeSet group =
        script.random_superset(alone, others | alone, minority + (is_slow ? 1 : 0));
    if (is_slow) script.delay_syncs(first, script.timeout());
    write_to(group, 1, script);
    if (holds_answers) {
        script.add("cut {} -> {} for {}", name_of(first), names_of(few - alone),
                   to_text(script.trip()));
        script.connect_only(group | few);
        script.add("release");
        script.wait(script.trip() / 2);
    }
    elect_among(voters - group, script.one_of(others - group), script);
}

void bring_leader_back_to_follow(Script& script) {
    const Draws draws = script.draw();
    const NodeId first = script.position.leader;
    const NodeSet others = script.servers() - NodeSet::of(first);
    const NodeId rival = script.one_of(script.position[first].voters & others);
    script.add("hold append_entries_reply from {} to {}", names_of(script.servers()),
               name_of(first));
    script.write(first, Script::Answer::ignored);
    script.wait(script.trip());
    script.connect_only(NodeSet::of(first));
    if (script.may_use(Feature::membership)) interrupt_change(script);
    write_to(NodeSet::of(first), draws["writes"].between(0, 3), script);

    elect_among(others, rival, script);
    write_to(others, draws["own writes"].between(1, 3), script);
    if (script.may_use(Feature::snapshots)) script.add("snapshot {}", name_of(rival));
    write_to(script.servers(), 0, script);
    script.add("release");
    script.delay_syncs(first, script.timeout());
    write_to(script.servers(), 1, script);
}

void depose_unnoticed(Script& script) {
    const Draws draws = script.draw();
    const NodeId old = script.position.leader;
    const NodeSet others = script.servers() - NodeSet::of(old);
    if (others.is_empty()) return;
    const std::string links = fmt::format("from {} to {}", names_of(others), name_of(old));
    const std::string lasting = to_text(script.timeout() * 3);
    const bool is_partial = draws["partial"].one_in(4);
    if (!is_partial) script.add("hold append_entries_reply {}", links);
    if (!script.has_leases() && draws["frozen"].one_in(2))
        script.add("clock {} freezes for {}", name_of(old), lasting);
    script.read(old, Script::Answer::ignored);
    script.wait(script.trip() + script.setup().raft.heartbeat * draws["rounds"].between(0, 1));
    script.add("cut {} -> {} for {}", name_of(old),
               is_partial ? name_of(script.one_of(others)) : names_of(others), lasting);
    for (const char* kind : {"append_entries", "request_vote"})
        script.add("drop {} {} for {}", kind, links, lasting);
    if (script.has_leases()) {
        script.wait(script.setup().raft.election.min * draws["late"].any_of({0, 3}) / 4);
        script.add("release");
    }
    script.add("await leader among {} within {}", names_of(others), to_text(script.timeout() * 2));
    script.write(nobody, Script::Answer::awaited);
    script.read(old, Script::Answer::ignored);
    script.wait(script.trip() / 2);
    script.add("release");
    script.wait(script.trip());
    script.add("heal");
    script.position.replicate(script.servers());
}

void restart_under_lease(Script& script) {
    const NodeId old = script.position.leader;
    const NodeSet followers = script.position.followers_of(old);
    const NodeId rival = script.one_of(followers);
    const std::string all = names_of(script.servers());
    script.add("hold request_vote from {} to {}", name_of(rival), all);
    script.add("cut {} -> {} for {}", name_of(old), name_of(rival), to_text(script.timeout() * 2));
    script.wait(script.timeout() + script.trip());
    script.connect_only(followers | NodeSet::of(rival));
    script.reboot(followers - NodeSet::of(rival));
    script.add("release");
    script.elect(rival);
    read_from_old_leader(script);
    script.position.replicate(followers);
}

void leave_change_open(Script& script) {
    const NodeId first = script.position.leader;
    const NodeSet voters = script.position[first].voters;
    const NodeSet learners = script.servers() - voters;
    script.connect_only(NodeSet::of(first));
    if (script.setup().learners > 0 && voters.size() % 2 == 1)
        script.add("add n{} for 1ms", script.setup().nodes + 1);
    else
        interrupt_change(script);
    script.wait(script.trip());
    const NodeSet others = voters - NodeSet::of(first);
    elect_among(others, script.one_of(others), script);
    const NodeId rival = script.position.leader;
    if (others.size() < 3 || script.draw().one_in(3))
        return write_to(learners | NodeSet::of(rival), 1, script);
    script.position[rival].voters = others;
    const NodeSet group =
        script.random_superset(NodeSet::of(rival), others, script.position.majority_for(rival));
    script.connect_only(group);
    script.add("remove {} for 1ms", name_of(first));
    write_to(group, 1, script);
    elect_among(script.servers() - group, first, script);
}

// With the voters n1 n2 n3, adding n4 and n5 allows two disjoint majorities: n2 n3 of the old
// voters, and n1 n4 n5 of the new. With five voters, removing two allows n3 n4 n5 and n1 n2.
void campaign_with_old_members(Script& script) {
    script.elect(script.one_of(NodeSet::first(script.setup().nodes)));
    const NodeId first = script.position.leader;
    const NodeSet leader = NodeSet::of(first);
    const NodeSet before = script.position[first].voters;
    const NodeId slow = script.one_of(before - leader);
    const NodeSet rivals =
        script.random_superset(NodeSet::of(slow), before - leader, before.size() / 2 + 1);
    const std::uint32_t changes = rivals.size() - (before - rivals).size() + 1;
    const NodeSet added = script.random_superset({}, script.servers() - before, changes);
    const NodeSet removed =
        script.random_superset({}, rivals - NodeSet::of(slow), changes - added.size());
    if ((before - removed).size() < script.fewest_voters()) return;
    const Duration change = two_digits(script.round() * 8);
    script.add("apply {} slow by {}", names_of(rivals),
               to_text(change * changes + script.timeout() * 8));
    for (const NodeId id : added | removed) {
        script.add("{} {} for {}", added.contains(id) ? "add" : "remove", name_of(id),
                   to_text(change));
        script.wait(change);
    }
    script.add("partition {} | {}", names_of(rivals), names_of(script.servers() - rivals));
    script.write(first, Script::Answer::awaited);
    script.wait(script.timeout() * 3);
    script.write(slow, Script::Answer::awaited);
}

// All servers restart first, so that none refuses a vote because it has recently heard from a
// leader.
void race_candidates(Script& script) {
    const Draws draws = script.draw();
    const NodeSet voters = script.position[script.position.leader].voters;
    const NodeId slow = script.one_of(voters);
    const NodeId fast = script.one_of(voters - NodeSet::of(slow));
    const NodeSet others = voters - NodeSet::of(slow, fast);
    const std::string all = names_of(script.servers());
    const std::string timeout = to_text(script.timeout());
    const bool is_behind = !script.setup().raft.pre_vote && draws["behind"].one_in(2);
    if (is_behind) write_to(script.servers() - NodeSet::of(slow), 1, script);
    script.repair();
    script.reboot(script.servers());
    script.hasten_election(slow);
    script.add("await {0} is candidate within {1}\nhold request_vote from {0} to {2}",
               name_of(slow), timeout, all);
    if (is_behind)  // the loser must follow the winner, but get none of its entries
        script.add(
            "hold request_vote from {0} to {1}\ndrop append_entries_reply from {1} to {0} "
            "for {2}",
            name_of(fast), name_of(slow), timeout);
    else
        script.add("hold append_entries from {} to {} for {}", name_of(fast), all, timeout);
    script.hasten_election(fast);
    script.add("await {} is leader within {}", name_of(fast), timeout);
    if (draws["restart"].one_in(3)) script.reboot(others);
    if (draws["timeout"].one_in(2))
        for (const NodeId id : others) script.hasten_election(id);
    script.wait_up_to(script.trip() / 2);
    script.add("release request_vote from {0} to {0}", all);
    script.wait(script.trip());
    script.position.previous = slow;
    script.position.leader = fast;
    script.write(slow, Script::Answer::awaited);
}

}  // namespace whitewater::scenarios
