// Draws a cluster and its settings. They may be extreme, but a correct Raft can work with them.
#include <algorithm>

#include "scenarios/language/quantity.hpp"
#include "scenarios/swarm/random_scenario.hpp"

namespace whitewater::scenarios {

namespace {

using Times = Range<Duration>;

// Some Rafts can only count time in such steps.
constexpr Duration tick = milliseconds(10);

class SetupDraw {
  public:
    SetupDraw(const Draws& draws, const Swarm& swarm)
        : draws_(draws), swarm_(swarm), setup_(swarm.base.setup) {}

    Setup draw() {
        draw_cluster();
        draw_raft();
        draw_limits();
        if (uses(Feature::snapshots, draws_, swarm_)) draw_snapshots(draws_["snapshots"]);
        if (uses(Feature::learners, draws_, swarm_)) draw_other_servers();
        if (draws_["logs"].one_in(12) && swarm_.base.steps.empty()) draw_logs(draws_["logs"]);
        if (!draws_["reliable"].one_in(2)) draw_unreliability();
        draw_leases();
        // Given timeouts were chosen for a certain network and disk, so those stay, too.
        if (!is_fixed(Setting::raft_election) && !is_fixed(Setting::raft_heartbeat) &&
            !is_fixed(Setting::client_attempt) && !is_fixed(Setting::client_timeout))
            draw_times();
        else
            fit_timeouts_together();
        avoid_overload();
        // The limit was chosen without the random steps.
        const Duration random_steps = setup_.raft.election.min * 150 + seconds(150);
        if (is_fixed(Setting::limit) || random_steps > setup_.limit)
            setup_.limit = std::min(setup_.limit + random_steps, longest_duration);
        return setup_;
    }

  private:
    bool is_fixed(Setting setting) const { return swarm_.fixed.contains(setting); }

    template <class T>
    void set(Setting setting, T& value, const T& drawn) const {
        if (!is_fixed(setting)) value = drawn;
    }

    void draw_cluster() {
        const Draws nodes = draws_["nodes"];
        set(Setting::nodes, setup_.nodes, nodes.one_in(3) ? 3U : nodes.between(1, 7));
        set(Setting::clients, setup_.clients, draws_["clients"].any_of({1U, 2U, 3U, 3U, 5U, 12U}));
        set(Setting::client_transactions, setup_.transactions, draws_["transactions"].one_in(5));
        if (draws_["core"].one_in(4)) set(Setting::liveness, setup_.liveness, LivenessScope::core);
        using enum CrashStyle;
        set(Setting::disk_crash, setup_.disk.crash,
            draws_["crash"].any_of({losing, losing, keeping, prefix, any, tearing}));
    }

    void draw_raft() {
        RaftSettings& raft = setup_.raft;
        set(Setting::raft_pre_vote, raft.pre_vote, draws_["pre-vote"].one_in(2));
        set(Setting::raft_check_quorum, raft.check_quorum, draws_["check-quorum"].one_in(2));
        // The audit is slow, and it ends a run before a mistake can show its consequences.
        set(Setting::raft_audit, raft.audit, draws_["audit"].one_in(4));
        if (draws_["reads"].one_in(4)) set(Setting::raft_reads, raft.reads, ReadMode::log);
        if (const Draws batch = draws_["batch"]; batch.one_in(3))
            set(Setting::raft_batch, raft.batch, batch.any_of<std::uint64_t>({1, 1, 2, 5}));
        if (const Draws window = draws_["inflight"]; window.one_in(3))
            set(Setting::raft_inflight, raft.inflight, window.any_of<std::uint64_t>({1, 1, 2, 5}));
    }

    void draw_limits() {
        RaftSettings& raft = setup_.raft;
        const std::uint64_t clients = std::max(setup_.clients, 1U);
        if (const Draws bytes = draws_["inflight-bytes"]; bytes.one_in(10))
            set(Setting::raft_inflight_bytes, raft.inflight_bytes,
                bytes.any_of<std::uint64_t>({1, 200}));
        if (!swarm_.base.steps.empty()) return;  // they may expect that operations succeed
        if (const Draws tail = draws_["uncommitted"]; tail.one_in(10))
            set(Setting::raft_uncommitted, raft.uncommitted,
                tail.any_of({(clients + 1) / 2, clients * 3}));
        if (const Draws expiry = draws_["sessions"]; expiry.one_in(8))
            set(Setting::raft_session_expiry, raft.session_expiry, clients * expiry.between(3, 5));
    }

    void draw_other_servers() {
        if (setup_.machines() + 5 > max_nodes) return;
        set(Setting::learners, setup_.learners, draws_["learners"].any_of({0U, 0U, 0U, 1U, 2U}));
        set(Setting::spares, setup_.spares, draws_["spares"].any_of({0U, 0U, 1U, 2U, 3U}));
    }

    // Leases need CheckQuorum, and clocks within their bound.
    void draw_leases() {
        RaftSettings& raft = setup_.raft;
        const bool is_free =
            !is_fixed(Setting::raft_check_quorum) && !is_fixed(Setting::clock_drift);
        if (is_free && uses(Feature::leases, draws_, swarm_))
            set(Setting::raft_reads, raft.reads, ReadMode::lease);
        if (raft.reads != ReadMode::lease) return;
        raft.check_quorum = true;
        set(Setting::clock_drift, setup_.clock.drift, {});
        set(Setting::raft_drift_bound, raft.drift_bound,
            Ratio::percent(draws_["bound"].any_of({1, 1, 10, 50})));
    }

    void draw_snapshots(const Draws& draws) {
        if (is_fixed(Setting::raft_snapshot_every)) return;
        RaftSettings& raft = setup_.raft;
        raft.snapshot_every = draws["every"].any_of<std::uint64_t>({0, 1, 1, 2, 5, 5, 20});
        set(Setting::raft_keep, raft.keep, draws["keep"].any_of<std::uint64_t>({0, 0, 1, 3, 10}));
        if (const Draws chunk = draws["chunk"]; chunk.one_in(2))
            set(Setting::raft_chunk, raft.chunk,
                chunk.any_of<std::uint64_t>({1, 16, 40, 40, 100, 100}));
    }

    // Each server starts with some part of a long log, as if the cluster had been running.
    void draw_logs(const Draws& draws) {
        if (is_fixed(Setting::log)) return;
        for (const NodeId id : NodeSet::first(setup_.nodes))
            for (std::uint32_t i = 0; i < draws[name_of(id)].between(0, 20); ++i)
                setup_.logs[id].push_back(1 + i / 6);
    }

    // These go on during the liveness phase, so they are mild. Chaos adds the harsh ones.
    void draw_unreliability() {
        const auto draw_rate = [this](Setting setting, Ratio& rate, const Draws& draws) {
            if (draws.one_in(2)) set(setting, rate, Ratio::percent(draws.between(1, 5)));
        };
        draw_rate(Setting::network_loss, setup_.network.loss, draws_["loss"]);
        draw_rate(Setting::network_duplicate, setup_.network.duplicate, draws_["duplicate"]);
        draw_rate(Setting::network_reorder, setup_.network.reorder, draws_["reorder"]);
        if (draws_["offset"].one_in(3))
            set(Setting::clock_offset, setup_.clock.offset, {milliseconds(-50), milliseconds(50)});
        if (draws_["drift"].one_in(3))
            set(Setting::clock_drift, setup_.clock.drift, {Ratio::percent(-1), Ratio::percent(1)});
    }

    // Timeouts go from generous to two round trips. A third of the scenarios keep the defaults,
    // which make a failure easier to read.
    void draw_times() {
        RaftSettings& raft = setup_.raft;
        const bool are_defaults_fine =
            raft.election.min >= std::max(round_trip(setup_) * 3, swarm_.min_election);
        if (are_defaults_fine && draws_["default times"].one_in(3)) return;
        const Times fast{microseconds(100), microseconds(500)};
        const Times slow{milliseconds(5), milliseconds(40)};
        NetworkSettings& network = setup_.network;
        set(Setting::network_latency, network.latency,
            draws_["latency"].any_of({network.latency, fast, slow, Times(milliseconds(5))}));
        if (draws_["exponential"].one_in(4))
            set(Setting::network_latency, network.shape, LatencyShape::exponential);
        set(Setting::disk_sync, setup_.disk.sync,
            draws_["sync"].any_of({setup_.disk.sync, fast, slow}));

        const Duration trip = round_trip(setup_);
        const Duration election = std::max(
            two_digits(trip * draws_["timeouts"].any_of({2, 3, 5, 10, 20})), swarm_.min_election);
        raft.election = {election, two_digits(election * draws_["spread"].between(18, 30) / 10)};
        raft.heartbeat = two_digits(election / draws_["heartbeats"].between(3, 6));
        if (raft.heartbeat > tick * 2) raft.heartbeat = tick * (raft.heartbeat.us / tick.us);
        setup_.attempt = two_digits(std::max(trip * 4, election * draws_["attempt"].between(0, 2)));
        setup_.timeout = two_digits(setup_.attempt * 4 + election * 8);
    }

    // If only one of the two is given, the default of the other may not work with it.
    void fit_timeouts_together() {
        RaftSettings& raft = setup_.raft;
        if (raft.heartbeat * 3 <= raft.election.min) return;
        set(Setting::raft_election, raft.election, {raft.heartbeat * 3, raft.heartbeat * 6});
        set(Setting::raft_heartbeat, raft.heartbeat, two_digits(raft.election.min / 3));
    }

    // Each retry is another entry. If clients retry faster than a small window lets the leader
    // commit, the log grows faster than it drains, and no Raft ever recovers from that.
    void avoid_overload() {
        RaftSettings& raft = setup_.raft;
        const Duration round = round_trip(setup_) + raft.heartbeat / 4;  // after a loss, it waits
        const std::uint64_t window = std::min(raft.inflight, 1 + raft.inflight_bytes / 200);
        const Duration least =
            two_digits(round * 2 * setup_.clients / static_cast<std::int64_t>(raft.batch * window));
        if (setup_.attempt >= least) return;
        if (is_fixed(Setting::client_attempt) || is_fixed(Setting::client_timeout)) {
            raft.batch = swarm_.base.setup.raft.batch;
            raft.inflight = swarm_.base.setup.raft.inflight;
            raft.inflight_bytes = swarm_.base.setup.raft.inflight_bytes;
            return;
        }
        setup_.attempt = least;
        setup_.timeout = std::max(setup_.timeout, least * 4);
    }

    Draws draws_;
    const Swarm& swarm_;
    Setup setup_;
};

}  // namespace

Setup random_setup(const Draws& draws, const Swarm& swarm) {
    return SetupDraw(draws, swarm).draw();
}

Duration round_trip(const Setup& setup) {
    const bool has_tail = setup.network.shape == LatencyShape::exponential;
    const Duration one_way = setup.network.latency.max * (has_tail ? 2 : 1) + setup.disk.sync.max;
    return std::max(one_way * 2, milliseconds(1));
}

}  // namespace whitewater::scenarios
