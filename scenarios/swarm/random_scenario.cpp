// Puts a random setup, random steps, and the steps of the base together.
#include "scenarios/swarm/random_scenario.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "scenarios/language/applicability.hpp"
#include "scenarios/language/print/lines.hpp"
#include "scenarios/language/step_queries.hpp"
#include "scenarios/run/setup/guest_raft.hpp"
#include "scenarios/run/setup/options.hpp"
#include "scenarios/swarm/chain.hpp"
#include "scenarios/swarm/openings.hpp"
#include "scenarios/swarm/opponent.hpp"
#include "scenarios/swarm/rot.hpp"
#include "scenarios/swarm/shares.hpp"
#include "sim/base/check.hpp"

namespace whitewater::scenarios {

namespace {

// Mixes a rolling upgrade into a random scenario.
//
// Two versions can disagree in two places. The new one may misread the old one's disk, so servers
// are upgraded late, with snapshots, changes of members, and torn writes behind them. Or they may
// misread each other's messages, so the cluster also stays mixed for long, often to the end.
//
// No server is downgraded, because many Rafts don't promise that an old version can read a new
// disk.

std::vector<NodeId> order_of_upgrades(const Draws& draws, const Setup& setup, const Swarm& swarm) {
    std::vector<NodeId> order;
    for (const NodeId id : NodeSet::first(setup.machines())) {
        const std::size_t place = draws[name_of(id)].index_below(order.size() + 1);
        order.insert(order.begin() + static_cast<std::ptrdiff_t>(place), id);
    }
    // Once all members of etcd run 3.7, the cluster moves to that version, and rightly refuses a
    // newcomer that runs 3.6. So a whole server's newcomers go first.
    if (swarm.missing.contains(Feature::visible_log))
        std::ranges::stable_partition(order,
                                      [&setup](NodeId id) { return id.value > setup.nodes; });
    const bool stays_mixed = setup.nodes > 1 && draws["stays mixed"].one_in(2);
    if (stays_mixed) order.resize(order.size() - draws["old servers"].between(1, setup.nodes - 1));
    return order;
}

// Returns `count` sorted positions among the steps, outside of `repeat` blocks.
std::vector<std::size_t> positions_of_upgrades(const Draws& draws, const std::vector<Step>& steps,
                                               std::size_t count) {
    enum class Pace : std::uint8_t { rolling, early, all_at_once };
    using enum Pace;
    const Pace pace = draws["pace"].any_of({rolling, rolling, rolling, early, early, all_at_once});
    std::vector<std::size_t> positions;
    for (std::size_t i = 0; i < count; ++i) {
        const Draws draw = draws[pace == all_at_once ? "all" : std::to_string(i)];
        std::size_t position = draw.index_below(steps.size() + 1);
        if (pace == early && 2 * i < count) position /= 8;
        while (position < steps.size() && steps[position].depth > 0) ++position;
        positions.push_back(position);
    }
    std::ranges::sort(positions);
    return positions;
}

// Returns the steps for one server. If it crashes first, the new version has to recover what the
// old one has left half written.
std::vector<Step> upgrade_of(NodeId server, const Draws& draws) {
    StepWriter steps;
    if (draws["crash"][name_of(server)].one_in(4)) steps.crash(server).just_in_case();
    steps.request(Administration::Kind::upgrade, server);
    return steps.take_steps();
}

// Puts `upgrade` steps between the scenario's own, unless it has some already.
void add_upgrades(Scenario& scenario, const Swarm& swarm, std::uint64_t seed) {
    if (mixes_versions(scenario)) return;
    const Draws draws(Key(seed).with("swarm").with("upgrades"));
    std::vector<Step>& steps = scenario.steps;
    const std::vector<NodeId> order = order_of_upgrades(draws["order"], scenario.setup, swarm);
    const std::vector<std::size_t> positions = positions_of_upgrades(draws, steps, order.size());
    // The last one goes in first, so that the other positions stay valid.
    for (std::size_t i = order.size(); i-- > 0;) {
        const auto place = steps.begin() + static_cast<std::ptrdiff_t>(positions[i]);
        steps.insert_range(place, upgrade_of(order[i], draws));
    }
}

// The random steps either follow those of the base, or begin between two of them.
std::vector<Step> interleaved(std::vector<Step> base, std::vector<Step> random,
                              const Draws& draws) {
    const auto size = static_cast<std::uint32_t>(base.size());
    std::uint32_t at = draws.one_in(2) ? size : draws.between(0, size);
    while (at < size && base[at].depth > 0) ++at;
    if (at < size) random.pop_back();  // so the base goes on during the last faults
    base.insert_range(base.begin() + at, random);
    return base;
}

bool supports(const Swarm& swarm, Feature feature) {
    return !swarm.missing.contains(feature);
}

// Marks the setting as fixed, so that random_setup() leaves it alone. Returns true if it wasn't
// fixed before, in which case the caller may choose its value.
bool claim(Swarm& swarm, Setting setting) {
    return swarm.fixed.insert(setting).second;
}

// An opponent needs a few servers to choose from, and clients that soon give up on a lost leader.
Setup setup_for_opponent(const Draws& draws, Swarm swarm, std::uint64_t seed) {
    if (claim(swarm, Setting::nodes))
        swarm.base.setup.nodes = draws["voters"].any_of({3U, 3U, 3U, 4U, 5U, 5U});
    if (claim(swarm, Setting::clients)) swarm.base.setup.clients = clients_of_opponent;
    // A learner matters most if a voter never returns.
    if (uses(Feature::learners, draws, swarm) && draws["needs learner"].one_in(3) &&
        swarm.base.setup.machines() < max_nodes) {
        if (claim(swarm, Setting::learners)) swarm.base.setup.learners = 1;
        if (claim(swarm, Setting::liveness)) swarm.base.setup.liveness = LivenessScope::core;
    }
    Setup setup = random_setup(draws, swarm);
    setup.seed = seed;
    if (!swarm.fixed.contains(Setting::client_timeout)) setup.timeout = setup.attempt * 3;
    return setup;
}

// Returns the start of a game that may use all features, because it has too few steps for one to
// hide another.
Script script_with_all_features(const Draws& draws, Swarm swarm, std::uint64_t seed) {
    Setup& base = swarm.base.setup;
    if (base.machines() + 7 <= max_nodes) {
        if (supports(swarm, Feature::learners) && claim(swarm, Setting::learners))
            base.learners = draws["learners"].between(0, 1);
        if (supports(swarm, Feature::membership) && claim(swarm, Setting::spares))
            base.spares = draws["spares"].between(0, 1);
    }
    if (supports(swarm, Feature::snapshots) && claim(swarm, Setting::raft_keep))
        base.raft.keep = draws["keep"].any_of({0U, 0U, 1U, 3U});
    const Setup setup = setup_for_opponent(draws, swarm, seed);
    if (swarm.fixed.contains(Setting::raft_snapshot_every))
        swarm.missing.insert(Feature::snapshots);
    return {draws["game"], setup, swarm.missing};
}

// Libraries have shortcuts for one voter, and two voters need each other for everything.
Script short_game(const Draws& draws, Swarm swarm, std::uint64_t seed) {
    if (draws["few voters"].one_in(4) && supports(swarm, Feature::two_voters) &&
        claim(swarm, Setting::nodes))
        swarm.base.setup.nodes = draws["few voters"].between(fewest_voters(swarm.missing), 2);
    Script script = script_with_all_features(draws, swarm, seed);
    play_short_game(script);
    return script;
}

// A check of a lasting fault would take longer than the game.
Script game_with_single_fault(const Draws& draws, Swarm swarm, std::uint64_t seed) {
    Setup& base = swarm.base.setup;
    if (claim(swarm, Setting::nodes)) base.nodes = draws.any_of({3U, 3U, 3U, 3U, 5U});
    // A leader with two learners has three of five members, which a Raft may take for a quorum.
    if (draws["two learners"].one_in(6) && supports(swarm, Feature::learners) && base.nodes == 3 &&
        claim(swarm, Setting::learners))
        base.learners = 2;
    if (supports(swarm, Feature::follower_reads) && claim(swarm, Setting::raft_follower_reads))
        base.raft.follower_reads = draws["follower reads"].one_in(2);
    swarm.fixed.insert(Setting::liveness);
    Script script = script_with_all_features(draws, swarm, seed);
    play_single_fault(script);
    return script;
}

bool can_purge_for_newcomer(const Swarm& swarm) {
    const Setup& base = swarm.base.setup;
    const bool has_spare =
        swarm.fixed.contains(Setting::spares) ? base.spares > 0 : base.machines() + 7 <= max_nodes;
    return has_spare && supports(swarm, Feature::membership) &&
           supports(swarm, Feature::snapshots) && supports(swarm, Feature::visible_log) &&
           !swarm.fixed.contains(Setting::raft_snapshot_every);
}

// The next write would refill the log, so the cluster must recover without one.
Script game_with_purged_log(const Draws& draws, Swarm swarm, std::uint64_t seed) {
    Setup& base = swarm.base.setup;
    if (claim(swarm, Setting::spares)) base.spares = 1;
    if (claim(swarm, Setting::raft_keep)) base.raft.keep = 0;
    if (claim(swarm, Setting::liveness)) base.liveness = LivenessScope::idle;
    Script script = script_with_all_features(draws, swarm, seed);
    purge_log_for_newcomer(script);
    return script;
}

// The game needs two servers to add, and none of its steps may hide what it is after.
Script game_with_old_members(const Draws& draws, Swarm swarm, std::uint64_t seed) {
    Setup& base = swarm.base.setup;
    if (claim(swarm, Setting::nodes)) base.nodes = draws.any_of({3U, 3U, 3U, 4U, 5U});
    if (base.machines() + 7 <= max_nodes && claim(swarm, Setting::spares))
        base.spares = draws["spares"].any_of({0U, 1U, 2U, 2U, 2U});
    swarm.fixed.insert(Setting::liveness);
    Script script = script_with_all_features(draws, swarm, seed);
    campaign_with_old_members(script, swarm);
    return script;
}

// More servers would only cost time. Large values in tiny chunks would, too.
Script game_against_stores(const Draws& draws, Swarm swarm, std::uint64_t seed) {
    Setup& base = swarm.base.setup;
    if (claim(swarm, Setting::nodes)) base.nodes = 3;
    swarm.fixed.insert(
        {Setting::learners, Setting::spares, Setting::raft_chunk, Setting::liveness});
    if (swarm.fixed.contains(Setting::raft_snapshot_every) || draws["whole log"].one_in(3))
        swarm.missing.insert(Feature::snapshots);
    if (supports(swarm, Feature::snapshots) && claim(swarm, Setting::raft_keep))
        base.raft.keep = draws["keep"].any_of({0U, 0U, 1U, 3U});
    Script script(draws["game"], setup_for_opponent(draws, swarm, seed), swarm.missing);
    play_against_stores(script);
    return script;
}

// A single server has shortcuts of its own, and nobody repairs what it loses.
Script game_against_application(const Draws& draws, Swarm swarm, std::uint64_t seed) {
    Setup& base = swarm.base.setup;
    if (claim(swarm, Setting::nodes))
        base.nodes = supports(swarm, Feature::single_voter) && draws["alone"].one_in(3) ? 1 : 3;
    if (claim(swarm, Setting::clients)) base.clients = 3;
    if (claim(swarm, Setting::spares) && supports(swarm, Feature::membership) &&
        draws["spare"].one_in(5) && base.machines() < max_nodes)
        base.spares = 1;
    swarm.fixed.insert({Setting::learners, Setting::raft_chunk, Setting::liveness});
    if (!claim(swarm, Setting::raft_snapshot_every) || draws["whole log"].one_in(3))
        swarm.missing.insert(Feature::snapshots);
    if (supports(swarm, Feature::snapshots)) {
        base.raft.snapshot_every = draws["every"].any_of({3U, 10U, 30U});
        if (claim(swarm, Setting::raft_keep)) base.raft.keep = draws["keep"].any_of({1U, 3U});
    }
    Script script(draws["game"], setup_for_opponent(draws, swarm, seed), swarm.missing);
    play_against_application(script, swarm.operations);
    return script;
}

// The checks of lasting faults need more voters than such a game leaves.
Script game_with_forced_cluster(const Draws& draws, Swarm swarm, std::uint64_t seed) {
    if (claim(swarm, Setting::nodes)) swarm.base.setup.nodes = draws.any_of({3U, 3U, 3U, 5U});
    swarm.fixed.insert(Setting::liveness);
    Script script = script_with_all_features(draws, swarm, seed);
    play_forced_cluster(script);
    return script;
}

// Our own Raft is checked for an uncommitted write only with `each-voter`.
Scenario with_ending(Script script, const Draws& draws, const Swarm& swarm) {
    const bool is_checked =
        is_for_guest(swarm) || script.setup().liveness == LivenessScope::each_voter;
    if (is_checked && draws["last write"].one_in(5)) lose_last_write(script);
    return game_of(std::move(script));
}

// Games would change what the steps of a base mean, so a swarm with such steps draws only chaos.
bool allows_games(const Swarm& swarm) {
    return swarm.base.steps.empty() &&
           (!swarm.fixed.contains(Setting::lenient) || swarm.base.setup.is_lenient);
}

bool has_own_state(const Swarm& swarm) {
    return swarm.missing.contains(Feature::sessions);
}

// Returns a game against the storage or the state machine of a guest, or nullopt for another kind.
std::optional<Scenario> game_against_own_code(const Draws& draws, const Swarm& swarm,
                                              std::uint64_t seed) {
    const bool hides_log = swarm.missing.contains(Feature::visible_log);
    if (has_own_state(swarm) && !draws["not the application"].one_in(hides_log ? 5 : 2))
        return game_of(game_against_application(draws, swarm, seed));
    if (!hides_log && swarm.has_files && draws["against stores"].one_in(2))
        return game_of(game_against_stores(draws, swarm, seed));
    return std::nullopt;
}

// Returns nullopt for chaos. Libraries have more of the bugs for which the short games were made.
std::optional<Scenario> game_against_raft(const Draws& draws, const Swarm& swarm,
                                          std::uint64_t seed) {
    const bool is_chaos = draws["only chaos"].one_in(2);
    if (is_for_guest(swarm) && draws["short game"].one_in(is_chaos ? 2 : 8))
        return with_ending(short_game(draws, swarm, seed), draws, swarm);
    if (is_chaos) return std::nullopt;
    if (!has_own_state(swarm) && draws["has opening"].one_in(4))
        if (std::optional<Scenario> varied = varied_opening(draws, swarm, seed)) return varied;
    Script script(draws["game"], setup_for_opponent(draws, swarm, seed),
                  unused_features(draws, swarm));
    play_game(script);
    return with_ending(std::move(script), draws, swarm);
}

Result<Scenario> chaos(const Draws& draws, const Swarm& swarm, std::uint64_t seed) {
    Scenario scenario;
    scenario.setup = random_setup(draws, swarm);
    scenario.setup.seed = seed;
    scenario.steps = random_steps(draws, scenario.setup, swarm);
    if (swarm.base.steps.empty()) return scenario;
    scenario.steps = interleaved(swarm.base.steps, std::move(scenario.steps), draws["position"]);
    // Only the parser can tell whether the user's steps suit the random cluster.
    return parse(print(scenario), fmt::format("swarm {}", seed));
}

// A server's own timeout was chosen for this cluster and its other timeouts. It breaks every lease.
Swarm around_own_election(Swarm swarm) {
    using enum Setting;
    if (!swarm.base.setup.raft.has_own_election()) return swarm;
    swarm.fixed.insert({nodes, learners, spares, raft_election, raft_own_election});
    swarm.missing.insert(Feature::leases);
    return swarm;
}

// In a third of the scenarios, the cluster must recover without a write, unless a later draw
// chooses another kind of recovery. In the others, the last writes race with the repair of the
// logs.
Swarm with_idle_recovery(Swarm swarm, std::uint64_t seed) {
    LivenessScope& liveness = swarm.base.setup.liveness;
    const bool is_free = liveness == LivenessScope::all && !swarm.fixed.contains(Setting::liveness);
    if (is_free && supports(swarm, Feature::visible_log) &&
        Draws(Key(seed).with("swarm"))["idle"].one_in(3))
        liveness = LivenessScope::idle;
    return swarm;
}

Result<Scenario> draw(std::uint64_t seed, const Swarm& swarm) {
    const Draws draws(Key(seed).with("swarm"));
    if (!allows_games(swarm)) return chaos(draws, swarm, seed);
    if (swarm.can_force_cluster && draws["forces cluster"].one_in(32))
        return game_of(game_with_forced_cluster(draws["forced cluster"], swarm, seed));
    // Chains take about half of a guest's time. More would halve what the others find. Our own Raft
    // gets fewer, because only the others find its mistakes with leases, sessions, and disks.
    std::uint64_t percent_chains = is_for_guest(swarm) ? 40 : 25;
    // Two versions may disagree about any kind of message or record, and a chain has most kinds.
    if (swarm.has_upgrades) percent_chains = 70;
    if (draws["is chain"].in_percent(percent_chains))
        return game_of(script_of_chain(draws["chain"], swarm, seed));
    if (std::optional<Scenario> game = game_against_own_code(draws, swarm, seed))
        return std::move(*game);
    // All other games choose their leaders.
    if (!can_meet(step_row("elect"), swarm.missing)) return chaos(draws, swarm, seed);
    if (can_purge_for_newcomer(swarm) && draws["purges for newcomer"].one_in(24))
        return game_of(game_with_purged_log(draws["purged log"], swarm, seed));
    const bool has_rivals = !swarm.fixed.contains(Setting::nodes) || swarm.base.setup.nodes >= 3;
    if ((is_for_guest(swarm) || swarm.applies_late) && supports(swarm, Feature::membership) &&
        has_rivals && draws["old members"].one_in(24))
        return game_of(game_with_old_members(draws["old members"], swarm, seed));
    std::optional<Scenario> game = game_against_raft(draws, swarm, seed);
    Result<Scenario> drawn = game ? std::move(*game) : chaos(draws, swarm, seed);
    const bool is_alone = swarm.fixed.contains(Setting::nodes) && swarm.base.setup.nodes == 1;
    if (!drawn || is_alone || is_kept(*drawn, draws, swarm)) return drawn;
    return game_of(game_with_single_fault(draws["single fault"], swarm, seed));
}

// Ends most scenarios whose files can rot with a flipped bit and a restart.
void add_rot(Scenario& scenario, const Swarm& swarm, std::uint64_t seed) {
    const Draws draws(Key(seed).with("swarm").with("rot"));
    if (!has_rotting_files(swarm, scenario.setup) || draws.one_in(4)) return;
    scenario.steps.append_range(rot_and_restart(draws, swarm, scenario.setup));
}

}  // namespace

// The steps of a base may name voters or change clocks, so they get neither churn nor leases.
bool uses(Feature feature, const Draws& draws, const Swarm& swarm) {
    if (swarm.missing.contains(feature)) return false;
    if (feature == Feature::snapshots) return draws["snapshots"].one_in(3);
    if (feature == Feature::transfers)  // they are the one way around a lease
        return draws["transfers"].one_in(uses(Feature::leases, draws, swarm) ? 2 : 4);
    if (!swarm.base.steps.empty()) return false;
    return feature == Feature::leases ? draws["leases"].one_in(6) : draws["members"].one_in(3);
}

std::set<Feature> unused_features(const Draws& draws, const Swarm& swarm) {
    std::set<Feature> unused = swarm.missing;
    for (const Feature feature : {Feature::snapshots, Feature::transfers, Feature::membership})
        if (!uses(feature, draws, swarm)) unused.insert(feature);
    if (swarm.fixed.contains(Setting::raft_snapshot_every)) unused.insert(Feature::snapshots);
    return unused;
}

Scenario game_of_opponent(const Draws& draws, const Setup& setup,
                          const std::set<Feature>& missing) {
    Script script(draws, setup, missing);
    play_game(script);
    Scenario game = game_of(std::move(script));
    lay_out(game);
    return game;
}

Scenario random_scenario(std::uint64_t seed, const Swarm& swarm) {
    Swarm fitted = with_idle_recovery(around_own_election(swarm), seed);
    Result<Scenario> drawn = draw(seed, fitted);
    if (!drawn) {  // the base names a machine that the random cluster lacks
        fitted.fixed.insert({Setting::nodes, Setting::learners, Setting::spares, Setting::clients});
        drawn = draw(seed, fitted);
    }
    CHECK(bool(drawn), "the swarm wrote a wrong scenario: {}", to_text(drawn.errors().front()));
    Scenario scenario = std::move(*drawn);
    if (swarm.has_upgrades) add_upgrades(scenario, fitted, seed);
    add_rot(scenario, fitted, seed);
    lay_out(scenario);
    scenario.source.file = fmt::format("swarm {}", seed);
    scenario.source.is_random = true;
    return scenario;
}

// Describes a guest to the swarm.

void fit_to_guest(Swarm& swarm, const GuestRaft& guest) {
    if (guest.mixed() != nullptr) return fit_to_guest(swarm, *guest.mixed());
    swarm.has_upgrades = guest.is_mixed();
    swarm.fixed.merge(guest.fixed_settings());
    swarm.missing = guest.unsupported_features(swarm.base.setup);
    swarm.options = option_choices(guest.adapter());
    swarm.operations = guest.adapter().operations();
    swarm.min_election = guest.min_election_timeout();
    swarm.min_heartbeat = guest.min_heartbeat();
    swarm.min_heartbeats_per_election = guest.min_heartbeats_per_election();
    swarm.has_files = guest.has_files(swarm.base.setup);
    if (swarm.has_files) swarm.checked_files = guest.checked_files();
    if (const char* option = guest.adapter().functions().rot_option) swarm.rot_option = option;
    swarm.has_threads = guest.has(Feature::threads);
    swarm.can_force_cluster = guest.has(Feature::forced_cluster);
    swarm.can_shut_down = guest.adapter().supports(WW_SUPPORTS_SHUTDOWN);
    swarm.applies_late = guest.adapter().supports(WW_SUPPORTS_LATE_APPLYING);
    if (!guest.has(Feature::sessions)) swarm.fixed.insert(Setting::raft_session_expiry);
    // No permanent loss for a guest that uses TCP streams. Each lost segment stalls its stream,
    // which adds a latency that our time limits don't allow for. Chaos still drops messages for a
    // while.
    if (guest.adapter().supports(WW_SUPPORTS_STREAMS)) swarm.fixed.insert(Setting::network_loss);
}

}  // namespace whitewater::scenarios
