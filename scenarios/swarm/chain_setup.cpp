// Draws the cluster of a chain and its times. All other settings come from random_setup().
#include <algorithm>
#include <utility>

#include "scenarios/run/setup/save_time.hpp"
#include "scenarios/swarm/chain.hpp"

namespace whitewater::scenarios {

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
        // Only freezes duplicate messages, and freezes.cpp says why.
        swarm_.fixed.insert(Setting::network_duplicate);
        fix(Setting::network_reorder, setup_.network.reorder,
            Ratio::percent(draws_["reorder"].any_of({0, 15, 15})));
        const bool has_core = draws_["core"].one_in(4);
        fix(Setting::liveness, setup_.liveness,
            has_core ? LivenessScope::core : LivenessScope::all);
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
