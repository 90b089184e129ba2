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
        const std::string all_servers = names_of(script_.servers());
        if (draws["any"].one_in(3))
            script_.add("{} any #{} from {} to {}", is_late ? "hold" : "drop", draws.between(1, 4),
                        name_of(draws.any_of({leader_, peer_})), all_servers);
        else
            script_.add("{0} {1} #{2} from {3} to {3}", is_late ? "hold" : "drop",
                        kinds_[draws.index_below(kinds_.size())], draws["which"].any_of({1, 1, 2}),
                        all_servers);
        if (!draws_["at once"].one_in(3))  // so the task begins while the peer catches up
            script_.add(
                "let before = now\nawait messages any from {} to {} >= {} since before "
                "within {}",
                name_of(peer_), all_servers, draws_["moment"].between(1, 3), to_text(round() * 2));
        (this->*task)();
        script_.wait(script_.timeout() + round());
        if (!is_late) return;
        script_.write(nobody, awaited);
        script_.add("release");
        ask(leader_);
    }

    // Disturbs a server while it catches up on entries, a snapshot, or new members. It crashes
    // between two saves, or its state machine fails.
    void interrupt_catching_up() {
        const bool machine_fails = draws_["machine fails"].one_in(2);
        if (machine_fails) script_.fail_state_machine(names_of(script_.servers()));
        leave_peer_behind();
        if (!machine_fails) {
            script_.add("crash {} just in case", name_of(peer_));
            script_.restart_halfway(peer_);
            script_.add("restart {} just in case", name_of(peer_));
        }
        (this->*draw_task())();
    }

    // Lets a follower's snapshot fail among writes. It then leads, and must serve all of them.
    void elect_after_failed_snapshot() {
        script_.add("apply {} fails snapshot once just in case", name_of(peer_));
        for (std::uint32_t rounds = draws_["rounds"].between(1, 3); rounds > 0; --rounds) {
            script_.add("snapshot {}", name_of(peer_));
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
        script_.add("let before = now");
        change_members();
        if (draws_["overlapping"].one_in(4)) change_members();
        const std::string limit = to_text(round() * 4);
        if (draws_["committed"].one_in(2))
            script_.add("await members = {} within {}", names_of(voters()), limit);
        else
            script_.add(
                "await messages append_entries_reply from {} to all >= {} since before "
                "within {}",
                name_of(victim == leader_ ? peer_ : victim), draws_.between(1, 4), limit);
        if (draws_["later"].one_in(2)) script_.wait_up_to(script_.trip());
        script_.add("isolate {}", name_of(victim));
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
        script_.add("partition {0} | rest\nawait leader among {0} within {1}", names_of(others),
                    to_text(script_.timeout() * 4));
        script_.write(nobody, awaited);
        ask(leader_);
    }

    // A snapshot reaches the server while older entries still wait, and newer ones follow it. The
    // server needs two rounds to get entries and to hear that they are committed.
    void overtake_a_slow_server() {
        const Duration delay = two_digits(round() * draws_["by"].between(4, 7));
        script_.add("{} {} slow by {}", draws_["disk"].one_in(4) ? "disk" : "apply", name_of(peer_),
                    to_text(delay));
        script_.add("load c1..c3 put 100% on 2 keys every {} for {}",
                    to_text(two_digits(round() / 3)), to_text(delay + round() * 3));
        script_.wait(round() * 2);
        script_.wait_up_to(round());
        script_.add("isolate {}", name_of(peer_));
        script_.wait(round());
        script_.add("snapshot {}\nheal", name_of(leader_));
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
            script_.add("snapshot {}", name_of(leader_));
            // The peer may now need the snapshot, so lose_one_message() should aim at that.
            kinds_ = {"install_snapshot", "install_snapshot_reply"};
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
            kinds_ = {"timeout_now", "timeout_now", "request_vote", "append_entries_reply"};
        else if (task == &SingleFault::restart_leader || task == &SingleFault::elect_peer)
            kinds_.insert(kinds_.end(), {"request_vote", "request_vote_reply"});
        return task;
    }

    void ask_peer() { ask(script_.setup().raft.follower_reads ? peer_ : leader_); }
    void restart_peer() { script_.reboot(NodeSet::of(peer_)); }
    void restart_leader() { script_.reboot(NodeSet::of(leader_)); }
    void change_members() { interrupt_change(script_); }
    void hand_over() { script_.add("transfer leadership to {} for 1ms", name_of(peer_)); }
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
    std::vector<const char*> kinds_{"append_entries", "append_entries_reply"};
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
