// Looks at the inputs and the effects of each server's consensus, and changes neither.
#include "scenarios/run/observers/feature_watch.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>
#include <variant>

#include "raft/guest/own_state/request.hpp"
#include "scenarios/language/features.hpp"

namespace whitewater::scenarios {

using raft::ObservationKind;

// A wrapper of one server's consensus. It tells the watch which features were asked for and worked.
class FeatureWatch::ReportingServer final : public kv::WrappedConsensus {
  public:
    ReportingServer(FeatureWatch& watch, raft::Settings settings,
                    std::unique_ptr<raft::Consensus> inner)
        : WrappedConsensus(std::move(inner)), watch_(watch), settings_(std::move(settings)) {}

    void start(LocalTime now, const raft::DiskImage& disk, raft::Effects& effects) override {
        now_ = now;
        watch_.timers_[settings_.self.value] = {now};
        WrappedConsensus::start(now, disk, effects);
        note(effects);
    }
    void step(LocalTime now, const raft::Input& input, raft::Effects& effects) override {
        now_ = now;
        count_pending();
        WrappedConsensus::step(now, input, effects);
        std::visit([&](const auto& request) { note_request(request, effects); }, input);
        note(effects, &input);
    }
    void resume(raft::Effects& effects) override {
        WrappedConsensus::resume(effects);
        note(effects);
    }
    bool shut_down(LocalTime now, raft::Effects& effects) override {
        const bool has_begun = WrappedConsensus::shut_down(now, effects);
        if (has_begun) watch_.note_further(feature_names::shutdowns);
        return has_begun;
    }

  private:
    // A library that decides itself when to take a snapshot may wait for this many entries.
    static constexpr std::uint64_t long_log = 100;

    void ask(Row feature) {
        if (pending_.none()) pending_since_ = now_;
        pending_.set(feature);
    }

    // Counts the pending features as requested, once the server has had an election timeout to act.
    // A request doesn't count if a crash or the end of the run follows at once.
    void count_pending() {
        if (pending_.any() && now_ >= pending_since_ + settings_.election_min)
            watch_.asked_ |= std::exchange(pending_, {});
    }

    template <class Other>
    void note_request(const Other& /*input*/, const raft::Effects& /*effects*/) {}

    // Notes a read. If it is served in the same step, leases work, because without a lease only a
    // single voter could do that.
    void note_request(const raft::ReadRequest& read, const raft::Effects& effects) {
        ask(reads);
        if (settings_.reads != raft::ReadMode::lease || members_.voters().size() < 2) return;
        ask(leases);
        for (const raft::ReadAnswer& answer : effects.reads)
            if (answer.id == read.id && is_served(answer)) watch_.worked_.set(leases);
    }

    void note_request(const raft::Operate& operation, const raft::Effects& /*effects*/) {
        watch_.note_further(feature_names::operation_prefix + std::string(as_text(operation.name)));
    }

    void note_request(const raft::Propose& proposal, const raft::Effects& /*effects*/) {
        if (!watch_.traits_.has_own_state) return;
        const std::uint32_t kind = raft::guest::request_in(proposal.command).kind;
        for (const WatchedRequest& request : watched_requests)
            if (request.kind == kind) watch_.note_further(request.name);
    }

    void note_request(const raft::Compact& state, const raft::Effects& /*effects*/) {
        watch_.has_offered_snapshot_ = true;
        if (state.applied.value >= long_log) ask(snapshots);
    }

    // Notes a change of members. It asks for joint consensus only if more than one voter changes.
    void note_request(const raft::ChangeMembers& request, const raft::Effects& /*effects*/) {
        const NodeSet before = members_.voters();
        const NodeSet after = request.target.voters();
        if (request.target != members_) ask(members);
        if (!(request.target.learners() - settings_.learners).is_empty()) ask(learners);
        if (request.method == raft::ChangeMembers::Method::joint &&
            ((before | after) - (before & after)).size() > 1)
            ask(joint);
    }

    void note_request(const raft::TransferLeadership& request, const raft::Effects& /*effects*/) {
        ask(transfers);
        watch_.handovers_[request.to] = {settings_.self, term_};
    }

    void note_request(const raft::Packet& packet, const raft::Effects& /*effects*/) {
        has_heard_from_peer_ = true;
        const auto handover = watch_.handovers_.find(settings_.self);
        if (handover == watch_.handovers_.end() || role_ != raft::Role::follower) return;
        if (handover->second.from == packet.from && handover->second.term == term_)
            handover_heard_at_ = now_;
    }

    // Looks at the effects of one step for proof that a feature works, such as a served read, a
    // snapshot, or a new configuration. A search fails as vacuous if a declared feature never does.
    void note(const raft::Effects& effects, const raft::Input* input = nullptr) {
        watch_.timers_[settings_.self.value].note(settings_, now_, input, effects);
        if (effects.lease_end) watch_.worked_.set(leases);
        if (!effects.rare().stalls.empty()) watch_.has_seen_stall_ = true;
        if (!effects.rare().file_changes.empty()) watch_.note_further(feature_names::files);
        // n1 keeps its whole log beside its snapshot, so the checkers don't hear that it starts
        // from that snapshot. But no other server can have sent it one yet.
        if (effects.restore && !has_heard_from_peer_)
            watch_.note_further(feature_names::snapshot_restarts);
        for (const raft::ReadAnswer& answer : effects.reads)
            if (is_served(answer)) note_served_read();
        for (const auto& report : effects.rare().said)
            if (const auto* item = std::get_if<raft::SequenceItem>(&report)) note_report(*item);
        for (const raft::Observation& observation : effects.observations) {
            if (observation.kind == ObservationKind::snapshot_taken) watch_.worked_.set(snapshots);
            if (observation.kind == ObservationKind::snapshot_loaded)
                note_loaded_snapshot(observation);
            if (observation.kind == ObservationKind::configured) note_members(observation);
            if (observation.kind == ObservationKind::role_changed) note_role(observation);
        }
    }

    void note_served_read() {
        watch_.worked_.set(reads);
        if (role_ != raft::Role::leader) watch_.note_further(feature_names::follower_reads);
    }

    void note_loaded_snapshot(const raft::Observation& observation) {
        const bool is_from_disk = observation.peer == nobody;
        watch_.note_further(is_from_disk ? feature_names::snapshot_restarts
                                         : feature_names::snapshot_installs);
    }

    // We can't see the snapshots of a whole server, so its adapter reports them as observations.
    // tools/kits/go/whole/snapshots.go has the same names.
    void note_report(const raft::SequenceItem& item) {
        const std::string& name = item.sequence;
        if (name == "whitewater.snapshot_taken")
            watch_.worked_.set(snapshots);
        else if (name == "whitewater.snapshot_installed")
            watch_.note_further(feature_names::snapshot_installs);
        else if (name == "whitewater.snapshot_restored")
            watch_.note_further(feature_names::snapshot_restarts);
        else if (name != "whitewater.reports_snapshots")
            return;
        watch_.note_further(feature_names::snapshot_reports);
    }

    void note_members(const raft::Observation& observation) {
        const raft::Configuration& used = members_ = observation.configuration;
        if (observation.entry.index == raft::Index{})
            return;  // a spare may report no members at first
        if (used != first_members()) watch_.worked_.set(members);
        if (!(used.learners() - settings_.learners).is_empty()) watch_.worked_.set(learners);
        if (used.is_joint()) watch_.worked_.set(joint);
    }

    // Notes that transfers work if this server wins an election that it began within half an
    // election timeout after the old leader's message. An ordinary election would begin a whole
    // timeout later.
    void note_role(const raft::Observation& observation) {
        if (role_ == raft::Role::follower)
            is_successor_ =
                handover_heard_at_ && now_ < *handover_heard_at_ + settings_.election_min / 2;
        role_ = observation.role;
        term_ = observation.term;
        if (role_ == raft::Role::leader && is_successor_) watch_.worked_.set(transfers);
    }

    static bool is_served(const raft::ReadAnswer& answer) {
        return answer.answer == raft::ReadAnswer::Answer::at_index;
    }
    raft::Configuration first_members() const {
        return raft::Configuration(settings_.voters, settings_.learners);
    }

    FeatureWatch& watch_;
    raft::Settings settings_;
    raft::Configuration members_ = first_members();
    LocalTime now_;
    Features pending_;  // asked for, but not long enough ago
    LocalTime pending_since_;
    raft::Role role_ = raft::Role::follower;
    raft::Term term_;
    // When it last heard from a leader that should hand over to it.
    std::optional<LocalTime> handover_heard_at_;
    bool is_successor_ = false;  // its latest election began right after such a message
    bool has_heard_from_peer_ = false;
};

kv::ConsensusFactory FeatureWatch::watching(kv::ConsensusFactory factory) {
    return [this, create = std::move(factory)](const raft::Settings& settings) {
        return std::make_unique<ReportingServer>(*this, settings, create(settings));
    };
}

std::set<std::string> FeatureWatch::asked() const {
    // A whole server obeys `snapshot n1`, but its adapter doesn't report snapshots. It mustn't
    // look like one that was asked in vain, or a search would call it vacuous.
    const bool hides_snapshots =
        traits_.hides_log && !further_.contains(feature_names::snapshot_reports);
    Features requested = asked_;
    // A log that merely outgrows the default interval is no request either.
    if (requested[snapshots] &&
        (hides_snapshots || !features_of(scenario_).contains(Feature::snapshots)))
        requested.reset(snapshots);
    std::set<std::string> names = names_in(requested);
    if (has_offered_snapshot_) names.emplace(feature_names::snapshot_offers);
    return names;
}

std::set<std::string> FeatureWatch::worked() const {
    std::set<std::string> names = names_in(worked_);
    names.insert_range(further_);
    return names;
}

void FeatureWatch::note_further(std::string_view name) {
    if (!further_.contains(name)) further_.emplace(name);
}

std::set<std::string> FeatureWatch::names_in(Features features) {
    std::set<std::string> names;
    for (std::size_t i = 0; i < features.size(); ++i)
        if (features[i]) names.emplace(watched_features[i].name);
    return names;
}

// Looks for signs that an adapter mishandles timers. The Raft may be at fault, too, so the result
// is only a hint, and fails no run.

// How often a suspicious pattern must occur for a hint. A correct server may show one once or
// twice.
constexpr int suspicious_count = 10;
constexpr std::size_t equal_draws = 4;

// Updates the signs of a mishandled timer after one step of a server: ticks without time passing, a
// timer that clients' requests postpone, and elections that come too early. `input` is null if the
// step had none. timer_hint() reads these signs later.
void TimerWatch::note(const raft::Settings& settings, LocalTime now, const raft::Input* input,
                      const raft::Effects& effects) {
    using namespace raft;
    // get_if() returns null for a null `input`, which holds_alternative() could not take.
    if (std::get_if<DeadlinePassed>(input) != nullptr) {
        instant_ticks = now == last_tick ? instant_ticks + 1 : 0;
        last_tick = now;
        postponed = 0;
    }
    // A follower rightly moves its timer for a heartbeat, and a leader for a proposal that it sends
    // on. But a client's request is no reason for a follower to wait longer.
    if (std::get_if<Propose>(input) != nullptr || std::get_if<Operate>(input) != nullptr ||
        std::get_if<ReadRequest>(input) != nullptr)
        if (!leads && effects.deadline > due && effects.deadline != LocalTime::never()) ++postponed;
    due = effects.deadline;
    if (std::get_if<Packet>(input) != nullptr) has_heard = true;
    syncs += static_cast<int>(effects.syncs.size());
    if (std::get_if<Synced>(input) != nullptr) --syncs;
    for (const FileChange& change : effects.rare().file_changes) syncs += change.is_sync() ? 1 : 0;
    // n1 and n2 rightly begin an election every 20 ms if they are asked to hand over that often.
    if (std::get_if<TransferLeadership>(input) != nullptr) early_elections = 0;
    for (const Observation& observation : effects.observations) {
        if (observation.kind == ObservationKind::role_changed)
            leads = observation.role == raft::Role::leader;
        if (observation.kind == ObservationKind::voted && observation.peer == settings.self)
            note_candidacy(settings.election_min, now);
    }
}

// Notes that the server has voted for itself, so an election begins. A count that has become
// suspicious stays, so that a timely election doesn't hide it from timer_hint().
void TimerWatch::note_candidacy(Duration shortest_timeout, LocalTime now) {
    const bool is_early = now < last_candidacy + shortest_timeout / 2;
    if (early_elections < suspicious_count) early_elections = is_early ? early_elections + 1 : 0;
    if (waits.size() < equal_draws) waits.push_back(now - last_candidacy);
    last_candidacy = now;
}

// Returns a sentence about a likely mistake in an adapter's timers, or "". It looks for a server
// that ticks without end, campaigns too early, or gets no tick, and for voters that all draw the
// same timeouts. Such mistakes look like a stall of the Raft.
std::string timer_hint(const TimerWatches& servers, const kv::Cluster& cluster) {
    const auto& settings = cluster.settings().raft;
    const char* const rounding = ". Check whether a division rounds a timeout down to 0.";
    NodeSet voters;  // those that have heard from another server
    for (const NodeId id : cluster.up()) {
        const TimerWatch& server = servers[id.value];
        if (server.instant_ticks >= suspicious_count * suspicious_count)
            return name_of(id) + " keeps asking for a tick at a time that has come" + rounding;
        if (server.early_elections >= suspicious_count)
            return fmt::format("{} began {} elections in a row long before its timeout of {}{}",
                               name_of(id), server.early_elections, to_text(settings.election_min),
                               rounding);
        // The remaining signs are about the election timer, which only a voter needs.
        if (!cluster.membership().used_by(id).voters().contains(id)) continue;
        if (server.has_heard) voters.insert(id);
        // A tick is overdue only after twice the longest election timeout.
        if (cluster.world().local_time(id) < server.last_tick + settings.election_max * 2) continue;
        if (server.postponed >= suspicious_count)
            return name_of(id) +
                   " got no tick, because its next_tick_us kept moving with the "
                   "requests of clients. Report a fixed time, and not now plus an interval.";
        // A server that waits for its disk has no deadline either.
        if (server.due == LocalTime::never() && server.syncs == 0 && cluster.leader_count() == 0)
            return name_of(id) + " got no tick, because it has no timer and no next_tick_us.";
    }
    // Equal timeouts can only explain a cluster without a leader, in which voters split the vote.
    if (voters.size() < 2 || cluster.leader_count() > 0) return {};
    // n1 and n2 both draw 212 ms, but each starts its timer after a sync of 1 to 4 ms. With `raft
    // election 150ms..150ms`, equal timeouts are what the scenario asks for, so none count as
    // close.
    const auto are_close = [&](Duration a, Duration b) {
        return std::max(a - b, b - a) < (settings.election_max - settings.election_min) / 16;
    };
    const std::vector<Duration>& first_waits = servers[(*voters.begin()).value].waits;
    for (const NodeId id : voters)
        if (const std::vector<Duration>& its_waits = servers[id.value].waits;
            its_waits.size() < equal_draws ||
            !std::equal(its_waits.begin(), its_waits.end(), first_waits.begin(), are_close))
            return {};
    return names_of(voters) +
           " began their elections at the same moments. Check that each draws "
           "from its own seed, and that no division rounds the range of timeouts down to 0.";
}

}  // namespace whitewater::scenarios
