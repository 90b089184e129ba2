// A game against a guest's own storage code.
//
// Each round gives one server's store some work, and disturbs it. After each restart, the server's
// state is compared with what it had promised, so one server is enough to show a bug. There is no
// background load, because the sync of the next append would often save what the store forgot to
// sync.
#include "scenarios/swarm/opponent.hpp"

namespace whitewater::scenarios {

namespace {

class StoreRound {
  public:
    explicit StoreRound(Script& script)
        : script_(script),
          victim_(script.one_of(voters())),
          name_(name_of(victim_)),
          draws_(script.draw()) {}

    // Adds one round against the victim's store: some work with a disturbance, and a restart.
    // Mostly, the victim's process then ends and restarts once more, because only a restart shows
    // what the store has failed to make durable.
    void play() {
        script_.add("restart all just in case");
        if (script_.uses_tactic("many entries", 3)) fill_log();
        work();
        await_convergence();
        script_.add("disk {} mends", name_);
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
    std::string await_limit() const { return to_text(two_digits(script_.timeout() * 2)); }
    void await_convergence() { script_.add("await converged within {}", await_limit()); }

    void work() {
        const bool is_dispensable = voters().size() >= 3;
        if (script_.may_use(Feature::snapshots) && draws_["snapshot"].one_in(4))
            return is_dispensable && draws_["installs"].one_in(2) ? install_snapshot() : compact();
        if (is_dispensable && draws_["conflict"].one_in(4)) return replace_entries();
        if (draws_["vote"].one_in(4)) return vote();
        if (draws_["recovery"].one_in(5)) return recover();
        disturb(actions_of_append, [&] {
            write(nobody, draws_.any_of({1U, 1U, 2U, 5U}), ignored);
        });
    }

    // Disturbs the victim while it saves a vote. Half of the time, it gets no appends, because the
    // sync of the new leader's first entry would also save a vote that the store forgot to sync.
    void vote() {
        const bool stays_alone = draws_["only the vote"].one_in(2);
        if (stays_alone) script_.add("drop append_entries from all to {}", name_);
        if (stays_alone && voters().size() >= 3 && draws_["late error"].one_in(2))
            fail_within_vote();
        else
            disturb(actions_of_vote, [&] { script_.elect(script_.one_of(voters())); });
        if (!stays_alone) return;
        script_.add("{} just in case\nheal", power_loss());
        restart();
    }

    // Fails one of the syncs with which the victim saves its vote. The request reaches it late, so
    // it may be at any of those syncs when the election ends and the fault begins.
    void fail_within_vote() {
        const NodeId candidate = script_.one_of(voters() - NodeSet::of(victim_));
        const Duration lag = script_.trip() * draws_["lag"].between(10, 60) / 100;
        script_.add("slow {} -> {} by {}", name_of(candidate), name_, to_text(two_digits(lag)));
        script_.elect(candidate);
        script_.add("disk {} fails sync once", name_);
        script_.wait(script_.trip() * 2);
    }

    void compact() {
        write(nobody, draws_.between(1, 4), awaited);
        await_convergence();
        disturb(actions_of_rewrite, [&] { script_.add("snapshot {}", name_); });
        // No condition says that the snapshot is saved, so this waits for several syncs.
        script_.wait(script_.setup().disk.sync.max * 8);
    }

    void install_snapshot() {
        script_.add("isolate {}", name_);
        go_on_without_victim(4);
        script_.add("snapshot leader");
        script_.wait(script_.setup().disk.sync.max * 8);
        disturb(actions_of_rewrite, [&] { script_.add("heal"); });
    }

    // The victim leads, and appends entries that nobody else gets. Fewer or more replace them.
    void replace_entries() {
        // If even its first entry is replaced, the new record has the size of the old one.
        const bool is_unheard = draws_["unheard"].one_in(2);
        if (is_unheard) script_.add("drop append_entries from {} to all", name_);
        script_.elect(victim_);
        if (!is_unheard) await_convergence();
        script_.add("isolate {}", name_);
        write(victim_, draws_["old"].between(1, 4), ignored);
        script_.wait(script_.trip());
        go_on_without_victim(draws_["new"].between(is_unheard ? 0 : 1, 2));
        disturb(actions_of_rewrite, [&] { script_.add("heal"); });
    }

    void go_on_without_victim(std::uint32_t writes) {
        script_.elect(script_.one_of(voters() - NodeSet::of(victim_)));
        write(nobody, writes, awaited);
    }

    void recover() {
        end_process();
        if (const Draws read = draws_["read"]; read.one_in(2))
            script_.add("disk {} fails read once #{}", name_,
                        read.between(1, read.any_of({2U, 4U, 16U})));
        else
            script_.add("disk {} {}", name_,
                        draws_.any_of({"fails write once", "fails sync once", "full"}));
        script_.add("restart {} just in case", name_);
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
        const std::string_view moment =
            aims_at_rename ? draws.any_of({"before rename", "after rename"})
                           : draws.any_of({"before write", "after write", "before sync",
                                           "after sync", "after send"});
        const std::uint32_t most = moment.ends_with("rename") ? 2 : actions * 2;
        has_lost_power_ = !draws["kill"].one_in(3);
        script_.add("{} {} #{} just in case", has_lost_power_ ? power_loss() : "kill " + name_,
                    moment, draws.between(1, draws["most"].between(1, most)));
    }

    void break_disk() {
        const Draws draws = script_.draw();
        const char* operation = draws.any_of({"sync", "sync", "write", "write", "read"});
        if (draws["full"].one_in(5))
            script_.add("disk {} full for {}", name_, to_text(two_digits(script_.trip() * 2)));
        else
            script_.add("disk {} fails {} once", name_, operation);
    }

    std::string power_loss() {
        return "crash " + name_ + script_.draw().any_of({"", " losing", " any", " tearing"});
    }

    void end_process() {
        const Draws draws = script_.draw();
        script_.add("{} just in case", draws.one_in(4)
                                           ? draws.any_of({"stop ", "stop ", "kill "}) + name_
                                           : power_loss());
    }

    // Restarts the servers, and sometimes crashes the victim again during its recovery. A start
    // blocks at its first sync, so the crash can still hit the rest.
    void restart() {
        script_.add("restart all just in case");
        if (script_.uses_tactic("in recovery", 3)) {
            schedule_crash(actions_of_recovery);
            script_.add("await {0} is down within {1}\nrestart {0} just in case", name_,
                        to_text(two_digits(script_.setup().disk.sync.max * 4)));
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
        script_.add(
            "load c1..c{} put 100% on 3 keys every 1us..100us for {} operations just in case",
            script_.setup().clients, draws_["entries"].between(10, 60));
        script_.add("await load done within {}\nstop load", await_limit());
    }

    Script& script_;
    NodeId victim_;
    std::string name_;
    Draws draws_;
    bool has_lost_power_ = false;
};

}  // namespace

void play_against_stores(Script& script) {
    if (script.draw().one_in(6)) {  // while the stores create their files
        script.wait_up_to(script.setup().disk.sync.max * 6);
        script.add("crash all\nrestart all");
    }
    script.elect(script.one_of(NodeSet::first(script.setup().nodes)));
    script.write(nobody, Script::Answer::awaited);
    for (std::uint32_t left = script.draw().between(3, 8); left > 0; --left)
        StoreRound(script).play();
}

}  // namespace whitewater::scenarios
