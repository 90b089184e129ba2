// Looks at the inputs and the effects of each server's consensus, and changes neither.
#include "scenarios/run/observers/feature_watch.hpp"

#include <memory>
#include <optional>
#include <utility>
#include <variant>

#include "raft/guest/own_state/request.hpp"
#include "scenarios/language/features.hpp"
#include "scenarios/run/setup/guest_raft.hpp"

namespace whitewater::scenarios {

using raft::ObservationKind;

// A wrapper of one server's consensus. It tells the watch which features were asked for and worked.
class FeatureWatch::ReportingServer final : public raft::Consensus {
  public:
    ReportingServer(FeatureWatch& watch, raft::Settings settings,
                    std::unique_ptr<raft::Consensus> inner)
        : watch_(watch), settings_(std::move(settings)), inner_(std::move(inner)) {}

    void start(LocalTime now, const raft::DiskImage& disk, raft::Effects& effects) override {
        now_ = now;
        watch_.timers_[settings_.self.value] = {now};
        inner_->start(now, disk, effects);
        note(effects);
    }
    void step(LocalTime now, const raft::Input& input, raft::Effects& effects) override {
        now_ = now;
        count_pending();
        inner_->step(now, input, effects);
        std::visit([&](const auto& request) { note_request(request, effects); }, input);
        note(effects, &input);
    }
    void resume(raft::Effects& effects) override {
        inner_->resume(effects);
        note(effects);
    }
    bool shut_down(LocalTime now, raft::Effects& effects) override {
        const bool has_begun = inner_->shut_down(now, effects);
        if (has_begun) watch_.note_further(feature_names::shutdowns);
        return has_begun;
    }
    raft::Committed committed(raft::Index index) const override { return inner_->committed(index); }
    bool verifies_packets() const override { return inner_->verifies_packets(); }
    void attach(const raft::StateMachine& machine) override { inner_->attach(machine); }
    std::string stacks() const override { return inner_->stacks(); }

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

    void note_request(const raft::Propose& proposal, const raft::Effects& /*effects*/) {
        if (proposal.is_operation) {
            const std::string name(as_text(proposal.command));
            return watch_.note_further(feature_names::operation_prefix + name);
        }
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
        if (!effects.stalls.empty()) watch_.has_seen_stall_ = true;
        if (!effects.file_changes.empty()) watch_.note_further(feature_names::files);
        // n1 keeps its whole log beside its snapshot, so the checkers don't hear that it starts
        // from that snapshot. But no other server can have sent it one yet.
        if (effects.restore && !has_heard_from_peer_)
            watch_.note_further(feature_names::snapshot_restarts);
        for (const raft::ReadAnswer& answer : effects.reads)
            if (is_served(answer)) note_served_read();
        for (const auto& report : effects.said)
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
    std::unique_ptr<raft::Consensus> inner_;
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

FeatureWatch::FeatureWatch(const GuestRaft* guest, const Scenario& scenario) : scenario_(scenario) {
    if (guest != nullptr) traits_ = guest->adapter().traits();
}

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
    names.insert(further_.begin(), further_.end());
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

}  // namespace whitewater::scenarios
