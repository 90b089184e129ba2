// Writes the steps of one term of a scripted attack: an election, the leader's work, and its end.

#include "scenarios/swarm/opponent.hpp"

namespace whitewater::scenarios {

namespace {

class TermOfGame {
  public:
    explicit TermOfGame(Script& script) : script_(script), position_(script.position) {}

    // Adds steps that elect a chosen candidate with the smallest majority, by connecting only those
    // servers. Some tactics pick a candidate with a worse log, or too few voters, which a correct
    // Raft must not elect. Others restart the voters or delay a vote.
    void hold_election() {
        const NodeId candidate = choose_candidate();
        const NodeSet alone = NodeSet::of(candidate);
        // A correct Raft refuses a hopeless candidate, and a broken one may not.
        const bool is_hopeless = script_.uses_tactic("hopeless candidates", 4);
        // A leader must lose its office before it can be elected again.
        if (candidate == position_.leader) script_.reboot(alone);
        if (!is_hopeless && !can_win(candidate))  // let the candidate catch up first
            write_to(script_.reached() | leader() | alone, 0, script_);
        const std::uint32_t size =
            position_.majority_for(candidate) - (script_.uses_tactic("too few voters", 8) ? 1 : 0);
        NodeSet voters = alone;
        if (!is_hopeless) {
            // Each random_superset() only fills the remaining places. So prefer supporters other
            // than the old leader, then any supporter, and at last any voter.
            const NodeSet supporters = position_.supporters_of(candidate);
            voters = script_.random_superset(voters, (supporters - leader()) | alone, size);
            voters = script_.random_superset(voters, supporters, size);
        }
        voters = script_.random_superset(voters, position_[candidate].voters, size);
        script_.connect_only(voters);
        if (script_.uses_tactic("voters restart", 3)) script_.reboot(voters - alone);
        if (script_.uses_tactic("late votes", 6))
            script_.hold(MessageKind::request_vote_reply, from_to(script_.servers(), candidate))
                .nth(script_.draw().between(1, 2));
        script_.elect(candidate);
    }

    // Lets the leader work with some servers, and perhaps then with others.
    void lead() {
        const Draws draws = script_.draw();
        if (draws["settles"].one_in(3)) settle(group_of(majority()));
        script_.connect_only(draw_reachable_group());
        if (draws["at once"].one_in(5)) return;
        work();
        if (draws["again"].one_in(4)) {
            script_.connect_only(draw_reachable_group());
            work();
        }
        if (script_.uses_tactic("power cuts", 4))
            script_.reboot(
                script_.random_superset({}, script_.reached(), draws.between(1, majority())));
    }

    void settle(NodeSet group) {
        script_.connect_only(group);
        script_.write(position_.leader, Script::Answer::awaited);
        script_.wait(script_.round());
        position_.replicate(group);
    }

  private:
    NodeSet leader() const { return NodeSet::of(position_.leader); }
    NodeSet voters() const { return position_[position_.leader].voters; }
    std::uint32_t majority() const { return position_.majority_for(position_.leader); }
    NodeSet group_of(std::uint32_t size) {
        return script_.random_superset(leader(), voters(), size);
    }
    bool can_win(NodeId id) const {
        return position_.supporters_of(id).size() >= position_.majority_for(id);
    }

    // Picks the next leader. It prefers the previous leader, and servers that can win although they
    // lack entries of the present one, because those overwrite entries.
    NodeId choose_candidate() {
        const Draws draws = script_.draw();
        if (draws["same"].one_in(12)) return position_.leader;
        if (position_.previous != position_.leader && draws["returns"].one_in(2))
            return position_.previous;
        NodeSet others;
        NodeSet rivals;  // those that can win, and lack entries of the leader
        for (const NodeId id : script_.servers() - leader()) {
            // A server that knows that it is no voter doesn't campaign.
            if (!position_[id].voters.contains(id)) continue;
            others.insert(id);
            if (can_win(id) && position_[id].log < position_[position_.leader].log)
                rivals.insert(id);
        }
        return script_.one_of(rivals.is_empty() || draws["any"].one_in(5) ? others : rivals);
    }

    NodeSet draw_reachable_group() {
        const Draws draws = script_.draw();
        const NodeSet learners = script_.servers() - voters();
        const std::uint32_t size = draws.any_of(
            {1U, majority() - 1, majority() - 1, majority(), majority(), voters().size()});
        NodeSet group = leader();
        if (size > 1 && draws["previous"].one_in(3)) group.insert(position_.previous);
        group = script_.random_superset(group, voters(), size);
        return draws["learners"].one_in(3) ? group : group | learners;
    }

    // Adds steps for the leader's work with the servers that it reaches: reads, writes, and perhaps
    // a change of members. The wait after them may be too short for replication, so that the term
    // ends with unfinished work.
    void work() {
        const Draws draws = script_.draw();
        const NodeId leader_id = position_.leader;
        delay_messages_or_disk();
        if (script_.may_use(Feature::membership) && script_.uses_tactic("changes", 1))
            interrupt_change(script_);
        if (script_.uses_tactic("early reads", 2)) script_.read(leader_id, Script::Answer::ignored);
        if (script_.setup().raft.follower_reads)
            script_.read(script_.one_of(script_.servers() - leader()), Script::Answer::ignored);
        for (int writes = draws["writes"].any_of({0, 1, 1, 2, 4}); writes > 0; --writes)
            script_.write(leader_id, Script::Answer::ignored);
        if (draws["briefly"].one_in(3))
            script_.wait_up_to(script_.trip() * 2);
        else
            script_.wait(script_.round() + script_.trip());
        // Release what delay_messages_or_disk() has held for this server, in this or an earlier
        // term.
        if (script_.uses_tactic("late answers", 2)) {
            script_.release(MessageKind::any, from_to(script_.servers(), leader_id));
            script_.wait(script_.trip());
        }
        position_.replicate(script_.reached());
        if (script_.uses_tactic("stale reads", script_.has_leases() ? 1 : 2))
            read_from_old_leader(script_);
    }

    // May hold back messages of the leader or slow a disk. Held replies can arrive in a later term,
    // in which their receiver leads again.
    void delay_messages_or_disk() {
        const Draws draws = script_.draw();
        const NodeId leader_id = position_.leader;
        const NodeId peer = script_.one_of(script_.reached() - leader());
        if (script_.uses_tactic("late answers", 2))
            script_.hold(
                MessageKind::append_entries_reply,
                from_to(draws["all"].one_in(3) ? Who(script_.servers()) : peer, leader_id));
        if (script_.uses_tactic("late requests", 4))
            script_.hold(MessageKind::append_entries, from_to(leader_id, peer))
                .nth(draws.between(1, 2))
                .lasting(draws.any_of({script_.trip() * 2, script_.timeout() * 2}));
        if (script_.uses_tactic("slow disks", 3)) {
            const Duration delay = draws["by"].any_of({script_.trip() * 3, script_.timeout() * 2});
            script_.inject(draws["own"].one_in(2) ? leader_id : peer, DiskSlow{delay})
                .lasting(delay * 2);
        }
    }

    Script& script_;
    ExpectedCluster& position_;
};

void interrupt_something(Script& script) {
    if (script.servers().size() < 2) return;
    if (script.may_use(Feature::transfers) && script.uses_tactic("transfers", 1))
        interrupt_transfer(script);
    if (script.may_use(Feature::snapshots) && script.uses_tactic("snapshots", 1))
        interrupt_snapshot(script);
    if (script.uses_tactic("candidates", 5)) interrupt_candidate(script);
    if (script.uses_tactic("voters", 8)) interrupt_voter(script);
    if (script.uses_tactic("followers", 6)) interrupt_follower(script);
    if (script.uses_tactic("writes", 4)) interrupt_writes(script);
}

}  // namespace

// Releases held replies during the read, because a buggy leader may let those old replies confirm
// it.
void read_from_old_leader(Script& script) {
    const NodeId previous = script.position.previous;
    script.write(script.position.leader, Script::Answer::awaited);
    script.read(previous, Script::Answer::ignored);
    script.wait(script.trip() / 2);
    if (script.draw().one_in(2))
        script.release(MessageKind::any, from_to(script.servers(), previous));
    script.wait(script.trip());
}

void play_terms(Script& script, std::uint32_t count) {
    for (; count > 0; --count) {
        TermOfGame(script).hold_election();
        TermOfGame(script).lead();
        interrupt_something(script);
    }
}

// Adds the steps of a full attack on a fresh cluster. It elects a first leader, plays at most one
// prepared combination that spans several terms, and then a few random terms. Each combination is
// drawn only if the Raft has the features that it tests.
void play_game(Script& script) {
    const Draws draws = script.draw();
    const NodeId first = script.one_of(NodeSet::first(script.setup().nodes));
    script.position.leader = script.position.previous = first;
    // Slow the first leader's clock, so that the other clocks are faster by exactly the drift
    // bound.
    // With a bound of 25%, its drift is -20%, because 1 / 0.8 = 1.25.
    if (const Ratio bound = script.setup().raft.drift_bound;
        script.has_leases() && script.setup().clock.drift == Range<Ratio>())
        script.inject(first, ClockDrift{Ratio{-bound.ppm * Ratio::one / (Ratio::one + bound.ppm)}});
    script.elect(first);
    if (!draws["unsettled"].one_in(6)) TermOfGame(script).settle(script.servers());
    const bool may_change = script.may_use(Feature::membership);
    if (may_change && script.setup().liveness == LivenessScope::core && draws["ends"].one_in(2))
        return leave_change_open(script);  // only a majority will run, and must recover from it
    if (may_change && script.setup().raft.reads == ReadMethod::index &&
        draws["demotions"].one_in(2))
        read_during_demotions(script);
    if (script.may_use(Feature::transfers) && draws["transfer"].one_in(3)) {
        interrupt_transfer(script);
    } else if (script.has_leases() && draws["restart"].one_in(5)) {
        restart_under_lease(script);
    } else if (draws["unnoticed"].one_in(8) != script.has_leases()) {
        depose_unnoticed(script);  // usual with leases, else rare
    } else if (may_change && draws["open change"].one_in(4)) {
        leave_change_open(script);
    } else if (draws["follow"].one_in(may_change ? 2 : 8)) {
        bring_leader_back_to_follow(script);
    } else if (draws["return"].one_in(3)) {
        bring_leader_back(script);
    } else if (draws["race"].one_in(2)) {
        race_candidates(script);
    } else if (draws["voter"].one_in(2)) {
        interrupt_voter(script);
    }
    if (script.uses_tactic("candidates", 5)) interrupt_candidate(script);
    TermOfGame(script).lead();
    interrupt_something(script);
    play_terms(script, draws["terms"].between(1, 5));
    if (!script.has_leases() && script.uses_tactic("clocks", 4)) set_clocks_back(script);
    if (may_change && script.may_use(Feature::replacement) && script.uses_tactic("lives", 2))
        interrupt_replacement(script);
}

}  // namespace whitewater::scenarios
