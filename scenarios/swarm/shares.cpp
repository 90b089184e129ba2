// Estimates the events of a scenario, and compares them with its allowance.
#include "scenarios/swarm/shares.hpp"

#include <algorithm>

namespace whitewater::scenarios {

namespace {

// The number of events up to which a scenario is always kept. Games get more than chaos, because
// they find more bugs per second, and long ones reach states that nothing else does.
constexpr std::int64_t event_budget_of_games = 5'000;
constexpr std::int64_t event_budget_of_chaos = 2'000;
// Chaos gets more for our own Raft, because some planted bugs, such as those of expiring sessions,
// need a busy cluster.
constexpr std::int64_t event_budget_of_our_chaos = 3'500;
// Even the longest scenario is kept for one in this many seeds, because some bugs need a long log
// or an idle minute.
constexpr std::int64_t max_budget_multiple = 10;

// The estimated events per server for each part of a run. They were fitted to our own Raft, etcd's,
// hashicorp's, and raft-rs, and the estimate is within a factor of two for most runs.
constexpr std::int64_t events_of_start_and_recovery = 250;
constexpr std::int64_t events_per_heartbeat = 4;
constexpr std::int64_t events_per_operation = 4;
constexpr std::int64_t events_per_step = 6;

std::int64_t operations_of(const Load& load, const Setup& setup) {
    if (load.operations) return static_cast<std::int64_t>(*load.operations);
    std::int64_t clients = 0;
    for (const Range<NodeId>& client_range : load.clients)
        clients += client_range.max.value - client_range.min.value + 1;
    const Duration cycle = (load.every.min + load.every.max + round_trip(setup)) / 2;
    return clients * load.lasting.value_or(Duration{}).us / cycle.us;
}

// Returns how long the checks after the recovery usually take. Many libraries never give up on a
// leader whose disk has stalled, or never let some voter lead, and then the check lasts to its
// limit.
Duration time_of_service_check(const Setup& setup, const Swarm& swarm) {
    using enum LivenessScope;
    if (setup.liveness <= off) return {};
    const bool is_long = setup.liveness == stalled_disk || setup.liveness == each_voter;
    return setup.raft.election.max * (is_long && is_for_guest(swarm) ? 40 : 4);
}

// Estimates from the text how many events one server has in a run of the scenario. It adds fixed
// costs for the steps and the operations, and the heartbeats during all waits.
std::int64_t events_of_one_server(const Scenario& scenario, const Swarm& swarm) {
    const Setup& setup = scenario.setup;
    std::int64_t events = events_of_start_and_recovery;
    Duration time = setup.raft.election.max * 4 + time_of_service_check(setup, swarm);
    std::int64_t rounds = 1;  // of the latest `repeat`
    for (const Step& step : scenario.steps) {
        // A step at depth 0 is outside every `repeat` block.
        if (step.depth == 0) rounds = 1;
        events += events_per_step * rounds;
        if (const auto* repeat = std::get_if<Repeat>(&step.action))
            rounds = static_cast<std::int64_t>(repeat->times);
        if (const auto* wait = std::get_if<Wait>(&step.action))
            time = time + wait->lasting * rounds;
        if (const auto* load = std::get_if<Load>(&step.action))
            events += events_per_operation * operations_of(*load, setup);
    }
    // Libraries also have timers that no setting changes, such as hashicorp/raft's CommitTimeout.
    const Duration beat = is_for_guest(swarm) ? std::min(setup.raft.heartbeat, milliseconds(100))
                                              : setup.raft.heartbeat;
    return events + events_per_heartbeat * time.us / beat.us;
}

}  // namespace

bool is_kept(const Scenario& scenario, const Draws& draws, const Swarm& swarm) {
    const Setup& setup = scenario.setup;
    // If the user has fixed the cluster's size, count three voters, because no smaller scenario
    // could take this one's place.
    const std::int64_t servers = (swarm.fixed.contains(Setting::nodes) ? 3 : setup.nodes) +
                                 setup.learners + setup.spares / 2;
    const std::int64_t for_chaos =
        is_for_guest(swarm) ? event_budget_of_chaos : event_budget_of_our_chaos;
    const std::int64_t allowance = setup.is_lenient ? event_budget_of_games : for_chaos;
    const std::int64_t events =
        std::min(servers * events_of_one_server(scenario, swarm), allowance * max_budget_multiple);
    return draws["kept"].between(1, static_cast<std::uint32_t>(events)) <= allowance;
}

}  // namespace whitewater::scenarios
