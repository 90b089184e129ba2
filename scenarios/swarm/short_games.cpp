// Games with one subject, after which the liveness phase begins at once.
//
// These find stalls that a long game hides, because there the next election or restart resets
// whatever was stuck.
#include <vector>

#include "scenarios/swarm/opponent.hpp"

namespace whitewater::scenarios {

namespace {

class ShortGame {
  public:
    explicit ShortGame(Script& script)
        : script_(script),
          draws_(script.draw()),
          leader_(script.position.leader),
          others_(script.servers() - NodeSet::of(leader_)) {}

    // n2 forwards a read to n1, and repeats it for lack of an answer. n2's reply to a heartbeat
    // confirms the first copy. The second copy and n3's reply arrive when n1 is deposed and has a
    // newer read, which they must not confirm.
    void repeat_a_read() {
        const NodeId reader = script_.one_of(followers());
        // These followers answer in time, and form a majority with the leader.
        const NodeSet prompt =
            script_.random_superset(NodeSet::of(reader), followers(), voters().size() / 2);
        script_.freeze_clock(leader_);
        script_.hold(MessageKind::append_entries_reply, to_leader(others_));
        script_.read(script_.may_use(Feature::follower_reads) ? reader : leader_, ignored);
        script_.wait(script_.trip() / 2);
        script_.hold(MessageKind::any, to_leader(others_));
        script_.wait(script_.round());
        // In one run of four, no reply confirms the first read before the leader is deposed.
        if (!draws_["unconfirmed"].one_in(4))
            script_.release(MessageKind::append_entries_reply, to_leader(prompt));
        script_.wait(script_.trip());
        script_.partition(others_, Pick::rest);
        replace_leader();
        script_.read(leader_, ignored);
        script_.wait(script_.trip());
        // The old leader must get the held messages, but must not learn of the new term.
        for (const MessageKind kind : {MessageKind::append_entries, MessageKind::request_vote})
            script_.drop(kind, to_leader(others_));
        script_.cut(from_to(leader_, others_));
        // A partition replaces the one before it, so this brief one ends that. `heal` would free
        // all held messages at once.
        script_.partition(others_, Pick::rest).lasting(microseconds(1));
        script_.wait(microseconds(2));
        for (const NodeSet senders : {prompt, others_}) {
            script_.release(MessageKind::any, to_leader(senders));
            script_.wait(script_.trip() / 2);
        }
    }

    // The leader takes requests while it is deposed, and then leads again without a restart.
    void return_with_open_requests() {
        script_.freeze_clock(leader_);
        script_.isolate(leader_);
        if (draws_["before"].one_in(2)) ask_leader();
        replace_leader();
        ask_leader();
        script_.inject(leader_, ClockMends{});
        script_.heal();
        script_.wait(script_.round());
        script_.elect(leader_);
        ask_everybody();
    }

    // A server misses changes of members, often its own, and may get them in a snapshot.
    void change_during_an_absence() {
        const NodeId absent = script_.one_of(others_);
        script_.connect_only(script_.servers() - NodeSet::of(absent));
        for (std::uint32_t changes = draws_.between(1, 3); changes > 0; --changes) {
            script_.wait(script_.round() * 2);
            interrupt_change(script_);
            script_.write(nobody, awaited);
            compact();
        }
        if (draws_["long"].one_in(2)) script_.wait(script_.timeout() * 2);
        script_.repair();
        if (draws_["needed"].one_in(2))
            crash_server(script_.one_of(voters() - NodeSet::of(absent)));
    }

    // Adds two to four changes of members, each followed by reads and a write. Each change has time
    // to end, unless the servers restart or lose their leader in its middle.
    void change_step_by_step() {
        for (std::uint32_t changes = draws_.between(2, 4); changes > 0; --changes) {
            const Draws draws = script_.draw();
            // Without replies, the followers get the change, but this leader can't commit it.
            const bool is_unconfirmed = draws["unconfirmed"].one_in(3);
            if (is_unconfirmed)
                script_.drop(MessageKind::append_entries_reply, from_to(Pick::all, Pick::leader))
                    .lasting(script_.timeout() * 2);
            interrupt_change(script_);
            script_.wait_up_to(script_.round());
            compact();
            if (draws["restart"].one_in(3)) script_.reboot(script_.servers());
            script_.wait(is_unconfirmed ? script_.timeout() * 3 : script_.round() * 3);
            script_.await_leader(script_.timeout() * 3);
            ask_everybody();
        }
    }

    // Appends or their replies are lost until the leader's window is full, and no write follows.
    void fill_a_window() {
        const NodeId behind = script_.one_of(others_);
        script_.disturb(
            draws_.any_of({MessageRule::Effect::drop, MessageRule::Effect::hold}), MessageKind::any,
            draws_["replies"].one_in(2) ? from_to(behind, leader_) : from_to(leader_, behind));
        for (std::uint32_t writes = draws_.between(1, 12); writes > 0; --writes)
            script_.write(leader_, awaited);
        compact();
        if (draws_["restart"].one_in(4)) script_.reboot(NodeSet::of(behind));
    }

    // The leader hands over to a server whose replies or requests for votes get lost or come late.
    void fail_a_transfer() {
        const NodeId heir = script_.one_of(followers());
        const MessageKind kind = draws_.any_of(
            {MessageKind::any, MessageKind::append_entries_reply, MessageKind::request_vote});
        script_.disturb(
            draws_["how"].any_of({MessageRule::Effect::drop, MessageRule::Effect::hold}), kind,
            from_to(heir, Pick::all));
        if (draws_["lags"].one_in(2)) script_.write(leader_, awaited);
        script_.transfer_to(heir);
        script_.wait_up_to(script_.round());
        ask_leader();
        script_.wait_up_to(script_.timeout() * 2);
    }

    // A server keeps asking for votes but hears no answer, while the others need a new leader.
    void campaign_without_replies() {
        const NodeSet deaf = NodeSet::of(script_.one_of(followers()));
        script_.cut(from_to(script_.servers() - deaf, deaf));
        crash_server(leader_);
        ask_everybody();
    }

    // Servers get requests before their new leader has committed anything.
    void ask_after_a_power_cut() {
        ask_everybody();
        compact();
        script_.reboot(script_.servers());
        script_.await_leader(script_.timeout() * 3);
        ask_everybody();
    }

  private:
    using enum Script::Answer;

    NodeSet voters() const { return script_.position[leader_].voters; }
    NodeSet followers() const { return script_.position.followers_of(leader_); }
    Links to_leader(NodeSet from) const { return from_to(from, leader_); }

    void replace_leader() {
        script_.await_leader_among(others_, script_.timeout() * 4);
        script_.write(nobody, awaited);
    }

    void crash_server(NodeId id) {
        script_.crash(id).just_in_case();
        script_.wait(script_.timeout() * 4);
    }

    void compact() {
        if (script_.may_use(Feature::snapshots) && !script_.draw().one_in(3))
            for (const NodeId id : script_.reached()) script_.snapshot(id);
    }

    void ask_leader() {
        const Draws draws = script_.draw();
        script_.read(leader_, ignored);
        if (draws["write"].one_in(2)) script_.write(leader_, ignored);
        if (script_.may_use(Feature::membership) && draws["change"].one_in(3))
            interrupt_change(script_);
        if (script_.may_use(Feature::transfers) && draws["transfer"].one_in(3))
            script_.transfer_to(script_.one_of(followers()));
        script_.wait(script_.trip());
    }

    void ask_everybody() {
        for (const NodeId id :
             script_.random_superset({}, script_.servers(), clients_of_opponent - 1))
            script_.read(id, ignored);
        script_.wait(script_.trip());
        script_.write(nobody, awaited);
    }

    Script& script_;
    Draws draws_;
    NodeId leader_;  // the leader at the start of the game
    NodeSet others_;
};

}  // namespace

// Adds steps that elect a leader and replicate one write, and then play one random short game that
// suits the cluster and the Raft's features. A game that is listed several times is more likely.
void play_short_game(Script& script) {
    const Draws draws = script.draw();
    script.elect(script.one_of(NodeSet::first(script.setup().nodes)));
    write_to(script.servers(), 1, script);
    ShortGame game(script);
    if (script.servers().size() == 1) return game.ask_after_a_power_cut();

    std::vector games{&ShortGame::fill_a_window, &ShortGame::ask_after_a_power_cut};
    if (script.may_use(Feature::membership)) {
        games.insert(games.end(), 2, &ShortGame::change_during_an_absence);
        games.insert(games.end(), 2, &ShortGame::change_step_by_step);
    }
    if (script.setup().nodes >= 2 && script.may_use(Feature::transfers))
        games.push_back(&ShortGame::fail_a_transfer);
    if (script.setup().nodes >= 3) {
        games.push_back(&ShortGame::campaign_without_replies);
        games.insert(games.end(), 2, &ShortGame::return_with_open_requests);
        if (script.setup().raft.reads != ReadMethod::log)
            games.insert(games.end(), 3, &ShortGame::repeat_a_read);
    }
    (game.*games[draws.index_below(games.size())])();
}

// The leader then has no entry with which it could probe the new member, and must send a snapshot.
void purge_log_for_newcomer(Script& script) {
    const Draws draws = script.draw();
    const NodeId newcomer = node(script.setup().machines());
    const NodeSet others = script.servers() - NodeSet::of(newcomer);
    script.elect(script.one_of(NodeSet::first(script.setup().nodes)));
    write_to(others, draws["writes"].between(1, 3), script);
    const bool is_learner = script.may_use(Feature::learners) && !draws["voter"].one_in(3);
    script.request(is_learner ? Administration::Kind::add_learner : Administration::Kind::add,
                   newcomer, two_digits(script.round()));
    script.wait(script.round() * 2);
    if (draws["later write"].one_in(4)) write_to(others, 1, script);
    const NodeSet purging = draws["all"].one_in(2) ? others : NodeSet::of(script.position.leader);
    for (const NodeId id : purging) script.snapshot(id);
    script.wait(script.round() * 2);
    if (draws["new leader"].one_in(4)) script.reboot(NodeSet::of(script.position.leader));
}

// Ends the script with a write whose appends or replies are lost, so the leader must resend them by
// itself. It first repairs the cluster and lets it come to rest. It also drops the client's retry,
// because that would be a later write, and repair the loss.
void lose_last_write(Script& script) {
    if (script.setup().clients == 0 || script.servers().size() == 1) return;
    const NodeSet all_servers = script.servers();
    script.repair();
    if (!script.has_leases()) script.inject(all_servers, ClockMends{});
    for (std::uint32_t number = 1; number <= script.setup().clients; ++number)
        script.await(ClientIdle{client(number)}, script.setup().timeout);
    script.await(Converged{}, script.timeout() * 4);
    const auto lost =
        script.draw().any_of({MessageKind::append_entries, MessageKind::append_entries_reply});
    script.drop(lost, from_to(all_servers, all_servers)).lasting(two_digits(script.trip() * 3 / 2));
    script.put(client(1), "last", Pick::leader);
    script.wait(script.trip());
    script.drop(MessageKind::request, from_to(client(1), all_servers));
}

}  // namespace whitewater::scenarios
