// The public interface of the checkers: validates arguments and passes them on.
#include "raft/invariants/safety/safety.hpp"

#include <utility>

#include "raft/invariants/safety/causes.hpp"
#include "raft/invariants/safety/checks/checkers.hpp"
#include "sim/base/check.hpp"

namespace whitewater::raft {

SafetyChecker::SafetyChecker(NodeSet voters, NodeSet learners)
    : ledger_(std::make_unique<Ledger>()),
      checkers_(std::make_unique<Checkers>(Configuration(voters, learners), *ledger_)),
      findings_(&ledger_->findings) {}
SafetyChecker::~SafetyChecker() = default;
SafetyChecker::SafetyChecker(SafetyChecker&&) noexcept = default;
SafetyChecker& SafetyChecker::operator=(SafetyChecker&&) noexcept = default;

Checkers& SafetyChecker::checkers_at(Time now, std::uint64_t event) {
    checkers_->cluster.now = now;
    checkers_->cluster.event = event;
    return *checkers_;
}

void SafetyChecker::declare(QuorumSizes sizes) {
    checkers_->cluster.quorums.declared = std::move(sizes);
}

void SafetyChecker::declare_traits(const Traits& traits) {
    ledger_->traits = traits;
}

void SafetyChecker::observe(const Observation& observation, Time now, std::uint64_t event) {
    CHECK(is_node(observation.node), "{} is not a server", name_of(observation.node));
    if (observation.kind == ObservationKind::forced) [[unlikely]]
        checkers_ = std::move(*checkers_).for_forced_cluster(observation);
    checkers_at(now, event).observe(observation);
}

void SafetyChecker::sent(const SentMessage& message, Time now, std::uint64_t event) {
    CHECK(is_node(message.from), "{} is not a server", name_of(message.from));
    checkers_at(now, event).sent(message);
}

void SafetyChecker::acknowledged(EntryId entry, NodeId by, Time now, std::uint64_t event) {
    checkers_at(now, event).acknowledged(entry, by, Access::write);
}

void SafetyChecker::acknowledged_read(EntryId entry, NodeId by, Time now, std::uint64_t event) {
    checkers_at(now, event).acknowledged(entry, by, Access::read);
}

void SafetyChecker::read_served(const ServedRead& read, Time now, std::uint64_t event) {
    CHECK(is_node(read.by), "{} is not a server", name_of(read.by));
    checkers_at(now, event).reads.read_covers_writes(read);
    checkers_->reads.read_is_confirmed(read);
}

void SafetyChecker::received(const ReceivedMessage& message, std::uint64_t event) {
    CHECK(is_node(message.from) && is_node(message.to), "{} or {} is not a server",
          name_of(message.from), name_of(message.to));
    checkers_->reads.received(message, event);
    checkers_->pre_votes.received(message);
}

void SafetyChecker::declare_pre_vote(NodeId server, Switch pre_vote) {
    CHECK(is_node(server), "{} is not a server", name_of(server));
    checkers_->pre_votes.declare(server, pre_vote == Switch::on);
}

void SafetyChecker::observed(const SequenceItem& item, Time now, std::uint64_t event) {
    CHECK(is_node(item.node), "{} is not a server", name_of(item.node));
    checkers_at(now, event).sequences.agreed_observations(item);
}

void SafetyChecker::requested(const MemberRequest& request) {
    checkers_->membership.requested(request);
}

void SafetyChecker::members_committed(const ConfigurationEntry& members, Time now,
                                      std::uint64_t event) {
    checkers_at(now, event).membership.members_as_requested(members);
}

bool SafetyChecker::is_committed(NodeId server, EntryId entry) const {
    return checkers_->cluster.is_committed(checkers_->cluster.server(server), entry);
}

Index SafetyChecker::first_entries() const {
    return checkers_->cluster.first_entries.index;
}

void SafetyChecker::crashed(NodeId node) {
    CHECK(is_node(node), "{} is not a server", name_of(node));
    checkers_->crashed(checkers_->cluster.server(node));
}

void SafetyChecker::converged(NodeSet nodes, Time now, std::uint64_t event) {
    Checkers& checkers = checkers_at(now, event);
    for (const NodeId id : nodes)
        checkers.durability.durability_at_convergence(checkers.cluster.server(id));
}

std::string SafetyChecker::known_cause_of(Symptom symptom) const {
    return ledger_->known_cause_of(symptom, checkers_->cluster);
}

void SafetyChecker::link_violations() {
    ledger_->causes = std::make_shared<Causes>();
}

Causes SafetyChecker::causes() const {
    return checkers_->causes();
}

std::uint64_t SafetyChecker::comparisons(Check check) const {
    return findings().is_skipped(check) ? 0 : ledger_->comparisons[std::to_underlying(check)];
}

CheckSet SafetyChecker::checked(std::uint64_t answers) const {
    CheckSet checks;
    for (std::size_t i = 0; i < check_count; ++i) {
        const auto check = static_cast<Check>(i);
        const bool is_of_clients =
            (check == Check::exactly_once && !ledger_->traits.has_own_state) ||
            check == Check::linearizability;
        checks[i] =
            !findings().is_skipped(check) && (is_of_clients ? answers : comparisons(check)) > 0;
    }
    return checks;
}

}  // namespace whitewater::raft
