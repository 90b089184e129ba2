// Games with a single fault, which hits an ordinary task of the cluster at a random point.
//
// The other games target particular messages, so they miss those that nobody thought of. These pick
// a message by counting. They are also the cheapest runs of the swarm.
#include <vector>

#include "scenarios/swarm/opponent.hpp"

namespace whitewater::scenarios {

namespace {

class SingleFault {
  public:
    explicit SingleFault(Script& script)
        : script_(script),
          draws_(script.draw()),
          leader_(script.position.leader),
          peer_(script.one_of(followers())) {}

    // Drops or delays one message during an ordinary task. No later fault follows that could free a
    // server which waits for this message forever.
    void lose_one_message() {
        if (!draws_["up to date"].one_in(3)) leave_peer_behind();
        // Draw the task before the message, because draw_task() sets `kinds_`.
        const Task task = draw_task();
        const bool is_late = draws_["late"].one_in(3);
        const Draws draws = draws_["message"];
        const NodeSet all_servers = script_.servers();
        const auto fault = is_late ? MessageRule::Effect::hold : MessageRule::Effect::drop;
        if (draws["any"].one_in(3))
            script_
                .disturb(fault, MessageKind::any,
                         from_to(draws.any_of({leader_, peer_}), all_servers))
                .nth(draws.between(1, 4));
        else
            script_
                .disturb(fault, kinds_[draws.index_below(kinds_.size())],
                         from_to(all_servers, all_servers))
                .nth(draws["which"].any_of({1U, 1U, 2U}));
        if (!draws_["at once"].one_in(3)) {  // so the task begins while the peer catches up
            script_.let_now("before");
            script_.await_messages({MessageKind::any, from_to(peer_, all_servers),
                                    draws_["moment"].between(1, 3), "before"},
                                   round() * 2);
        }
        (this->*task)();
        script_.wait(script_.timeout() + round());
        if (!is_late) return;
        script_.write(nobody, awaited);
        script_.release();
        ask(leader_);
    }

    // Disturbs a server while it catches up on entries, a snapshot, or new members. It crashes
    // between two saves, or its state machine fails.
    void interrupt_catching_up() {
        const bool machine_fails = draws_["machine fails"].one_in(2);
        if (machine_fails) script_.fail_state_machine(script_.servers());
        leave_peer_behind();
        if (!machine_fails) {
            script_.crash(peer_).just_in_case();
            script_.restart_halfway(peer_);
            script_.restart(peer_).just_in_case();
        }
        (this->*draw_task())();
    }

    // Lets a follower's snapshot fail among writes. It then leads, and must serve all of them.
    void elect_after_failed_snapshot() {
        script_.inject(peer_, ApplyFails{StateMachineCall::snapshot}).just_in_case();
        for (std::uint32_t rounds = draws_["rounds"].between(1, 3); rounds > 0; --rounds) {
            script_.snapshot(peer_);
            write_to(script_.servers(), script_.draw().between(1, 4), script_);
        }
        if (script_.may_use(Feature::membership) && draws_["change"].one_in(3)) change_members();
        elect_peer();
    }

    // Isolates a server during a change of members, so that it and the others disagree about the
    // members.
    void cut_off_during_a_change() {
        // one_of({}) chooses among all servers.
        const NodeId victim = draws_["leader"].one_in(3) ? leader_ : script_.one_of({});
        script_.let_now("before");
        change_members();
        if (draws_["overlapping"].one_in(4)) change_members();
        const Duration limit = round() * 4;
        if (draws_["committed"].one_in(2))
            script_.await(MembersAre{Who(voters())}, limit);
        else
            script_.await_messages({MessageKind::append_entries_reply,
                                    from_to(victim == leader_ ? peer_ : victim, Pick::all),
                                    draws_.between(1, 4), "before"},
                                   limit);
        if (draws_["later"].one_in(2)) script_.wait_up_to(script_.trip());
        script_.isolate(victim);
        if (draws_["restart"].one_in(3)) script_.reboot(NodeSet::of(victim));
        if (draws_["another"].one_in(2)) change_members();
        script_.wait(script_.timeout() * 2);
        script_.write(nobody, awaited);
        ask(victim);
    }

    // Leaves the leader with only the learners and a minority of the voters. Together, they must
    // neither confirm a read nor commit an entry.
    void strand_the_leader() {
        const NodeSet others = script_.random_superset({}, followers(), voters().size() / 2 + 1);
        if (!draws_["running clock"].one_in(3)) script_.freeze_clock(leader_);
        script_.partition(others, Pick::rest);
        script_.await_leader_among(others, script_.timeout() * 4);
        script_.write(nobody, awaited);
        ask(leader_);
    }

    // A snapshot reaches the server while older entries still wait, and newer ones follow it. The
    // server needs two rounds to get entries and to hear that they are committed.
    void overtake_a_slow_server() {
        const Duration delay = two_digits(round() * draws_["by"].between(4, 7));
        script_.inject(peer_,
                       draws_["disk"].one_in(4) ? MachineFault(DiskSlow{delay}) : ApplySlow{delay});
        Load load = burst_of_writes(3);
        load.keys = 2;
        load.every = two_digits(round() / 3);
        load.lasting = delay + round() * 3;
        load.is_precaution = false;
        script_.add(load);
        script_.wait(round() * 2);
        script_.wait_up_to(round());
        script_.isolate(peer_);
        script_.wait(round());
        script_.snapshot(leader_);
        script_.heal();
        script_.wait(delay);
        if (draws_["restart"].one_in(3)) restart_peer();
    }

  private:
    using Task = void (SingleFault::*)();

    using enum Script::Answer;

    NodeSet voters() const { return script_.position[leader_].voters; }
    NodeSet followers() const { return script_.position.followers_of(leader_); }
    Duration round() const { return two_digits(script_.round()); }

    // Makes the peer miss some entries. Sometimes it leads first, and has conflicting entries
    // instead.
    void leave_peer_behind() {
        const Draws draws = script_.draw();
        const bool has_led = voters().size() >= 3 && draws["has led"].one_in(2);
        const bool changes = script_.may_use(Feature::membership) && draws["change"].one_in(4);
        if (has_led) {
            script_.connect_only(NodeSet::of(leader_));
            if (changes) change_members();
            write_to(NodeSet::of(leader_), draws["own writes"].between(1, 4), script_);
            // The old leader, with entries that nobody else has, becomes the peer.
            std::swap(leader_, peer_);
        }
        script_.connect_only(script_.servers() - NodeSet::of(peer_));
        if (has_led) script_.elect(leader_);
        for (std::uint32_t writes = draws["writes"].between(1, 4); writes > 0; --writes)
            script_.write(leader_, awaited);
        if (changes && !has_led) change_members();
        if (script_.may_use(Feature::snapshots) && draws["snapshot"].one_in(2)) {
            script_.snapshot(leader_);
            // The peer may now need the snapshot, so lose_one_message() should aim at that.
            kinds_ = {MessageKind::install_snapshot, MessageKind::install_snapshot_reply};
        }
        script_.connect_only(script_.servers());
    }

    // Returns a random task, and sets `kinds_` to the kinds of messages that the task uses.
    Task draw_task() {
        std::vector<Task> tasks{&SingleFault::ask_peer, &SingleFault::restart_peer,
                                &SingleFault::restart_leader, &SingleFault::elect_peer};
        if (script_.may_use(Feature::membership)) tasks.push_back(&SingleFault::change_members);
        if (script_.may_use(Feature::transfers)) tasks.push_back(&SingleFault::hand_over);
        const Task task = tasks[draws_["task"].index_below(tasks.size())];
        if (task == &SingleFault::hand_over)
            kinds_ = {MessageKind::timeout_now, MessageKind::timeout_now, MessageKind::request_vote,
                      MessageKind::append_entries_reply};
        else if (task == &SingleFault::restart_leader || task == &SingleFault::elect_peer)
            kinds_.insert(kinds_.end(),
                          {MessageKind::request_vote, MessageKind::request_vote_reply});
        return task;
    }

    void ask_peer() { ask(script_.setup().raft.follower_reads ? peer_ : leader_); }
    void restart_peer() { script_.reboot(NodeSet::of(peer_)); }
    void restart_leader() { script_.reboot(NodeSet::of(leader_)); }
    void change_members() { interrupt_change(script_); }
    void hand_over() { script_.transfer_to(peer_); }
    void elect_peer() {
        script_.wait(round());
        script_.elect(peer_);
        ask(peer_);
    }

    void ask(NodeId server) {
        script_.read(server, ignored);
        script_.wait(round());
        script_.write(server, ignored);
        script_.wait(script_.trip() * 2);
    }

    Script& script_;
    Draws draws_;
    NodeId leader_;
    NodeId peer_;  // one of its followers
    std::vector<MessageKind> kinds_{MessageKind::append_entries, MessageKind::append_entries_reply};
};

}  // namespace

// Adds steps that elect a leader and replicate one write, and then play one random game with a
// single fault. A game that is listed several times is more likely, so most runs lose one message.
void play_single_fault(Script& script) {
    const Setup& setup = script.setup();
    const Draws draws = script.draw();
    script.elect(script.one_of(NodeSet::first(setup.nodes)));
    write_to(script.servers(), 1, script);
    std::vector faults(7, &SingleFault::lose_one_message);
    faults.insert(faults.end(), 3, &SingleFault::interrupt_catching_up);
    if (script.may_use(Feature::membership))
        faults.insert(faults.end(), 3, &SingleFault::cut_off_during_a_change);
    if (setup.nodes >= 3 && setup.nodes + setup.learners >= 4)
        faults.insert(faults.end(), 2, &SingleFault::strand_the_leader);
    // The load of that game names the clients c1 to c3.
    if (script.may_use(Feature::snapshots) && setup.clients >= 3)
        faults.push_back(&SingleFault::overtake_a_slow_server);
    if (script.may_fail_state_machine())
        faults.push_back(&SingleFault::elect_after_failed_snapshot);
    SingleFault game(script);
    (game.*faults[draws.index_below(faults.size())])();
}

}  // namespace whitewater::scenarios
