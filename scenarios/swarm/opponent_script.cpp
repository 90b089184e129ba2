// Writes the basic steps of an opponent.
#include "scenarios/swarm/opponent.hpp"

#include <algorithm>

#include "scenarios/language/applicability.hpp"
#include "scenarios/swarm/random_scenario.hpp"
#include "sim/base/check.hpp"

namespace whitewater::scenarios {

ExpectedCluster::ExpectedCluster(const Setup& setup) {
    for (ExpectedServer& server : servers) server.voters = NodeSet::first(setup.nodes);
}

NodeSet ExpectedCluster::supporters_of(NodeId candidate) const {
    NodeSet supporters;
    for (const NodeId id : (*this)[candidate].voters)
        if ((*this)[id].log <= (*this)[candidate].log) supporters.insert(id);
    return supporters;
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
    if (some.is_empty()) some = servers();
    for (std::size_t skipped = draw().index_below(some.size()); skipped > 0; --skipped)
        some.erase(some.lowest());
    return some.lowest();
}

NodeSet Script::random_superset(NodeSet group, NodeSet from, std::uint32_t size) {
    while ((group & from).size() < std::min(size, from.size())) group.insert(one_of(from - group));
    return group;
}

void Script::wait(Duration time) {
    add("wait {}", to_text(two_digits(time)));
}

void Script::wait_up_to(Duration time) {
    wait(time * draw().between(1, 100) / 100);
}

void Script::await_message(std::string_view kind, std::uint32_t count) {
    add("let moment{0} = now\nawait messages {1} >= {2} since moment{0} within {3}", ++choices_,
        kind, count, to_text(timeout()));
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
            add("{} {} just in case", crashes ? "crash" : "pause", names_of(before - group));
        if (!(group - before).is_empty())
            add("{} {} just in case", crashes ? "restart" : "resume", names_of(group - before));
    } else if (others.is_empty()) {
        // A new partition replaces the old one, and ends at once. `heal` would free held messages.
        add("partition {} | rest for 1us", names_of(before));
    } else {
        // A server that no group names is alone, so naming only one of the others isolates them
        // all.
        add("partition {} | {}", names_of(group),
            exclusion_ == Exclusion::partition ? names_of(others) : name_of(others.lowest()));
    }
}

void Script::repair() {
    reached_ = servers();
    add("heal\ndisk {0} mends\nresume {0} just in case\nrestart {0} just in case",
        names_of(servers()));
}

void Script::reboot(NodeSet who) {
    if (!who.is_empty())
        add("crash {0} {1} just in case\nrestart {0} just in case", names_of(who),
            draw().one_in(4) ? "" : "losing");
}

// One message brings all that the server has missed, so it may save a term, a snapshot, entries,
// and a commit index for one event. `keeping` spares the first of them, even if they don't block.
void Script::restart_halfway(NodeId id) {
    const std::uint32_t write = draw().any_of({2U, 2U, 2U, 3U, 4U});
    add("restart {0} just in case\ncrash {0} keeping before write #{1} just in case\n"
        "await {0} is down within {2}",
        name_of(id), write, to_text(two_digits(round() * 4)));
}

bool Script::may_fail_state_machine() const {
    return may_use(Feature::snapshots) && can_meet(step_row("failing state machine"), missing_);
}

void Script::fail_state_machine(const std::string& who) {
    if (may_fail_state_machine())
        add("apply {} fails {} once just in case", who, draw().any_of({"snapshot", "restore"}));
}

void Script::delay_syncs(NodeId id, Duration by) {
    add("disk {} slow by {} for {}", name_of(id), to_text(by), to_text(trip()));
}

void Script::elect(NodeId candidate) {
    add("elect {} within {}", name_of(candidate), to_text(two_digits(timeout() * 4)));
    if (candidate != position.leader) position.previous = std::exchange(position.leader, candidate);
    position.replicate({});
}

// A frozen clock would break even a correct lease.
bool Script::may_freeze_clocks() const {
    return !has_leases() && can_meet(step_row("clock_freezes"), missing_);
}

void Script::freeze_clock(NodeId leader) {
    if (may_freeze_clocks()) add("clock {} freezes", name_of(leader));
}

void Script::hasten_election(NodeId id) {
    if (!has_leases()) add("clock {} +{}", name_of(id), to_text(timeout() * 2));
}

void Script::write(NodeId via, Answer answer, std::uint32_t size) {
    operate(fmt::format("put x {:x>{}}", first_client_ * 100 + operations_, size), via, answer);
}

void Script::read(NodeId via, Answer answer) {
    operate("get x", via, answer);
}

// Adds a client operation. The clients take turns, because each may still wait for an isolated
// leader.
void Script::operate(const std::string& operation, NodeId via, Answer answer) {
    if (setup_.clients < first_client_) return;
    const std::uint32_t who = first_client_ + operations_++ % (setup_.clients - first_client_ + 1);
    add("c{} {} via {}", who, operation, via == nobody ? "leader" : name_of(via));
    if (answer == Answer::awaited)
        add("await c{} idle within {}", who, to_text(two_digits(trip() * 4)));
}

Scenario game_of(const Script& script) {
    Scenario head;
    head.setup = script.setup();
    head.setup.is_lenient = true;
    Result<Scenario> game =
        parse(print(head) + "\n" + script.text(), fmt::format("swarm {}", head.setup.seed));
    CHECK(bool(game), "the opponent wrote a wrong step: {}", to_text(game.errors().front()));
    return std::move(game.value());
}

}  // namespace whitewater::scenarios
