// Draws the dials of a chain, and strings its freezes, operations, and reads together.
#include "scenarios/swarm/chain.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "scenarios/language/applicability.hpp"
#include "scenarios/language/print/lines.hpp"
#include "scenarios/run/setup/cluster_settings.hpp"
#include "scenarios/swarm/shares.hpp"

namespace whitewater::scenarios {

namespace {

std::vector<std::string> a_few_of(const std::vector<std::string>& names, const Draws& draws) {
    std::vector<std::string> chosen;
    if (names.empty()) return chosen;
    for (std::uint32_t left = draws.between(1, 3); left > 0; --left)
        chosen.push_back(names[draws[std::to_string(left)].index_below(names.size())]);
    return chosen;
}

// Lists the move several times, so that a uniform choice respects its weight.
void add_weighted(const Move& move, const Draws& draws, std::vector<Move>& moves) {
    moves.insert(moves.end(), move.weight * draws[move.name].any_of({1U, 2U, 4U}), move);
}

// Returns about `percent` of the possible moves.
std::vector<Move> weighted_subset(const std::vector<Move>& moves, std::uint32_t percent,
                                  const Draws& draws) {
    std::vector<Move> subset;
    for (const Move& move : moves)
        if (move.is_possible && draws[move.name].between(1, 100) <= percent)
            add_weighted(move, draws, subset);
    return subset;
}

void write_one_of(const std::vector<Move>& moves, Chain& chain) {
    if (!moves.empty()) moves[chain.script.draw().index_below(moves.size())].write(chain);
}

void choose_first_leader(Chain& chain) {
    Script& script = chain.script;
    if (!chain.may_write("elect")) return script.await_leader(chain.timeouts(10));
    const NodeId first = script.one_of(NodeSet::first(script.setup().nodes));
    script.add(Elect{Who(first), chain.timeouts(4)});
}

// Lets a state machine or a disk lag for the whole chain.
void add_lasting_lag(Chain& chain) {
    enum class Lag : std::uint8_t { none, one_applies, all_apply, one_disk };
    using enum Lag;
    const Draws draws = chain.dials["lag"];
    const Lag lag = draws.any_of({none, one_applies, one_applies, all_apply, one_disk});
    if (lag == one_applies && chain.applies_late)
        chain.script.inject(chain.victim, ApplySlow{chain.time_of_freeze()});
    if (lag == all_apply && chain.applies_late)
        chain.script.inject(chain.all_servers(),
                            ApplySlow{chain.trips(draws["by"].any_of({1, 2, 4}))});
    if (lag == one_disk) chain.script.inject(chain.victim, DiskSlow{chain.time_of_freeze()});
}

// Shuts a server down while the latest operation is half done, and starts it again. This makes no
// draw of the script, so the chain's other steps are the same as without it.
void stop_amid_work(const Draws& draws, Chain& chain) {
    Script& script = chain.script;
    const Who name = chain.name_server(draws["leader"].one_in(2) ? Pick::leader : chain.victim);
    script.wait(chain.trip * draws["after"].between(1, 100) / 100);
    script.crash(name, {CrashStyle::stopped}).just_in_case();
    script.restart(name).just_in_case();
}

}  // namespace

Chain::Chain(Script& steps, const Swarm& swarm, Leadership leadership)
    : script(steps),
      dials(steps.draw()),
      is_steady(leadership == Leadership::steady),
      trip(trip_of_chain(steps.setup(), swarm)),
      pace(trip * dials["pace"].any_of({30, 50, 70, 120}) / 100),
      applies_late(swarm.applies_late || !is_for_guest(swarm)),
      own_operations(a_few_of(swarm.operations, dials["own operations"])),
      victim(steps.one_of(steps.servers())),
      lacking_(lacking_features(swarm)) {
    // A user who has fixed when snapshots are taken wants no others.
    if (swarm.fixed.contains(Setting::raft_snapshot_every)) lacking_.insert(Feature::snapshots);
}

bool Chain::may_write(std::string_view row) const {
    return can_meet(step_row(row), lacking_);
}

Who Chain::server(std::uint32_t percent_leader) {
    if (happens(percent_leader)) return Pick::leader;
    if (happens(dials["focus"].any_of({20U, 60U}))) return victim;
    return script.one_of(script.servers());
}

Who Chain::target(std::uint32_t percent_leader) {
    return server(is_steady ? percent_leader / 3 : percent_leader);
}

Who Chain::name_server(Who selector) {
    return script.let("server" + std::to_string(++names_), std::move(selector));
}

Duration Chain::timeouts(std::int64_t count) const {
    return two_digits(script.setup().raft.election.min * count);
}

// Returns a random time that spans several operations. Each takes about a round trip and a pause.
Duration Chain::time_of_freeze() {
    const Duration usual = (trip + pace) * dials["span"].any_of({4, 12, 12, 25});
    return two_digits(usual * script.draw().any_of({50, 70, 100, 140, 200}) / 100);
}

void Chain::put(Who via) {
    // Limits in bytes go wrong where large and small entries follow each other.
    const bool is_large = dials["large values"].one_in(4) && happens(30);
    std::string value = fmt::format("{:x>{}}", requests_ + 1, is_large ? 150 : 1);
    if (script.setup().clients > 0) script.put(next_client(), std::move(value), std::move(via));
}

void Chain::get(Who via) {
    if (script.setup().clients > 0) script.get(next_client(), std::move(via));
}

// The clients take turns, because each may wait for a server that never answers.
NodeId Chain::next_client() {
    return client(requests_++ % script.setup().clients + 1);
}

// Draws a chain: a small cluster, the kinds of operations and freezes that it uses, and a number of
// rounds. Each round has one operation, and perhaps a freeze before it and a read after it. The
// freezes outlast several rounds, so old messages and saves overlap with new operations.
Script script_of_chain(const Draws& draws, const Swarm& swarm, std::uint64_t seed) {
    const auto leadership = draws["leadership"].any_of({Leadership::contested, Leadership::steady});
    Setup setup = setup_for_chain(draws["setup"], swarm, leadership);
    setup.seed = seed;
    Script script(draws["steps"], setup, swarm.missing);
    Chain chain(script, swarm, leadership);
    const Draws& dials = chain.dials;
    const std::uint32_t percent_kept = dials["share"].any_of({50U, 80U});
    std::vector<Move> operations = weighted_subset(operations_for(chain), percent_kept, dials);
    // Writes are never left out, because without them, logs never differ.
    add_weighted(writing_for(chain), dials, operations);
    const std::vector<Move> freezes =
        weighted_subset(freezes_for(chain), percent_kept * 7 / 10, dials);
    const std::uint32_t percent_freezes = chain.is_steady
                                              ? dials["freezes"].any_of({10U, 15U, 25U})
                                              : dials["freezes"].any_of({15U, 30U, 45U});
    const bool has_stops = swarm.can_shut_down && dials["stops"].one_in(2);

    choose_first_leader(chain);
    add_lasting_lag(chain);
    // Only the end of a run shows a stall, and later operations often free what was stuck. So two
    // chains of five are short.
    for (int rounds_left = dials["length"].any_of({4, 10, 40, 60, 100}); rounds_left > 0;
         --rounds_left) {
        if (chain.happens(percent_freezes)) write_one_of(freezes, chain);
        if (!dials["never awaits"].one_in(5)) script.await_leader(chain.timeouts(2));
        write_one_of(operations, chain);
        if (const Draws stop = dials["stop"][std::to_string(rounds_left)];
            has_stops && stop.one_in(8))
            stop_amid_work(stop, chain);
        constexpr std::uint32_t percent_via_leader = 30;
        if (chain.happens(dials["reads"].any_of({30U, 80U})))
            chain.get(chain.server(percent_via_leader));
        script.wait_up_to(chain.pace * 2);
    }
    return script;
}

Scenario random_chain(const Draws& draws, const Swarm& swarm, std::uint64_t seed) {
    Scenario chain = game_of(script_of_chain(draws, swarm, seed));
    lay_out(chain);
    return chain;
}

// Draws the cluster of a chain and its times. All other settings come from random_setup().

namespace {

// Fixes settings in a copy of the swarm, unless the user has done so.
class ChainSetup {
  public:
    ChainSetup(const Draws& draws, Swarm swarm, Leadership leadership)
        : draws_(draws), leadership_(leadership), swarm_(std::move(swarm)) {}

    // Fixes the settings that a chain depends on, such as a small cluster and short timeouts, and
    // lets the swarm draw all others. A setting that the user has fixed stays as it is.
    Setup draw() {
        draw_servers();
        const bool has_free_times =
            is_free(Setting::raft_election) && is_free(Setting::raft_heartbeat);
        if (has_free_times) draw_times();
        if (has_free_times && is_free(Setting::client_attempt) && is_free(Setting::client_timeout))
            draw_patience();
        if (has(Feature::snapshots)) draw_snapshots();
        fix(Setting::raft_follower_reads, setup_.raft.follower_reads, has(Feature::follower_reads));
        // Only freezes duplicate messages, and chain_operations.cpp says why.
        swarm_.fixed.insert(Setting::network_duplicate);
        fix(Setting::network_reorder, setup_.network.reorder,
            Ratio::percent(draws_["reorder"].any_of({0, 15, 15})));
        const bool has_core = draws_["core"].one_in(4);
        fix(Setting::liveness, setup_.liveness, has_core ? LivenessScope::core : setup_.liveness);
        // These only make operations slower, or the run more costly.
        swarm_.fixed.insert({Setting::network_loss, Setting::raft_chunk, Setting::raft_audit,
                             Setting::raft_own_election, Setting::log});
        return random_setup(draws_, swarm_);
    }

  private:
    bool has(Feature feature) const { return !swarm_.missing.contains(feature); }
    bool is_free(Setting setting) const { return !swarm_.fixed.contains(setting); }

    template <class Value>
    void fix(Setting setting, Value& field, const Value& value) {
        if (swarm_.fixed.insert(setting).second) field = value;
    }

    void draw_servers() {
        // Whole servers are large.
        const std::uint32_t most_voters = has(Feature::visible_log) ? 5 : 3;
        const std::uint32_t voters = draws_["nodes"].any_of({2U, 3U, 3U, 3U, 4U, 5U});
        fix(Setting::nodes, setup_.nodes,
            std::clamp(voters, fewest_voters(swarm_.missing), most_voters));
        const bool has_room = setup_.machines() + 2 <= max_nodes;
        if (has_room && has(Feature::learners))
            fix(Setting::learners, setup_.learners, draws_["learners"].between(0, 1));
        if (has_room && has(Feature::membership))
            fix(Setting::spares, setup_.spares, draws_["spares"].between(0, 1));
        swarm_.fixed.insert({Setting::learners, Setting::spares});
        fix(Setting::clients, setup_.clients, draws_["clients"].any_of({3U, 3U, 6U}));
    }

    // Draws the latency, the sync time, the election timeout, and the heartbeat. An election should
    // take about as long as a few operations. A Raft that needs a longer timeout gets slower links
    // and disks, so that its timers still expire in the middle of a chain.
    void draw_times() {
        using Times = Range<Duration>;
        const auto latency = draws_["latency"].any_of<Times>({{milliseconds(1), milliseconds(3)},
                                                              {milliseconds(1), milliseconds(3)},
                                                              {milliseconds(2)}});
        const Times sync = draws_["sync"].one_in(3) || swarm_.has_files
                               ? Times{microseconds(100), microseconds(500)}
                               : Times{milliseconds(1), milliseconds(5)};
        const std::int64_t trips = leadership_ == Leadership::steady
                                       ? draws_["trips"].any_of({6, 12})
                                       : draws_["trips"].any_of({3, 3, 6});
        // This also sets the latency and the sync time. Its first call below only measures, and the
        // second one leaves the final values.
        const auto election_with = [&](std::int64_t slowdown) {
            if (is_free(Setting::network_latency))
                setup_.network.latency = {latency.min * slowdown, latency.max * slowdown};
            if (is_free(Setting::disk_sync))
                setup_.disk.sync = {sync.min * slowdown, sync.max * slowdown};
            return two_digits(trip_of_chain(setup_, swarm_) * trips);
        };
        const std::int64_t slowdown =
            std::max<std::int64_t>(1, swarm_.min_election.us / election_with(1).us);
        const Duration election = std::max(election_with(slowdown), swarm_.min_election);
        swarm_.fixed.insert({Setting::network_latency, Setting::disk_sync});

        const std::uint32_t heartbeats = std::max(2U, swarm_.min_heartbeats_per_election);
        Duration heartbeat = two_digits(election / heartbeats);
        constexpr Duration tick = milliseconds(10);  // in which some Rafts count their time
        if (heartbeat > tick * 2) heartbeat = tick * (heartbeat.us / tick.us);
        fix(Setting::raft_election, setup_.raft.election, {election, election * 2});
        fix(Setting::raft_heartbeat, setup_.raft.heartbeat,
            std::max(heartbeat, swarm_.min_heartbeat));
    }

    // A client soon gives up on a server that doesn't answer, because its next operation waits.
    void draw_patience() {
        const Duration attempt = setup_.raft.election.min * draws_["patience"].any_of({1, 2});
        fix(Setting::client_attempt, setup_.attempt, attempt);
        fix(Setting::client_timeout, setup_.timeout, attempt * 3 / 2);
    }

    void draw_snapshots() {
        const std::uint64_t every = draws_["every"].any_of({0U, 1U, 3U});  // 0: only on request
        fix(Setting::raft_snapshot_every, setup_.raft.snapshot_every, every);
        fix(Setting::raft_keep, setup_.raft.keep,
            draws_["keep"].any_of<std::uint64_t>({0, 0, 0, 2}));
    }

    Draws draws_;
    Leadership leadership_;
    Swarm swarm_;
    Setup& setup_ = swarm_.base.setup;
};

}  // namespace

Setup setup_for_chain(const Draws& draws, const Swarm& swarm, Leadership leadership) {
    return ChainSetup(draws, swarm, leadership).draw();
}

Duration trip_of_chain(const Setup& setup, const Swarm& swarm) {
    const Duration save = (swarm.has_files ? with_slow_saves(setup) : setup).disk.sync.max;
    return std::max(setup.network.latency.max * 2 + save, milliseconds(1));
}

}  // namespace whitewater::scenarios
