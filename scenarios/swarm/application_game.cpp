// A game against a guest's own state machine. It names no kind of message, and elects nobody, so it
// works for whole servers, too.
//
// Each round gives the servers a little work, and disturbs one of them. Most games have no load in
// the background, because the next write often repairs or hides what has gone wrong.
#include "scenarios/swarm/opponent.hpp"

namespace whitewater::scenarios {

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
        script_.add("await leader within {}", timeouts(5));
        const bool is_busy = draws_["busy"].one_in(3) && script_.setup().clients > 1;
        if (is_busy)
            load(fmt::format("c2..c{}", script_.setup().clients),
                 script_.timeout() / draws_["pace"].any_of({2, 8}), "");
        for (std::uint32_t left = draws_.between(4, 10); left > 0; --left) round();
        add_client_requests(nobody);
        if (is_busy) script_.add("stop load");
    }

  private:
    NodeSet voters() const { return NodeSet::first(script_.setup().nodes); }
    std::string timeouts(int count) const { return to_text(two_digits(script_.timeout() * count)); }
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
        script_.add("restart all just in case\nawait converged within {}", timeouts(3));
    }

    // Adds a few client requests, with adapter operations before and after them, mostly on the
    // victim.
    void add_client_requests(NodeId victim) {
        operate(victim, script_.draw().between(0, 2));
        request(script_.draw().any_of({1U, 2U, 5U, 12U}));
        operate(victim, script_.draw().between(0, 2));
    }

    void load(const std::string& clients, Duration pause, const std::string& extent) {
        script_.add("load {} {} on {} keys every 1us..{} {} just in case", clients,
                    draws_["mix"].any_of({"put 60% get 40%", "put 50% delete 40% get 10%",
                                          "append 70% get 30%",
                                          "put 30% get 20% append 15% cas 15% delete 20%"}),
                    draws_["keys"].any_of({1, 3, 3, 8}), to_text(two_digits(pause)), extent);
    }

    // Lets c1 send `count` requests, and waits a round trip for each. `await load done` would also
    // wait for the background load.
    void request(std::uint32_t count) {
        if (script_.setup().clients == 0) return;
        load("c1", microseconds(100), fmt::format("for {} operations", count));
        script_.wait(script_.trip() * count);
    }

    void operate(NodeId victim, std::uint32_t count) {
        for (; count > 0 && !operations_.empty(); --count) {
            const NodeId server =
                victim == nobody || script_.draw().one_in(3) ? script_.one_of(voters()) : victim;
            script_.add("do {} on {}", operations_[script_.draw().index_below(operations_.size())],
                        name_of(server));
            script_.wait_up_to(script_.trip() * 2);
        }
    }

    // Takes the victim out for so long that it may need a snapshot, and lets it catch up under
    // load.
    void let_fall_behind(NodeId victim) {
        const std::string name = name_of(victim);
        const std::string_view fault =
            script_.draw().any_of({"isolate", "isolate", "pause", "crash"});
        script_.add("{} {} just in case", fault, name);
        script_.add("await leader among all except {} within {}", name, timeouts(3));
        operate(victim, script_.draw().between(0, 1));
        request(script_.draw().any_of({3U, 15U, 40U}));
        operate(nobody, script_.draw().between(0, 2));
        if (script_.may_use(Feature::snapshots)) script_.add("snapshot leader");
        script_.wait_up_to(script_.timeout() * script_.draw().any_of({1, 1, 8}));
        // One of these three steps ends the fault that was drawn above.
        script_.add("heal\nresume {0} just in case\nrestart {0} just in case", name);
        if (script_.uses_tactic("while catching up", 3)) schedule_crash(name);
        add_client_requests(victim);
    }

    void interrupt(NodeId victim) {
        const std::string who = script_.uses_tactic("all at once", 3) ? "all" : name_of(victim);
        if (script_.draw().one_in(5))
            return script_.add("{} {} just in case",
                               script_.draw().any_of({"crash", "kill", "stop"}), who);
        const bool begins_first = script_.draw().one_in(2);
        if (begins_first) operate(victim, 1);
        schedule_crash(who);
        if (!begins_first) operate(victim, 1);
        if (operations_.empty() || script_.draw().one_in(2)) request(script_.draw().between(1, 3));
        script_.add("await {} is down within {}", name_of(victim),
                    to_text(two_digits(script_.timeout() / 2)));
    }

    // Crashes the victim during or just after the background work of an adapter operation. No write
    // comes in between, because it could flush or hide what that work has left.
    void interrupt_background_work(NodeId victim) {
        for (std::uint32_t left = script_.draw().between(2, 4); left > 0; --left) {
            request(script_.draw().between(1, 4));
            script_.wait(script_.trip());
            operate(victim, 1);
            script_.wait_up_to(script_.timeout() / script_.draw().any_of({16, 4, 1}));
            script_.add("{} {} just in case\nrestart all just in case\nawait converged within {}",
                        script_.draw().any_of({"crash", "kill"}), name_of(victim), timeouts(3));
        }
    }

    // Schedules a crash at a random write, sync, answer, or stall. If that doesn't occur in this
    // round, the crash happens in a later one.
    void schedule_crash(const std::string& who) {
        const Draws draws = script_.draw();
        std::string_view moment = draws.any_of({"after answer", "after answer", "before write",
                                                "before sync", "before sync", "after sync"});
        if (has_stalls() && draws["stall"].one_in(2)) moment = "during stall";
        const std::uint32_t most =
            moment == "after answer" ? 2 : draws["most"].any_of({2U, 5U, 12U});
        script_.add("{} {} {} #{} just in case", draws["how"].any_of({"crash", "kill"}), who,
                    moment, draws.between(1, most));
    }

    void administer() {
        const bool transfers = script_.may_use(Feature::transfers) && script_.draw().one_in(3);
        if (!transfers && !script_.may_use(Feature::membership)) return;
        script_.add("chaos for {}\n    {} every {} just in case", timeouts(2),
                    transfers ? "transfer leadership" : "members by one",
                    to_text(two_digits(script_.timeout() / 2)));
    }

    Script& script_;
    Draws draws_;
    std::vector<std::string> operations_;
};

}  // namespace

void play_against_application(Script& script, const std::vector<std::string>& operations) {
    ApplicationGame(script, operations).play();
}

}  // namespace whitewater::scenarios
