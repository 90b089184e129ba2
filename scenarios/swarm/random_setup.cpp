// Draws a cluster and its settings. They may be extreme, but a correct Raft can work with them.
//
// The table in language/setup.hpp has the values of most settings. The code here draws those that
// depend on others.
#include <algorithm>

#include "scenarios/language/parse/grammar.hpp"
#include "scenarios/language/quantity.hpp"
#include "scenarios/run/setup/cluster_settings.hpp"
#include "scenarios/swarm/random_scenario.hpp"
#include "sim/base/check.hpp"

namespace whitewater::scenarios {

namespace {

using Among = SettingRow::Among;
using Times = Range<Duration>;

// Some Rafts can only count time in such steps.
constexpr Duration tick = milliseconds(10);

// Draws the value that `row` points to, or leaves it as it is.
void draw_value(const SettingRow& row, const Draws& draws) {
    const SettingRow::Draw& draw = row.uses.swarm;
    const bool is_drawn = draws.one_in(draw.one_in);
    if (bool* const* is_on = std::get_if<bool*>(&row.field)) **is_on = is_drawn;
    if (!is_drawn || draw.values.empty()) return;
    const LexedLine values = lex_line(draw.values, 1);
    const auto count = static_cast<std::uint32_t>(values.tokens.size() - 1);
    // The two functions draw differently, and a seed must keep its scenario.
    const std::size_t chosen =
        draw.among == Among::unreliable ? draws.between(0, count - 1) : draws.index_below(count);
    Scope scope;
    Cursor line(values, scope);
    for (std::size_t i = 0; i < chosen; ++i) line.take();
    parse_value(line, row);
    CHECK(!line.failed(), "the swarm drew a wrong '{}': {}", row.words, line.mistake().message);
}

class SetupDraw {
  public:
    SetupDraw(const Draws& draws, const Swarm& swarm)
        : draws_(draws), swarm_(swarm), setup_(swarm.base.setup) {}

    Setup draw() {
        const Draws nodes = draws_["nodes"];
        const std::uint32_t fewest = fewest_voters(swarm_.missing);
        const std::uint32_t most = lacks(Feature::visible_log) ? 4 : 7;  // whole servers are large
        set(Setting::nodes, setup_.nodes, nodes.one_in(3) ? 3U : nodes.between(fewest, most));
        draw_rows(Among::all, draws_);
        if (swarm_.base.steps.empty()) draw_limits();  // steps may expect that operations succeed
        draw_snapshots(draws_["snapshots"]);
        draw_other_servers();
        if (draws_["logs"].one_in(12) && swarm_.base.steps.empty()) draw_logs(draws_["logs"]);
        if (!draws_["reliable"].one_in(2)) draw_rows(Among::unreliable, draws_);
        draw_leases();
        draw_service_check(draws_["service"]);
        draw_options(draws_["options"]);
        // Given timeouts were chosen for a certain network and disk, so those stay, too.
        if (!is_fixed(Setting::raft_election) && !is_fixed(Setting::raft_heartbeat) &&
            !is_fixed(Setting::client_attempt) && !is_fixed(Setting::client_timeout))
            draw_times();
        else
            fit_timeouts_together();
        avoid_overload();
        if (draws_["own election"].one_in(8)) draw_own_election(draws_["own election"]);
        if (swarm_.has_threads) draw_interruptions();
        // The limit was chosen without the random steps.
        const Duration random_steps = setup_.raft.election.max * 150 + seconds(150);
        if (is_fixed(Setting::limit) || random_steps > setup_.limit)
            setup_.limit = std::min(setup_.limit + random_steps, longest_duration);
        return setup_;
    }

  private:
    bool is_fixed(Setting setting) const { return swarm_.fixed.contains(setting); }
    bool lacks(Feature feature) const { return swarm_.missing.contains(feature); }

    Duration longest_trip() const {
        return round_trip(swarm_.has_files ? with_slow_saves(setup_) : setup_);
    }
    Duration shortest_election() const {
        return std::max(two_digits(longest_trip() * 2), swarm_.min_election);
    }

    template <class T>
    void set(Setting setting, T& value, const T& drawn) const {
        if (!is_fixed(setting)) value = drawn;
    }

    void draw_rows(Among among, const Draws& draws) {
        for (const SettingRow& row : rows_) {
            const SettingRow::Draw& draw = row.uses.swarm;
            if (draw.one_in == 0 || draw.among != among || is_fixed(row.setting)) continue;
            const std::string_view last_word = row.part().empty() ? row.words : row.part();
            draw_value(row, draws[draw.key.empty() ? last_word : draw.key]);
        }
    }

    void draw_snapshots(const Draws& draws) {
        if (!uses(Feature::snapshots, draws_, swarm_) || is_fixed(Setting::raft_snapshot_every))
            return;
        draw_rows(Among::with_snapshots, draws);
        const bool can_be_long = setup_.raft.chunk == RaftSettings().chunk && setup_.clients >= 12;
        if (!can_be_long || !draws["rare"].one_in(4)) return;
        setup_.raft.snapshot_every = rare_snapshots;
        set(Setting::raft_inflight, setup_.raft.inflight, {1});  // so entries come in batches
    }

    void draw_other_servers() {
        const bool are_used =
            uses(Feature::membership, draws_, swarm_) || uses(Feature::learners, draws_, swarm_);
        if (!are_used || setup_.machines() + 5 > max_nodes) return;
        draw_rows(Among::with_other_servers, draws_);
        if (lacks(Feature::learners)) setup_.learners = swarm_.base.setup.learners;
        if (lacks(Feature::membership)) setup_.spares = swarm_.base.setup.spares;
    }

    void draw_limits() {
        RaftSettings& raft = setup_.raft;
        const std::uint64_t clients = std::max(setup_.clients, 1U);
        if (const Draws tail = draws_["uncommitted"]; tail.one_in(10))
            set(Setting::raft_uncommitted, raft.uncommitted,
                tail.any_of({(clients + 1) / 2, clients * 3}));
        if (const Draws expiry = draws_["sessions"]; expiry.one_in(8))
            set(Setting::raft_session_expiry, raft.session_expiry, clients * expiry.between(3, 5));
    }

    // If a Raft has pre-vote and check-quorum, nobody needs the advice to switch them on.
    void draw_service_check(const Draws& draws) {
        using enum LivenessScope;
        if (setup_.liveness == one_way || setup_.liveness == partial ||
            setup_.liveness == flapping) {
            set(Setting::raft_pre_vote, setup_.raft.pre_vote, true);
            set(Setting::raft_check_quorum, setup_.raft.check_quorum, true);
        }
        if ((setup_.liveness != all && setup_.liveness != idle) || !draws.one_in(3)) return;
        const bool is_at_its_best = (setup_.raft.pre_vote || lacks(Feature::pre_vote)) &&
                                    (setup_.raft.check_quorum || lacks(Feature::check_quorum));
        set(Setting::liveness, setup_.liveness,
            is_at_its_best && draws["links"].one_in(2)
                ? draws.any_of({one_way, partial, flapping})
                : draws.any_of(
                      {cut_off, stalled_disk, lacks(Feature::visible_log) ? all : each_voter}));
    }

    void draw_options(const Draws& draws) {
        for (const auto& [name, values] : swarm_.options)
            if (const std::size_t drawn = draws[name].index_below(values.size()); drawn > 0)
                setup_.options.emplace(name, values[drawn]);
    }

    // Stalls go on during the liveness phase, so an election timeout must outlast several.
    void draw_interruptions() {
        RaftSettings& raft = setup_.raft;
        draw_rows(Among::with_threads, draws_);
        if (raft.stalls == Ratio{}) return;
        // In a whole server, a rare stall must be able to outlast a periodic flush.
        const bool is_long = lacks(Feature::visible_log) && raft.stalls <= Ratio::percent(3) &&
                             draws_["long stalls"].one_in(2);
        set(Setting::raft_longest_stall, raft.longest_stall,
            two_digits(raft.election.min / (is_long ? 3 : 8)));
    }

    // Leases need CheckQuorum, and clocks within their bound.
    void draw_leases() {
        RaftSettings& raft = setup_.raft;
        const bool cannot_switch = lacks(Feature::check_quorum) || lacks(Feature::no_check_quorum);
        const bool is_free = (cannot_switch || !is_fixed(Setting::raft_check_quorum)) &&
                             !is_fixed(Setting::clock_drift);
        if (is_free && uses(Feature::leases, draws_, swarm_))
            set(Setting::raft_reads, raft.reads, ReadMethod::lease);
        if (raft.reads != ReadMethod::lease) return;
        raft.check_quorum = true;
        set(Setting::clock_drift, setup_.clock.drift, {});
        draw_rows(Among::with_leases, draws_);
    }

    // Each server starts with some part of a long log, as if the cluster had been running.
    void draw_logs(const Draws& draws) {
        if (is_fixed(Setting::log)) return;
        for (const NodeId id : NodeSet::first(setup_.nodes))
            for (std::uint32_t i = 0; i < draws[name_of(id)].between(0, 20); ++i)
                setup_.logs[id].push_back(1 + i / 6);
    }

    // Timeouts go from generous to two round trips. A third of the scenarios keep the defaults,
    // which make a failure easier to read.
    void draw_times() {
        RaftSettings& raft = setup_.raft;
        const bool are_defaults_fine =
            raft.election.min >= std::max(round_trip(setup_) * 3, shortest_election()) &&
            raft.heartbeat * swarm_.min_heartbeats_per_election <= raft.election.min;
        if (are_defaults_fine && draws_["default times"].one_in(3)) return;
        const Times fast{microseconds(100), microseconds(500)};
        const Times slow{milliseconds(5), milliseconds(40)};
        NetworkSettings& network = setup_.network;
        set(Setting::network_latency, network.latency,
            draws_["latency"].any_of({network.latency, fast, slow, Times(milliseconds(5))}));
        if (draws_["exponential"].one_in(4))
            set(Setting::network_latency, network.shape, LatencyShape::exponential);
        Times sync = draws_["sync"].any_of({setup_.disk.sync, fast, slow});
        int trips = draws_["timeouts"].any_of({2, 3, 5, 10, 20});
        // A real store syncs several times for a save. And each save costs real time, so a stuck
        // cluster must not fit hundreds of them into one timeout.
        if (swarm_.has_files) {
            sync = sync == slow ? Times{milliseconds(2), milliseconds(8)} : setup_.disk.sync;
            trips = std::min(trips, 5);
        }
        set(Setting::disk_sync, setup_.disk.sync, sync);

        const Duration trip = round_trip(setup_);
        const Duration election = std::max(two_digits(trip * trips), shortest_election());
        raft.election = {election, two_digits(election * draws_["spread"].between(18, 30) / 10)};
        raft.heartbeat = two_digits(election / std::max(draws_["heartbeats"].between(3, 6),
                                                        swarm_.min_heartbeats_per_election));
        if (raft.heartbeat > tick * 2) raft.heartbeat = tick * (raft.heartbeat.us / tick.us);
        raft.heartbeat = std::max(raft.heartbeat, swarm_.min_heartbeat);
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

    // The ranges overlap, and there are few rivals. etcd's raft restarts its timer in each new
    // term, and asks for equal timeouts, so a much slower server with the best log would never
    // stand.
    void draw_own_election(const Draws& draws) {
        RaftSettings& raft = setup_.raft;
        if (setup_.machines() > 3 || raft.reads == ReadMethod::lease) return;
        if (lacks(Feature::visible_log)) return;  // a whole server, whose manual may forbid this
        if (!swarm_.base.steps.empty() || is_fixed(Setting::raft_election) ||
            is_fixed(Setting::raft_own_election))
            return;
        raft.own_election_of = draws.between(1, setup_.nodes);
        raft.own_election = {two_digits(raft.election.min * 3 / 2),
                             two_digits(raft.election.max * 3 / 2)};
    }

    // Each retry is another entry. If clients retry faster than a small window lets the leader
    // commit, the log grows faster than it drains, and no Raft ever recovers from that. A
    // Raft that doesn't obey `inflight` may wait for the answer to each message.
    void avoid_overload() {
        RaftSettings& raft = setup_.raft;
        const Duration round = longest_trip() + raft.heartbeat / 4;  // after a loss, it waits
        const std::uint64_t window =
            lacks(Feature::inflight) ? 1 : std::min(raft.inflight, 1 + raft.inflight_bytes / 200);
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
    SettingRows rows_ = setting_rows(setup_);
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
