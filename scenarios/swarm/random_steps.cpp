// Draws a load and phases of faults. All times are in proportion to the election timeout.
#include <fmt/format.h>

#include <algorithm>

#include "scenarios/language/applicability.hpp"
#include "scenarios/swarm/random_scenario.hpp"
#include "scenarios/swarm/rot.hpp"
#include "scenarios/swarm/shares.hpp"

namespace whitewater::scenarios {

namespace {

bool has_many_snapshots(const Setup& setup) {
    return setup.raft.snapshot_every > 0 && setup.raft.snapshot_every < 100;
}

// The faults of one phase.
class FaultDraw {
  public:
    FaultDraw(const Draws& draws, const Setup& setup)
        : draws_(draws), setup_(setup), timeout_(setup.raft.election.min) {}

    // Returns steps that take about this long. `all` are the draws of the whole scenario.
    std::string steps(const Draws& all, const Swarm& swarm, Duration lasting) {
        lacking_ = lacking_features(swarm);
        if (has_rotting_files(swarm, setup_)) lacking_.erase(Feature::rot);
        has_kinds_ = may_draw("kind of message");
        add_requests(all, swarm);
        add_machine_faults();
        if (has_rotting_files(swarm, setup_)) add_error_of_files(swarm);
        if (swarm.applies_late) add_rows("apply");
        if (setup_.raft.reads == ReadMethod::lease)
            add_lease_faults();
        else
            add_rows("clock");
        for (const char* verb : {"drop", "hold", "duplicate", "damage", "delay"}) add_rows(verb);
        if (setup_.machines() > 1) add_link_faults();
        if (has_kinds_ && has_many_snapshots(setup_)) add_snapshot_faults();
        if (setup_.raft.session_expiry > 0) add_often("drop reply 10%..30%", timeout_ * 2);
        std::string text;
        if (!clauses_.empty()) text = fmt::format("chaos for {}\n{}", to_text(lasting), clauses_);
        if (has_many_snapshots(setup_) && may_draw("failing state machine") &&
            draws_["machines fail"].one_in(3))
            text += fmt::format("apply all fails {} once just in case\n",
                                draws_["machines fail"].any_of({"snapshot", "restore"}));
        if (draws_["aimed"].one_in(4)) return text + aimed_crashes(draws_["aimed"], lasting);
        return text + fmt::format("wait {}\n", to_text(lasting));
    }

  private:
    // Returns true if the Raft can meet the row of step_table.hpp with this name.
    bool may_draw(std::string_view name) const { return can_meet(step_row(name), lacking_); }

    void add_requests(const Draws& all, const Swarm& swarm) {
        if (uses(Feature::membership, all, swarm)) add_churn(swarm);
        const bool demotes = draws_["demotes"].one_in(2) && may_draw("members with learners") &&
                             may_draw("demotion");
        if (uses(Feature::joint_consensus, all, swarm))
            add("members", 2, demotes ? "members any learners voters" : "members any");
        if (uses(Feature::transfers, all, swarm)) add("transfer", 1, "transfer leadership");
        if (has_kinds_ && uses(Feature::transfers, all, swarm))
            add("late transfer", 3, "hold timeout_now 100%");
        if (uses(Feature::snapshots, all, swarm) &&
            !swarm.fixed.contains(Setting::raft_snapshot_every))
            add("snapshot", 4, "snapshot " + some_nodes("snapshot"));
        for (const std::string& name : swarm.operations)
            if (const Draws draws = draws_["do " + name]; draws.one_in(2))
                clauses_ +=
                    fmt::format("    do {} on 1 nodes every {} just in case\n", name,
                                to_text(draws.around(draws.any_of({timeout_ / 2, timeout_ * 2}))));
    }

    // Adds the clause to one of `rarity` phases.
    void add(std::string_view name, std::uint64_t rarity, const std::string& fault) {
        const Draws draws = draws_[name];
        if (!draws.one_in(rarity)) return;
        const Duration every = draws["every"].any_of({timeout_ / 2, timeout_ * 2, timeout_ * 5});
        Duration lasting = draws["for"].any_of(
            {microseconds(100), round_trip(setup_), every / 2, every / 2, every, timeout_ * 3});
        // Overlapping rules add up their copies, and each copy gets an answer that is copied again.
        if (name == "duplicate") lasting = std::min(lasting, every / 2);
        clauses_ += fmt::format("    {} every {} for {} just in case\n", fault,
                                to_text(draws["every"].around(every)),
                                to_text(draws["for"].around(lasting)));
    }

    // By default, each of these faults lasts about until the next one.
    void add_often(const std::string& fault, Duration every, std::optional<Duration> lasting = {}) {
        clauses_ += fmt::format("    {} every {} for {} just in case\n", fault,
                                to_text(draws_[fault].around(every)),
                                to_text(two_digits(lasting.value_or(every))));
    }

    void add_permanent(std::string_view name, std::uint64_t rarity, std::string_view fault) {
        if (!draws_[name].one_in(rarity)) return;
        clauses_ += fmt::format("    {} every {} just in case\n", fault,
                                to_text(draws_[name].around(timeout_ * 4)));
    }

    std::string some_nodes(std::string_view name) const {
        const std::uint32_t half = std::max(setup_.nodes / 2, 1U);
        return fmt::format("1..{} nodes", draws_[name].any_of({1U, half, half, setup_.nodes}));
    }
    std::string some_time(std::string_view name) const {
        const Draws draws = draws_[name];
        return to_text(draws.around(draws.any_of({round_trip(setup_), timeout_, timeout_ * 3})));
    }
    std::string some_messages(std::string_view name) const {
        return fmt::format(
            "{} {}",
            !has_kinds_ ? "any"
                        : draws_[name]["kind"].any_of({"any", "any", "append_entries",
                                                       "append_entries_reply", "request_vote",
                                                       "request_vote_reply", "reply"}),
            draws_[name]["share"].any_of({"5%..30%", "30%..70%", "100%"}));
    }

    // Adds the clauses of the faults that begin with `verb`.
    void add_rows(std::string_view verb) {
        for (const FaultRow& row : fault_rows) {
            const FaultRow::Swarm& how = row.swarm;
            if (row.verb != verb || how.rarity == 0 || !draws_[how.key].one_in(how.rarity))
                continue;
            if (!may_draw(row.label)) continue;
            const std::string clause = fmt::format(
                fmt::runtime(how.clause), fmt::arg("nodes", some_nodes(how.key)),
                fmt::arg("time", some_time(how.key)), fmt::arg("messages", some_messages(how.key)),
                fmt::arg("size", setup_.nodes),
                fmt::arg("jump", to_text(timeout_ * draws_["jump"].any_of({1, 3, 1'000}))),
                fmt::arg("error", draws_["error"].any_of(
                                      {"fails sync", "fails sync", "fails write", "full"})));
            if (row.course == FaultRow::Course::lasts || row.course == FaultRow::Course::awaits_io)
                add(how.key, how.rarity, clause);
            else
                add_permanent(how.key, how.rarity, clause);
        }
    }

    void add_machine_faults() {
        add_rows("crash");
        add("crash leader", 5, "crash leader");
        add("power cut", 12, "crash all");
        add_rows("pause");
        add("pause leader", 10, "pause leader");
        add_rows("disk");
        add_rows("wipe");
        // Without real files, a kill is only one more style of crash.
        if (!lacking_.contains(Feature::files)) add("kill", 3, "kill " + some_nodes("kill"));
        if (may_draw("read_fails")) add("read error", 8, "disk fails read");
    }

    // The swarm knows no files but those that the adapter declares as checked.
    void add_error_of_files(const Swarm& swarm) {
        const Draws draws = draws_["file error"];
        const std::string files = some_checked_files(draws, swarm);
        if (files.empty() || !may_draw("errors of some files")) return;
        add("file error", 4,
            fmt::format("disk fails {} in {}", draws.any_of({"write", "sync", "read"}), files));
    }

    // Changes go wrong when they reach only some servers before the next leader makes others.
    void add_churn(const Swarm& swarm) {
        add("one member", 1, "members by one");
        if (!swarm.missing.contains(Feature::learners))
            add("with learners", 4, "partition leader learners");
        if (!has_kinds_ || !draws_["rivals"].one_in(3)) return;
        add_often("members by one", timeout_ / 2);
        add_often("drop append_entries 50%..90%", timeout_);
        add("rivals", 2, "partition isolate leader");
    }

    // A lease matters when its holder is cut off and the others hurry, within the drift bound.
    void add_lease_faults() {
        if (draws_["drift"].one_in(2))
            add_often("clock followers drift " + to_text(setup_.raft.drift_bound), timeout_);
        if (has_kinds_ && draws_["late answers"].one_in(3))
            add_often(
                "delay append_entries_reply from all to leader by " + to_text(timeout_ * 9 / 10),
                timeout_ * 3);
        if (has_kinds_) add("mute leader", 2, "drop append_entries from leader to all");
        add("lost follower", 2, "drop any from leader to follower");
        if (draws_["reboots"].one_in(3)) add_often("crash follower", timeout_, microseconds(100));
    }

    void add_snapshot_faults() {
        add("late chunks", 3,
            fmt::format(
                "{} {} 30%..70%", draws_["chunks"].any_of({"hold", "hold", "drop"}),
                draws_["chunks"]["kind"].any_of({"install_snapshot", "install_snapshot_reply"})));
        if (setup_.raft.chunk < RaftSettings().chunk && draws_["broken transfers"].one_in(2))
            add_often("crash follower", timeout_, timeout_ / 2);
        if (may_draw("snapshot_rots")) add_permanent("rot in snapshot", 16, "disk rots snapshot");
    }

    void add_link_faults() {
        const std::string node = fmt::format("n{}", draws_["node"].between(1, setup_.nodes));
        add_rows("partition");
        add("isolate leader", 4, "partition isolate leader");
        add("isolate", 10, "partition isolate " + node);
        add_rows("cut");
        add_rows("slow");
        if (setup_.nodes >= 3) add("bridge", 12, "partition bridge " + node);
    }

    // A crash at a random time rarely falls between a write and its sync. These wait for it.
    std::string aimed_crashes(const Draws& draws, Duration lasting) const {
        const Duration every = two_digits(draws["every"].any_of({timeout_ / 2, timeout_ * 2}));
        const std::string wait = "wait " + to_text(every / 2);
        return fmt::format(
            "repeat {0} times\n"
            "    crash {1} {2} #{3} just in case\n    {4}\n"
            "    restart all just in case\n    {4}\n{4}\n",
            lasting.us / every.us, draws["who"].any_of({"one of all", "one of all", "majority"}),
            draws["when"].any_of({"after write", "after sync", "after send"}), draws.between(1, 3),
            wait);
    }

    Draws draws_;
    const Setup& setup_;
    Duration timeout_;
    std::set<Feature> lacking_;
    bool has_kinds_ = true;  // of messages between servers
    std::string clauses_;
};

// From many clients on one key to a request every few election timeouts. Few loads are large,
// because many short runs find more than a few long ones.
std::string random_load(const Draws& draws, const Setup& setup, Duration lasting) {
    if (setup.clients == 0 || draws.one_in(12)) return {};
    const char* mix =
        draws["mix"].any_of({"put 100%", "put 50% get 50%", "put 20% get 80%", "append 60% get 40%",
                             "put 30% get 40% append 10% cas 10% delete 10%"});
    const bool is_large = draws["large"].one_in(40) && !has_many_snapshots(setup);
    // A session can expire during a retry only if other clients are busy.
    const int usual = setup.raft.session_expiry > 0 ? 400 : draws.any_of({3, 50, 150, 400});
    const int operations = is_large ? 4'000 : usual;
    const Duration pause = std::min(lasting * setup.clients / operations, lasting / 3);
    return fmt::format("load {} {} on {} keys every {} for {} just in case\n",
                       setup.clients == 1 ? "c1" : fmt::format("c1..c{}", setup.clients), mix,
                       draws["keys"].any_of({1, 1, 3, 20}), to_text(draws.around(pause)),
                       to_text(lasting));
}

// Fills several pages or segments of a log around a compaction. Restarts read them back.
std::string long_log(const Setup& setup, const Swarm& swarm) {
    if (swarm.fixed.contains(Setting::raft_snapshot_every)) return {};
    if (setup.raft.snapshot_every != rare_snapshots || setup.clients < 2) return {};
    const auto trips = [&](int count) { return to_text(two_digits(round_trip(setup) * count)); };
    return fmt::format(
        "load c1..c{0} put 100% on 3 keys every 1us..100us for {1} just in case\n"
        "chaos for {1}\n    crash follower every {2} for 100us just in case\nwait {1}\n",
        setup.clients, trips(330), trips(15));
}

// Clients soon find the leader, and only without faults must a follower serve.
std::string reads_at_followers(const Setup& setup) {
    if (!setup.raft.follower_reads || setup.nodes < 2 || setup.clients == 0) return {};
    return fmt::format(
        "load c1 get 100% on 1 keys every {0} via n2 for {1} just in case\nwait {1}\n",
        to_text(setup.raft.election.min), to_text(setup.raft.election.max * 3));
}

}  // namespace

std::string random_steps(const Draws& draws, const Setup& setup, const Swarm& swarm) {
    // Two idle minutes are all heartbeats, so they are only for small clusters that send few.
    if (draws["idle"].one_in(25) && setup.clients > 0 && setup.machines() <= 3 &&
        setup.raft.heartbeat >= milliseconds(50))
        return "load c1 put 50% get 50% on 1 keys every 60s for 130s just in case\nwait 130s\n";
    enum class Phase { quiet, faulty };
    std::string text;
    Duration total;
    const auto add_phase = [&](const Draws& phase, Phase kind) {
        const Duration lasting = two_digits(setup.raft.election.min * phase.between(8, 30));
        total = total + lasting;
        text += kind == Phase::quiet ? fmt::format("wait {}\n", to_text(lasting))
                                     : FaultDraw(phase, setup).steps(draws, swarm, lasting);
    };
    if (draws["quiet start"].one_in(4)) add_phase(draws["quiet start"], Phase::quiet);
    add_phase(draws["first"], Phase::faulty);
    if (draws["quiet"].one_in(4)) add_phase(draws["quiet"], Phase::quiet);
    if (draws["second"].one_in(3)) add_phase(draws["second"], Phase::faulty);
    return (swarm.base.steps.empty() ? reads_at_followers(setup) + long_log(setup, swarm) : "") +
           random_load(draws["load"], setup, two_digits(total)) + text;
}

}  // namespace whitewater::scenarios
