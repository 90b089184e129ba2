// Writes the basic steps of an opponent.
#include "scenarios/swarm/opponent.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "scenarios/language/applicability.hpp"
#include "scenarios/swarm/random_scenario.hpp"

namespace whitewater::scenarios {

ExpectedCluster::ExpectedCluster(const Setup& setup) {
    for (ExpectedServer& server : servers) server.voters = NodeSet::first(setup.nodes);
}

NodeSet ExpectedCluster::supporters_of(NodeId candidate) const {
    const ExpectedServer& own = (*this)[candidate];
    return own.voters.where([&](NodeId id) { return (*this)[id].log <= own.log; });
}

void ExpectedCluster::replicate(NodeSet to) {
    ExpectedServer model = (*this)[leader];
    for (const ExpectedServer& server : servers) model.log = std::max(model.log, server.log + 1);
    for (const NodeId id : to | NodeSet::of(leader)) (*this)[id] = model;
}

Script::Script(const Draws& draws, const Setup& setup, std::set<Feature> missing,
               std::uint32_t first_client)
    : position(setup),
      draws_(draws),
      setup_(setup),
      missing_(std::move(missing)),
      first_client_(first_client),
      exclusion_(draws["exclusion"].any_of({Exclusion::partition, Exclusion::partition,
                                            Exclusion::isolation, Exclusion::isolation,
                                            Exclusion::crash, Exclusion::pause})),
      reached_(servers()) {}

Duration Script::trip() const {
    return round_trip(setup_);
}

Draws Script::draw() {
    return draws_[std::to_string(++choices_)];
}

bool Script::uses_tactic(std::string_view tactic, std::uint64_t rarity) {
    return draws_[tactic].one_in(rarity) && draw().one_in(2);
}

NodeId Script::one_of(NodeSet some) {
    return draw().one_of(some.is_empty() ? servers() : some);
}

NodeSet Script::random_superset(NodeSet group, NodeSet from, std::uint32_t size) {
    while ((group & from).size() < std::min(size, from.size())) group.insert(one_of(from - group));
    return group;
}

void Script::wait(Duration time) {
    add(Wait{two_digits(time)});
}

void Script::wait_up_to(Duration time) {
    wait(time * draw().between(1, 100) / 100);
}

void Script::await_message(MessageKind kind, std::uint32_t count) {
    const std::string moment = "moment" + std::to_string(++choices_);
    let_now(moment);
    await_messages({kind, {}, count, moment}, timeout());
}

// Adds steps that let only the servers in `group` communicate. Each script keeps the others out in
// one way. Crashed or paused servers keep their terms, while those behind a partition raise them,
// so the ways lead to different states.
void Script::connect_only(NodeSet group) {
    if (group.is_empty()) return;  // a cluster of one has no others
    const NodeSet before = std::exchange(reached_, group);
    const NodeSet others = servers() - group;
    if (group == before) return;
    if (exclusion_ == Exclusion::crash || exclusion_ == Exclusion::pause) {
        const bool crashes = exclusion_ == Exclusion::crash;
        if (!(before - group).is_empty())
            inject(before - group, crashes ? MachineFault(Crash{}) : Pause{}).just_in_case();
        if (!(group - before).is_empty())
            inject(group - before, crashes ? MachineFault(Restart{}) : Resume{}).just_in_case();
    } else if (others.is_empty()) {
        // A new partition replaces the old one, and ends at once. `heal` would free held messages.
        partition(before, Pick::rest).lasting(microseconds(1));
    } else {
        // A server that no group names is alone, so naming only one of the others isolates them
        // all.
        partition(group,
                  exclusion_ == Exclusion::partition ? others : NodeSet::of(others.lowest()));
    }
}

void Script::repair() {
    reached_ = servers();
    heal();
    inject(servers(), DiskMends{});
    inject(servers(), Resume{}).just_in_case();
    restart(servers()).just_in_case();
}

void Script::reboot(NodeSet who) {
    if (who.is_empty()) return;
    crash(who, draw().one_in(4) ? Crash{} : Crash{CrashStyle::losing}).just_in_case();
    restart(who).just_in_case();
}

// One message brings all that the server has missed, so it may save a term, a snapshot, entries,
// and a commit index for one event. `keeping` spares the first of them, even if they don't block.
void Script::restart_halfway(NodeId id) {
    const std::uint32_t write = draw().any_of({2U, 2U, 2U, 3U, 4U});
    restart(id).just_in_case();
    crash(id, {CrashStyle::keeping, before_io(CrashAt::IoAction::write, write)}).just_in_case();
    await_role(id, Role::down, two_digits(round() * 4));
}

bool Script::may_fail_state_machine() const {
    return may_use(Feature::snapshots) && can_meet(step_row("failing state machine"), missing_);
}

void Script::fail_state_machine(Who who) {
    if (!may_fail_state_machine()) return;
    const auto call = draw().any_of({StateMachineCall::snapshot, StateMachineCall::restore});
    inject(std::move(who), ApplyFails{call}).just_in_case();
}

void Script::delay_syncs(NodeId id, Duration by) {
    inject(id, DiskSlow{by}).lasting(trip());
}

void Script::elect(NodeId candidate) {
    add(Elect{Who(candidate), two_digits(timeout() * 4)});
    if (candidate != position.leader) position.previous = std::exchange(position.leader, candidate);
    position.replicate({});
}

// A frozen clock would break even a correct lease.
bool Script::may_freeze_clocks() const {
    return !has_leases() && can_meet(step_row("clock_freezes"), missing_);
}

void Script::freeze_clock(NodeId leader) {
    if (may_freeze_clocks()) inject(leader, ClockFreeze{});
}

void Script::hasten_election(NodeId id) {
    if (!has_leases()) inject(id, ClockStep{timeout() * 2});
}

void Script::write(NodeId via, Answer answer, std::uint32_t size) {
    if (setup_.clients < first_client_) return;
    std::string value = fmt::format("{:x>{}}", first_client_ * 100 + operations_, size);
    const NodeId sender = next_client();
    put(sender, std::move(value), via == nobody ? Who(Pick::leader) : via);
    if (answer == Answer::awaited) await_answer(sender);
}

void Script::read(NodeId via, Answer answer) {
    if (setup_.clients < first_client_) return;
    const NodeId sender = next_client();
    get(sender, via == nobody ? Who(Pick::leader) : via);
    if (answer == Answer::awaited) await_answer(sender);
}

// The clients take turns, because each may still wait for an isolated leader.
NodeId Script::next_client() {
    return client(first_client_ + operations_++ % (setup_.clients - first_client_ + 1));
}

void Script::await_answer(NodeId sender) {
    await(ClientIdle{sender}, two_digits(trip() * 4));
}

Scenario game_of(Script script) {
    Scenario game;
    game.setup = script.setup();
    game.setup.is_lenient = true;
    game.steps = script.take_paragraph();
    return game;
}

}  // namespace whitewater::scenarios
