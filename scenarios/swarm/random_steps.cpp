// Draws a load and phases of faults. All times are in proportion to the election timeout.
#include <algorithm>
#include <utility>

#include "scenarios/language/applicability.hpp"
#include "scenarios/language/print/print.hpp"
#include "scenarios/swarm/random_scenario.hpp"
#include "scenarios/swarm/rot.hpp"
#include "scenarios/swarm/shares.hpp"
#include "scenarios/swarm/step_writer.hpp"

namespace whitewater::scenarios {

namespace {

bool has_many_snapshots(const Setup& setup) {
    return setup.raft.snapshot_every > 0 && setup.raft.snapshot_every < 100;
}

constexpr Range<Ratio> percents(std::int64_t min, std::int64_t max) {
    return {Ratio::percent(min), Ratio::percent(max)};
}

// Returns the clause "drop KIND 10%..30%", or one with another effect.
ChaosOnLinks on_messages(MessageRule::Effect effect, MessageKind kind, Range<Ratio> share) {
    return {AllLinks{}, MessageRule{.effect = effect, .share = share}, kind};
}

// Returns the clause "drop KIND from A to B", or one with another rule.
ChaosOnLinks on_messages(const MessageRule& rule, MessageKind kind, Pick from, Pick to) {
    return {Links{Who(from), Who(to)}, rule, kind};
}

// The faults of one phase.
class FaultDraw {
  public:
    FaultDraw(const Draws& draws, const Setup& setup)
        : draws_(draws), setup_(setup), timeout_(setup.raft.election.min) {}

    // Adds steps that take about this long. `all` are the draws of the whole scenario.
    void write(const Draws& all, const Swarm& swarm, Duration lasting, StepWriter& steps) {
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
        if (setup_.raft.session_expiry > 0)
            add_often(on_messages(drop, MessageKind::reply, percents(10, 30)), timeout_ * 2);
        if (!clauses_.empty()) steps.chaos(lasting, std::move(clauses_));
        if (const Draws draws = draws_["machines fail"];
            has_many_snapshots(setup_) && may_draw("failing state machine") && draws.one_in(3)) {
            const auto call = draws.any_of({StateMachineCall::snapshot, StateMachineCall::restore});
            steps.inject(Pick::all, ApplyFails{call}).just_in_case();
        }
        if (draws_["aimed"].one_in(4)) return add_aimed_crashes(draws_["aimed"], lasting, steps);
        steps.add(Wait{lasting});
    }

  private:
    using enum MessageRule::Effect;
    using enum ChaosRequest::Kind;

    // Returns true if the Raft can meet the row of step_table.hpp with this name.
    bool may_draw(std::string_view name) const { return can_meet(step_row(name), lacking_); }

    void add_requests(const Draws& all, const Swarm& swarm) {
        if (uses(Feature::membership, all, swarm)) add_churn(swarm);
        const bool demotes = draws_["demotes"].one_in(2) && may_draw("members with learners") &&
                             may_draw("demotion");
        ChaosRequest change{any_members};
        if (demotes) change.who = Who(Pick::voters);
        if (uses(Feature::joint_consensus, all, swarm)) add("members", 2, change);
        if (uses(Feature::transfers, all, swarm)) add("transfer", 1, ChaosRequest{transfer});
        if (has_kinds_ && uses(Feature::transfers, all, swarm))
            add("late transfer", 3,
                on_messages(hold, MessageKind::timeout_now, percents(100, 100)));
        if (uses(Feature::snapshots, all, swarm) &&
            !swarm.fixed.contains(Setting::raft_snapshot_every))
            add("snapshot", 4, ChaosRequest{snapshot, some_nodes("snapshot")});
        for (const std::string& name : swarm.operations)
            if (const Draws draws = draws_["do " + name]; draws.one_in(2))
                clauses_.push_back(
                    optional_clause(ChaosRequest{.kind = operation, .operation = name},
                                    draws.around(draws.any_of({timeout_ / 2, timeout_ * 2}))));
    }

    // Adds the clause to one of `rarity` phases.
    void add(std::string_view name, std::uint64_t rarity, ChaosAction fault) {
        const Draws draws = draws_[name];
        if (!draws.one_in(rarity)) return;
        const Duration every = draws["every"].any_of({timeout_ / 2, timeout_ * 2, timeout_ * 5});
        Duration lasting = draws["for"].any_of(
            {microseconds(100), round_trip(setup_), every / 2, every / 2, every, timeout_ * 3});
        // Overlapping rules add up their copies, and each copy gets an answer that is copied again.
        if (name == "duplicate") lasting = std::min(lasting, every / 2);
        clauses_.push_back(optional_clause(std::move(fault), draws["every"].around(every),
                                           draws["for"].around(lasting)));
    }

    // By default, each of these faults lasts about until the next one.
    void add_often(const ChaosAction& fault, Duration every, std::optional<Duration> lasting = {}) {
        ChaosClause& clause = clauses_.emplace_back(
            optional_clause(fault, every, two_digits(lasting.value_or(every))));
        const ChaosPhrase words = phrase_of(clause);
        clause.every = draws_[words.statement + " " + words.body].around(every);
    }

    void add_permanent(std::string_view name, std::uint64_t rarity, ChaosAction fault) {
        if (!draws_[name].one_in(rarity)) return;
        clauses_.push_back(optional_clause(std::move(fault), draws_[name].around(timeout_ * 4)));
    }

    Range<std::uint32_t> some_nodes(std::string_view name) const {
        const std::uint32_t half = std::max(setup_.nodes / 2, 1U);
        return {1, draws_[name].any_of({1U, half, half, setup_.nodes})};
    }
    Range<Duration> some_time(std::string_view name) const {
        const Draws draws = draws_[name];
        return draws.around(draws.any_of({round_trip(setup_), timeout_, timeout_ * 3}));
    }

    // These return the fault of a row, with random victims and amounts. `name` keys the draws.
    ChaosAction clause_for(MachineFault fault, std::string_view name) const {
        if (auto* slow = std::get_if<DiskSlow>(&fault)) slow->by = some_time(name);
        if (auto* slow = std::get_if<ApplySlow>(&fault)) slow->by = some_time(name);
        if (auto* drift = std::get_if<ClockDrift>(&fault)) drift->rate = percents(-50, 50);
        if (auto* step = std::get_if<ClockStep>(&fault)) {
            const Duration jump = timeout_ * draws_["jump"].any_of({1, 3, 1'000});
            step->by = {jump * -1, jump};
        }
        if (std::holds_alternative<DiskFails>(fault))
            fault = draws_["error"].any_of<MachineFault>(
                {fault, fault, DiskFails{DiskFails::Operation::write}, DiskFull{}});
        const bool hits_one = is_permanent(fault) || is_damage(fault) ||
                              std::holds_alternative<ClockDrift>(fault) ||
                              std::holds_alternative<ClockFreeze>(fault);
        return ChaosOnMachines{hits_one ? 1 : some_nodes(name), fault};
    }
    ChaosAction clause_for(const LinkFault& fault, std::string_view name) const {
        using Count = Range<std::uint32_t>;
        if (std::holds_alternative<Cut>(fault)) return ChaosOnLinks{Count(1, 3), fault};
        if (std::holds_alternative<Slow>(fault))
            return ChaosOnLinks{Count(1, setup_.nodes), Slow{some_time(name)}};
        MessageRule rule = std::get<MessageRule>(fault);
        rule.share =
            draws_[name]["share"].any_of({percents(5, 30), percents(30, 70), percents(100, 100)});
        if (rule.effect == delay) rule.by = some_time(name);
        using enum MessageKind;
        const MessageKind kind =
            draws_[name]["kind"].any_of({any, any, append_entries, append_entries_reply,
                                         request_vote, request_vote_reply, reply});
        return ChaosOnLinks{AllLinks{}, rule, has_kinds_ ? kind : any};
    }
    static ChaosAction clause_for(std::monostate, std::string_view) { return ChaosPartition{}; }

    // Adds the clauses of the faults that begin with `verb`.
    void add_rows(std::string_view verb) {
        for (const FaultRow& row : fault_rows) {
            const FaultRow::Swarm& how = row.swarm;
            if (row.verb != verb || how.rarity == 0 || !draws_[how.key].one_in(how.rarity))
                continue;
            if (!may_draw(row.label)) continue;
            const ChaosAction clause =
                std::visit([&](const auto& fault) { return clause_for(fault, how.key); }, row.what);
            if (row.course == FaultRow::Course::lasts || row.course == FaultRow::Course::awaits_io)
                add(how.key, how.rarity, clause);
            else
                add_permanent(how.key, how.rarity, clause);
        }
    }

    void add_machine_faults() {
        add_rows("crash");
        add("crash leader", 5, ChaosOnMachines{Who(Pick::leader), Crash{}});
        add("power cut", 12, ChaosOnMachines{Who(Pick::all), Crash{}});
        add_rows("pause");
        add("pause leader", 10, ChaosOnMachines{Who(Pick::leader), Pause{}});
        add_rows("disk");
        add_rows("wipe");
        // Without real files, a kill is only one more style of crash.
        if (!lacking_.contains(Feature::files))
            add("kill", 3, ChaosOnMachines{some_nodes("kill"), Crash{CrashStyle::killed}});
        if (may_draw("read_fails"))
            add("read error", 8, ChaosOnMachines{.fault = DiskFails{DiskFails::Operation::read}});
    }

    // The swarm knows no files but those that the adapter declares as checked.
    void add_error_of_files(const Swarm& swarm) {
        const Draws draws = draws_["file error"];
        const FilePattern files = some_checked_files(draws, swarm);
        if (files.is_empty() || !may_draw("errors of some files")) return;
        using Call = DiskFails::Operation;
        const DiskFails fails{.operation = draws.any_of({Call::write, Call::sync, Call::read}),
                              .files = files};
        add("file error", 4, ChaosOnMachines{.fault = fails});
    }

    // Changes go wrong when they reach only some servers before the next leader makes others.
    void add_churn(const Swarm& swarm) {
        add("one member", 1, ChaosRequest{one_member});
        if (!swarm.missing.contains(Feature::learners))
            add("with learners", 4,
                ChaosPartition{PartitionShape::split, Who({Pick::leader, Pick::learners})});
        if (!has_kinds_ || !draws_["rivals"].one_in(3)) return;
        add_often(ChaosRequest{one_member}, timeout_ / 2);
        add_often(on_messages(drop, MessageKind::append_entries, percents(50, 90)), timeout_);
        add("rivals", 2, ChaosPartition{PartitionShape::isolate, Who(Pick::leader)});
    }

    // A lease matters when its holder is cut off and the others hurry, within the drift bound.
    void add_lease_faults() {
        if (draws_["drift"].one_in(2))
            add_often(ChaosOnMachines{Who(Pick::followers), ClockDrift{setup_.raft.drift_bound}},
                      timeout_);
        if (has_kinds_ && draws_["late answers"].one_in(3))
            add_often(on_messages({.effect = delay, .by = timeout_ * 9 / 10},
                                  MessageKind::append_entries_reply, Pick::all, Pick::leader),
                      timeout_ * 3);
        if (has_kinds_)
            add("mute leader", 2,
                on_messages({drop}, MessageKind::append_entries, Pick::leader, Pick::all));
        add("lost follower", 2,
            on_messages({drop}, MessageKind::any, Pick::leader, Pick::follower));
        if (draws_["reboots"].one_in(3))
            add_often(ChaosOnMachines{Who(Pick::follower), Crash{}}, timeout_, microseconds(100));
    }

    void add_snapshot_faults() {
        const Draws draws = draws_["chunks"];
        const auto kind = draws["kind"].any_of(
            {MessageKind::install_snapshot, MessageKind::install_snapshot_reply});
        add("late chunks", 3,
            on_messages(draws.any_of({hold, hold, drop}), kind, percents(30, 70)));
        if (setup_.raft.chunk < RaftSettings().chunk && draws_["broken transfers"].one_in(2))
            add_often(ChaosOnMachines{Who(Pick::follower), Crash{}}, timeout_, timeout_ / 2);
        if (may_draw("snapshot_rots"))
            add_permanent("rot in snapshot", 16,
                          ChaosOnMachines{.fault = DiskRots{DiskRots::Area::snapshot}});
    }

    void add_link_faults() {
        const Who server = node(draws_["node"].between(1, setup_.nodes));
        add_rows("partition");
        add("isolate leader", 4, ChaosPartition{PartitionShape::isolate, Who(Pick::leader)});
        add("isolate", 10, ChaosPartition{PartitionShape::isolate, server});
        add_rows("cut");
        add_rows("slow");
        if (setup_.nodes >= 3) add("bridge", 12, ChaosPartition{PartitionShape::bridge, server});
    }

    // A crash at a random time rarely falls between a write and its sync. These wait for it.
    void add_aimed_crashes(const Draws& draws, Duration lasting, StepWriter& steps) const {
        using Io = CrashAt::IoAction;
        const Duration every = two_digits(draws["every"].any_of({timeout_ / 2, timeout_ * 2}));
        const Wait wait{every / 2};
        const Who one = Who::one_of(Pick::all);
        const Io action = draws["when"].any_of({Io::write, Io::sync, Io::send});
        steps.begin_repeat(static_cast<std::uint64_t>(lasting.us / every.us));
        steps
            .crash(draws["who"].any_of<Who>({one, one, Pick::majority}),
                   {.at = after_io(action, draws.between(1, 3))})
            .just_in_case();
        steps.add(wait);
        steps.restart(Pick::all).just_in_case();
        steps.add(wait);
        steps.end_repeat();
        steps.add(wait);
    }

    Draws draws_;
    const Setup& setup_;
    Duration timeout_;
    std::set<Feature> lacking_;
    bool has_kinds_ = true;  // of messages between servers
    std::vector<ChaosClause> clauses_;
};

// Returns a load of c1 on one key.
Load light_load(std::vector<Load::Share> mix, Range<Duration> every, Duration lasting) {
    Load load;
    load.clients = {client(1)};
    load.mix = std::move(mix);
    load.every = every;
    load.lasting = lasting;
    load.is_precaution = true;
    return load;
}

// From many clients on one key to a request every few election timeouts. Few loads are large,
// because many short runs find more than a few long ones.
void add_random_load(const Draws& draws, const Setup& setup, Duration lasting, StepWriter& steps) {
    using enum OperationKind;
    if (setup.clients == 0 || draws.one_in(12)) return;
    const auto mix = draws["mix"].any_of<std::vector<Load::Share>>(
        {{share_of(put, 100)},
         {share_of(put, 50), share_of(get, 50)},
         {share_of(put, 20), share_of(get, 80)},
         {share_of(append, 60), share_of(get, 40)},
         {share_of(put, 30), share_of(get, 40), share_of(append, 10), share_of(cas, 10),
          share_of(remove, 10)}});
    const bool is_large = draws["large"].one_in(40) && !has_many_snapshots(setup);
    // A session can expire during a retry only if other clients are busy.
    const int usual = setup.raft.session_expiry > 0 ? 400 : draws.any_of({3, 50, 150, 400});
    const int operations = is_large ? 4'000 : usual;
    const Duration pause = std::min(lasting * setup.clients / operations, lasting / 3);
    Load load = light_load(mix, draws.around(pause), lasting);
    load.clients.front().max = client(setup.clients);
    load.keys = draws["keys"].any_of({1U, 1U, 3U, 20U});
    steps.add(load);
}

// Fills several pages or segments of a log around a compaction. Restarts read them back.
void add_long_log(const Setup& setup, const Swarm& swarm, StepWriter& steps) {
    if (swarm.fixed.contains(Setting::raft_snapshot_every)) return;
    if (setup.raft.snapshot_every != rare_snapshots || setup.clients < 2) return;
    const Duration lasting = two_digits(round_trip(setup) * 330);
    Load load = burst_of_writes(setup.clients);
    load.lasting = lasting;
    steps.add(load);
    steps.chaos(lasting, {optional_clause(ChaosOnMachines{Who(Pick::follower), Crash{}},
                                          two_digits(round_trip(setup) * 15), microseconds(100))});
    steps.add(Wait{lasting});
}

// Clients soon find the leader, and only without faults must a follower serve.
void add_reads_at_followers(const Setup& setup, StepWriter& steps) {
    if (!setup.raft.follower_reads || setup.nodes < 2 || setup.clients == 0) return;
    const Duration lasting = setup.raft.election.max * 3;
    Load load = light_load({share_of(OperationKind::get, 100)}, setup.raft.election.min, lasting);
    load.via = Who(node(2));
    steps.add(load);
    steps.add(Wait{lasting});
}

}  // namespace

std::vector<Step> random_steps(const Draws& draws, const Setup& setup, const Swarm& swarm) {
    StepWriter steps;
    // Two idle minutes are all heartbeats, so they are only for small clusters that send few.
    if (draws["idle"].one_in(25) && setup.clients > 0 && setup.machines() <= 3 &&
        setup.raft.heartbeat >= milliseconds(50)) {
        steps.add(light_load({share_of(OperationKind::put, 50), share_of(OperationKind::get, 50)},
                             seconds(60), seconds(130)));
        steps.add(Wait{seconds(130)});
        return steps.take_paragraph();
    }
    std::vector<std::string_view> phases;
    if (draws["quiet start"].one_in(4)) phases.emplace_back("quiet start");
    phases.emplace_back("first");
    if (draws["quiet"].one_in(4)) phases.emplace_back("quiet");
    if (draws["second"].one_in(3)) phases.emplace_back("second");
    const auto length_of = [&](std::string_view phase) {
        return two_digits(setup.raft.election.min * draws[phase].between(8, 30));
    };
    Duration total;
    for (const std::string_view phase : phases) total = total + length_of(phase);

    if (swarm.base.steps.empty()) {
        add_reads_at_followers(setup, steps);
        add_long_log(setup, swarm, steps);
    }
    add_random_load(draws["load"], setup, two_digits(total), steps);
    for (const std::string_view phase : phases) {
        if (phase.starts_with("quiet"))
            steps.add(Wait{length_of(phase)});
        else
            FaultDraw(draws[phase], setup).write(draws, swarm, length_of(phase), steps);
    }
    return steps.take_paragraph();
}

}  // namespace whitewater::scenarios
