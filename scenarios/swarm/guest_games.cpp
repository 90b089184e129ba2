// Games against what only a guest has: its storage code, its state machine, and a forced cluster.
#include "scenarios/swarm/opponent.hpp"

namespace whitewater::scenarios {

// A game against a guest's own storage code.
//
// Each round gives one server's store some work, and disturbs it. After each restart, the server's
// state is compared with what it had promised, so one server is enough to show a bug. There is no
// background load, because the sync of the next append would often save what the store forgot to
// sync.

namespace {

DiskFails fails_once(DiskFails::Operation operation, std::uint64_t nth = 0) {
    return {operation, DiskFails::Extent::once, nth};
}

class StoreRound {
  public:
    explicit StoreRound(Script& script)
        : script_(script), victim_(script.one_of(voters())), draws_(script.draw()) {}

    // Adds one round against the victim's store: some work with a disturbance, and a restart.
    // Mostly, the victim's process then ends and restarts once more, because only a restart shows
    // what the store has failed to make durable.
    void play() {
        script_.restart(Pick::all).just_in_case();
        if (script_.uses_tactic("many entries", 3)) fill_log();
        work();
        await_convergence();
        script_.inject(victim_, DiskMends{});
        restart();
        // Write more, so that the server acknowledges what it recovered, even if that was only in
        // the page cache.
        if (draws_["goes on"].one_in(3)) {
            write(nobody, draws_["goes on"].between(1, 3), awaited);
            await_convergence();
        }
        if (has_lost_power_ && !draws_["again"].one_in(3)) return;
        end_process();
        restart();
    }

  private:
    using enum Script::Answer;
    // About how many writes, and as many syncs, a store needs for each kind of work.
    static constexpr std::uint32_t actions_of_append = 2;
    static constexpr std::uint32_t actions_of_recovery = 2;
    static constexpr std::uint32_t actions_of_vote = 6;
    static constexpr std::uint32_t actions_of_rewrite = 8;  // a snapshot, or replaced entries

    enum class Disturbance { none, aimed_end, sudden_end, first_error, later_error };

    NodeSet voters() const { return NodeSet::first(script_.setup().nodes); }
    Duration await_limit() const { return two_digits(script_.timeout() * 2); }
    void await_convergence() { script_.await(Converged{}, await_limit()); }

    void work() {
        const bool is_dispensable = voters().size() >= 3;
        if (script_.may_use(Feature::snapshots) && draws_["snapshot"].one_in(4))
            return is_dispensable && draws_["installs"].one_in(2) ? install_snapshot() : compact();
        if (is_dispensable && draws_["conflict"].one_in(4)) return replace_entries();
        if (draws_["vote"].one_in(4)) return vote();
        if (draws_["recovery"].one_in(5)) return recover();
        disturb(actions_of_append,
                [&] { write(nobody, draws_.any_of({1U, 1U, 2U, 5U}), ignored); });
    }

    // Disturbs the victim while it saves a vote. Half of the time, it gets no appends, because the
    // sync of the new leader's first entry would also save a vote that the store forgot to sync.
    void vote() {
        const bool stays_alone = draws_["only the vote"].one_in(2);
        if (stays_alone) script_.drop(MessageKind::append_entries, from_to(Pick::all, victim_));
        if (stays_alone && voters().size() >= 3 && draws_["late error"].one_in(2))
            fail_within_vote();
        else
            disturb(actions_of_vote, [&] { script_.elect(script_.one_of(voters())); });
        if (!stays_alone) return;
        script_.crash(victim_, power_loss()).just_in_case();
        script_.heal();
        restart();
    }

    // Fails one of the syncs with which the victim saves its vote. The request reaches it late, so
    // it may be at any of those syncs when the election ends and the fault begins.
    void fail_within_vote() {
        const NodeId candidate = script_.one_of(voters() - NodeSet::of(victim_));
        const Duration lag = script_.trip() * draws_["lag"].between(10, 60) / 100;
        script_.slow(from_to(candidate, victim_), two_digits(lag));
        script_.elect(candidate);
        script_.inject(victim_, fails_once(DiskFails::Operation::sync));
        script_.wait(script_.trip() * 2);
    }

    void compact() {
        write(nobody, draws_.between(1, 4), awaited);
        await_convergence();
        disturb(actions_of_rewrite, [&] { script_.snapshot(victim_); });
        // No condition says that the snapshot is saved, so this waits for several syncs.
        script_.wait(script_.setup().disk.sync.max * 8);
    }

    void install_snapshot() {
        script_.isolate(victim_);
        go_on_without_victim(4);
        script_.snapshot(Pick::leader);
        script_.wait(script_.setup().disk.sync.max * 8);
        disturb(actions_of_rewrite, [&] { script_.heal(); });
    }

    // The victim leads, and appends entries that nobody else gets. Fewer or more replace them.
    void replace_entries() {
        // If even its first entry is replaced, the new record has the size of the old one.
        const bool is_unheard = draws_["unheard"].one_in(2);
        if (is_unheard) script_.drop(MessageKind::append_entries, from_to(victim_, Pick::all));
        script_.elect(victim_);
        if (!is_unheard) await_convergence();
        script_.isolate(victim_);
        write(victim_, draws_["old"].between(1, 4), ignored);
        script_.wait(script_.trip());
        go_on_without_victim(draws_["new"].between(is_unheard ? 0 : 1, 2));
        disturb(actions_of_rewrite, [&] { script_.heal(); });
    }

    void go_on_without_victim(std::uint32_t writes) {
        script_.elect(script_.one_of(voters() - NodeSet::of(victim_)));
        write(nobody, writes, awaited);
    }

    void recover() {
        end_process();
        if (const Draws read = draws_["read"]; read.one_in(2))
            script_.inject(victim_, fails_once(DiskFails::Operation::read,
                                               read.between(1, read.any_of({2U, 4U, 16U}))));
        else
            script_.inject(victim_, draws_.any_of<MachineFault>(
                                        {fails_once(DiskFails::Operation::write),
                                         fails_once(DiskFails::Operation::sync), DiskFull{}}));
        script_.restart(victim_).just_in_case();
    }

    // Calls `begin`, and may crash the victim or break its disk during the work that this starts.
    // That work takes about `actions` writes, and as many syncs.
    template <class Begin>
    void disturb(std::uint32_t actions, Begin begin) {
        using enum Disturbance;
        const Disturbance way = draws_["way"].any_of(
            {none, aimed_end, aimed_end, aimed_end, sudden_end, first_error, later_error});
        if (way == aimed_end) schedule_crash(actions);
        if (way == first_error) break_disk();
        begin();
        if (way == sudden_end || way == later_error)
            script_.wait_up_to(script_.trip() / 2 + script_.setup().disk.sync.max * actions);
        if (way == sudden_end) end_process();
        if (way == later_error) break_disk();
        script_.wait(script_.trip());
    }

    // Schedules a crash or a kill at a random write, sync, send, or rename. `after sync` means that
    // the sync has begun. If the moment doesn't come in this round, the crash happens in a later
    // one.
    void schedule_crash(std::uint32_t actions) {
        const Draws draws = script_.draw();
        const bool aims_at_rename = actions > actions_of_append && draws["rename"].one_in(5);
        using Io = CrashAt::IoAction;
        CrashAt moment =
            aims_at_rename
                ? draws.any_of({before_io(Io::rename), after_io(Io::rename)})
                : draws.any_of({before_io(Io::write), after_io(Io::write), before_io(Io::sync),
                                after_io(Io::sync), after_io(Io::send)});
        const std::uint32_t most = aims_at_rename ? 2 : actions * 2;
        moment.nth = draws.between(1, draws["most"].between(1, most));
        has_lost_power_ = !draws["kill"].one_in(3);
        Crash crash = has_lost_power_ ? power_loss() : Crash{CrashStyle::killed};
        crash.at = moment;
        script_.crash(victim_, crash).just_in_case();
    }

    void break_disk() {
        const Draws draws = script_.draw();
        using enum DiskFails::Operation;
        const auto operation = draws.any_of({sync, sync, write, write, read});
        if (draws["full"].one_in(5))
            script_.inject(victim_, DiskFull{}).lasting(two_digits(script_.trip() * 2));
        else
            script_.inject(victim_, fails_once(operation));
    }

    Crash power_loss() {
        using enum CrashStyle;
        return script_.draw().any_of<Crash>({{}, {losing}, {any}, {tearing}});
    }

    void end_process() {
        const Draws draws = script_.draw();
        using enum CrashStyle;
        script_
            .crash(victim_,
                   draws.one_in(4) ? Crash{draws.any_of({stopped, stopped, killed})} : power_loss())
            .just_in_case();
    }

    // Restarts the servers, and sometimes crashes the victim again during its recovery. A start
    // blocks at its first sync, so the crash can still hit the rest.
    void restart() {
        script_.restart(Pick::all).just_in_case();
        if (script_.uses_tactic("in recovery", 3)) {
            schedule_crash(actions_of_recovery);
            script_.await_role(victim_, Role::down, two_digits(script_.setup().disk.sync.max * 4));
            script_.restart(victim_).just_in_case();
        }
        await_convergence();
    }

    // Adds `count` writes. Some have large values, which cross sectors and blocks, and soon fill a
    // segment.
    void write(NodeId via, std::uint32_t count, Script::Answer answer) {
        for (std::uint32_t i = 0; i < count; ++i) {
            const bool is_large = script_.uses_tactic("large values", 2);
            const std::uint32_t most = script_.draw().any_of({1'000U, 5'000U});
            script_.write(via, answer, is_large ? script_.draw().between(300, most) : 0);
        }
    }

    void fill_log() {
        if (script_.setup().clients < 2) return;
        Load load = burst_of_writes(script_.setup().clients);
        load.operations = draws_["entries"].between(10, 60);
        script_.add(load);
        script_.await(LoadDone{}, await_limit());
        script_.add(StopLoad{});
    }

    Script& script_;
    NodeId victim_;
    Draws draws_;
    bool has_lost_power_ = false;
};

}  // namespace

void play_against_stores(Script& script) {
    if (script.draw().one_in(6)) {  // while the stores create their files
        script.wait_up_to(script.setup().disk.sync.max * 6);
        script.crash(Pick::all);
        script.restart(Pick::all);
    }
    script.elect(script.one_of(NodeSet::first(script.setup().nodes)));
    script.write(nobody, Script::Answer::awaited);
    for (std::uint32_t left = script.draw().between(3, 8); left > 0; --left)
        StoreRound(script).play();
}

// A game against a guest's own state machine. It names no kind of message, and elects nobody, so it
// works for whole servers, too.
//
// Each round gives the servers a little work, and disturbs one of them. Most games have no load in
// the background, because the next write often repairs or hides what has gone wrong.

namespace {

class ApplicationGame {
  public:
    // Picks the adapter's operations for this game: about half of them, or only about two, which
    // then interact more often.
    ApplicationGame(Script& script, const std::vector<std::string>& declared)
        : script_(script), draws_(script.draw()) {
        const std::size_t rarity =
            draws_["few operations"].one_in(2) ? std::max<std::size_t>(2, declared.size() / 2) : 2;
        for (const std::string& name : declared)
            if (draws_[name].one_in(rarity)) operations_.push_back(name);
    }

    void play() {
        script_.await_leader(timeouts(5));
        const bool is_busy = draws_["busy"].one_in(3) && script_.setup().clients > 1;
        if (is_busy)
            script_.add(load({client(2), client(script_.setup().clients)},
                             script_.timeout() / draws_["pace"].any_of({2, 8})));
        for (std::uint32_t left = draws_.between(4, 10); left > 0; --left) round();
        add_client_requests(nobody);
        if (is_busy) script_.add(StopLoad{});
    }

  private:
    NodeSet voters() const { return NodeSet::first(script_.setup().nodes); }
    Duration timeouts(int count) const { return two_digits(script_.timeout() * count); }
    bool has_stalls() const { return script_.setup().raft.stalls != Ratio{}; }

    // Adds one round: a few requests, perhaps an administrator's request, and mostly one
    // disturbance of a random victim. At its end, all servers run again and get time to converge.
    void round() {
        const NodeId victim =
            script_.one_of(script_.draw().one_in(4) ? script_.servers() : voters());
        add_client_requests(victim);
        if (script_.uses_tactic("members", 4)) administer();
        // With fewer than three voters, the others couldn't commit without the victim.
        if (voters().size() > 2 && script_.uses_tactic("lag", 2))
            let_fall_behind(victim);
        else if (!operations_.empty() && script_.uses_tactic("background work", 2))
            interrupt_background_work(victim);
        else if (script_.uses_tactic("no crash", 2))
            add_client_requests(victim);
        else
            interrupt(victim);
        restart_all();
    }

    // Adds a few client requests, with adapter operations before and after them, mostly on the
    // victim.
    void add_client_requests(NodeId victim) {
        operate(victim, script_.draw().between(0, 2));
        request(script_.draw().any_of({1U, 2U, 5U, 12U}));
        operate(victim, script_.draw().between(0, 2));
    }

    void restart_all() {
        script_.restart(Pick::all).just_in_case();
        script_.await(Converged{}, timeouts(3));
    }

    Load load(Range<NodeId> clients, Duration pause) const {
        using enum OperationKind;
        Load load;
        load.clients = {clients};
        load.mix = draws_["mix"].any_of<std::vector<Load::Share>>(
            {{share_of(put, 60), share_of(get, 40)},
             {share_of(put, 50), share_of(remove, 40), share_of(get, 10)},
             {share_of(append, 70), share_of(get, 30)},
             {share_of(put, 30), share_of(get, 20), share_of(append, 15), share_of(cas, 15),
              share_of(remove, 20)}});
        load.keys = draws_["keys"].any_of({1U, 3U, 3U, 8U});
        load.every = {microseconds(1), two_digits(pause)};
        load.is_precaution = true;
        return load;
    }

    // Lets c1 send `count` requests, and waits a round trip for each. `await load done` would also
    // wait for the background load.
    void request(std::uint32_t count) {
        if (script_.setup().clients == 0) return;
        Load requests = load(client(1), microseconds(100));
        requests.operations = count;
        script_.add(requests);
        script_.wait(script_.trip() * count);
    }

    void operate(NodeId victim, std::uint32_t count) {
        for (; count > 0 && !operations_.empty(); --count) {
            const NodeId server =
                victim == nobody || script_.draw().one_in(3) ? script_.one_of(voters()) : victim;
            script_.do_operation(operations_[script_.draw().index_below(operations_.size())],
                                 server);
            script_.wait_up_to(script_.trip() * 2);
        }
    }

    // Takes the victim out for so long that it may need a snapshot, and lets it catch up under
    // load.
    void let_fall_behind(NodeId victim) {
        // Half of the victims are isolated.
        if (const std::size_t fault = script_.draw().index_below(4); fault < 2)
            script_.isolate(victim).just_in_case();
        else
            script_.inject(victim, fault == 2 ? MachineFault(Pause{}) : Crash{}).just_in_case();
        script_.await_leader_among(Who(Pick::all).without(victim), timeouts(3));
        operate(victim, script_.draw().between(0, 1));
        request(script_.draw().any_of({3U, 15U, 40U}));
        operate(nobody, script_.draw().between(0, 2));
        if (script_.may_use(Feature::snapshots)) script_.snapshot(Pick::leader);
        script_.wait_up_to(script_.timeout() * script_.draw().any_of({1, 1, 8}));
        // One of these three steps ends the fault that was drawn above.
        script_.heal();
        script_.inject(victim, Resume{}).just_in_case();
        script_.restart(victim).just_in_case();
        if (script_.uses_tactic("while catching up", 3)) schedule_crash(victim);
        add_client_requests(victim);
    }

    void interrupt(NodeId victim) {
        const Who who = script_.uses_tactic("all at once", 3) ? Who(Pick::all) : victim;
        if (script_.draw().one_in(5)) {
            using enum CrashStyle;
            script_.crash(who, script_.draw().any_of<Crash>({{}, {killed}, {stopped}}))
                .just_in_case();
            return;
        }
        const bool begins_first = script_.draw().one_in(2);
        if (begins_first) operate(victim, 1);
        schedule_crash(who);
        if (!begins_first) operate(victim, 1);
        if (operations_.empty() || script_.draw().one_in(2)) request(script_.draw().between(1, 3));
        script_.await_role(victim, Role::down, two_digits(script_.timeout() / 2));
    }

    // Crashes the victim during or just after the background work of an adapter operation. No write
    // comes in between, because it could flush or hide what that work has left.
    void interrupt_background_work(NodeId victim) {
        for (std::uint32_t left = script_.draw().between(2, 4); left > 0; --left) {
            request(script_.draw().between(1, 4));
            script_.wait(script_.trip());
            operate(victim, 1);
            script_.wait_up_to(script_.timeout() / script_.draw().any_of({16, 4, 1}));
            script_.crash(victim, script_.draw().any_of<Crash>({{}, {CrashStyle::killed}}))
                .just_in_case();
            restart_all();
        }
    }

    // Schedules a crash at a random write, sync, answer, or stall. If that doesn't occur in this
    // round, the crash happens in a later one.
    void schedule_crash(const Who& who) {
        const Draws draws = script_.draw();
        using enum CrashAt::IoAction;
        CrashAt moment = draws.any_of({after_io(answer), after_io(answer), before_io(write),
                                       before_io(sync), before_io(sync), after_io(sync)});
        if (has_stalls() && draws["stall"].one_in(2)) moment = after_io(stall);
        const std::uint32_t most =
            moment.action == answer ? 2 : draws["most"].any_of({2U, 5U, 12U});
        moment.nth = draws.between(1, most);
        auto crash = draws["how"].any_of<Crash>({{}, {CrashStyle::killed}});
        crash.at = moment;
        script_.crash(who, crash).just_in_case();
    }

    void administer() {
        const bool transfers = script_.may_use(Feature::transfers) && script_.draw().one_in(3);
        if (!transfers && !script_.may_use(Feature::membership)) return;
        using enum ChaosRequest::Kind;
        script_.chaos(timeouts(2), {optional_clause(ChaosRequest{transfers ? transfer : one_member},
                                                    two_digits(script_.timeout() / 2))});
    }

    Script& script_;
    Draws draws_;
    std::vector<std::string> operations_;
};

}  // namespace

void play_against_application(Script& script, const std::vector<std::string>& operations) {
    ApplicationGame(script, operations).play();
}

// The game in which an operator forces a new cluster.

namespace {

Who survivor() {
    return Who::named("survivor");
}

void write_and_read_a_little(Script& script) {
    for (std::uint32_t left = script.draw().between(1, 4); left > 0; --left)
        script.write(nobody, Script::Answer::awaited);
    if (script.draw().one_in(2)) script.read(nobody, Script::Answer::awaited);
}

void await_some_leader(Script& script) {
    script.await_leader(two_digits(script.timeout() * 20));
}

// A library has to find the old members in its snapshot as well as in its log.
void perhaps_snapshot_survivor(Script& script) {
    if (!script.may_use(Feature::snapshots) || !script.draw().one_in(2)) return;
    script.snapshot(survivor());
    script.wait_up_to(script.round() * 2);
}

// A survivor that was cut off lacks committed entries. If it led, it also has others of its own.
void cut_off_survivor(Script& script) {
    script.partition(survivor(), Pick::rest);
    script.write(nobody, Script::Answer::ignored);
    script.wait_up_to(script.timeout() * 4);
    write_and_read_a_little(script);
    script.heal();
}

void end_survivor(Script& script) {
    if (script.draw().one_in(2)) script.write(nobody, Script::Answer::ignored);
    script.wait_up_to(script.trip());
    script.crash(survivor(),
                 script.draw().any_of<Crash>({{CrashStyle::stopped}, {CrashStyle::killed}, {}}));
}

void force_from_survivor(Script& script) {
    if (script.draw().one_in(4)) {
        script.restart(survivor()).just_in_case();
        const CrashAt moment = after_io(CrashAt::IoAction::write, script.draw().between(1, 4));
        script.crash(survivor(), {.at = moment}).just_in_case();
    }
    script.request(Administration::Kind::force_cluster, survivor());
    write_and_read_a_little(script);
}

}  // namespace

void play_forced_cluster(Script& script) {
    const Setup& setup = script.setup();
    const NodeSet spares = script.servers() - NodeSet::first(setup.nodes + setup.learners);
    script.let("survivor", script.one_of(NodeSet::first(setup.nodes)));
    await_some_leader(script);
    write_and_read_a_little(script);
    script.wait(script.round());
    perhaps_snapshot_survivor(script);
    if (script.draw().one_in(2)) write_and_read_a_little(script);
    if (script.draw().one_in(2)) cut_off_survivor(script);
    if (!script.draw().one_in(4)) end_survivor(script);
    force_from_survivor(script);

    for (std::uint32_t left = script.draw().between(1, 3); left > 0; --left) {
        if (!spares.is_empty() && script.draw().one_in(2)) {
            script.request(Administration::Kind::add, script.one_of(spares));
            script.wait_up_to(script.timeout() * 4);
        }
        perhaps_snapshot_survivor(script);
        end_survivor(script);
        if (script.draw().one_in(6)) force_from_survivor(script);
        script.restart(survivor()).just_in_case();
        await_some_leader(script);
        script.read(nobody, Script::Answer::awaited);
        write_and_read_a_little(script);
    }
}

}  // namespace whitewater::scenarios
