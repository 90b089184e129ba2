// The public interface of the checkers: validates arguments and passes them on.
#include "raft/invariants/safety/safety.hpp"

#include <algorithm>
#include <utility>

#include "raft/invariants/safety/causes.hpp"
#include "raft/invariants/safety/checkers.hpp"
#include "sim/base/check.hpp"

namespace whitewater::raft {

SafetyChecker::SafetyChecker(NodeSet voters, NodeSet learners)
    : checkers_(std::make_unique<Checkers>(Configuration(voters, learners))),
      findings_(&checkers_->findings()) {}
SafetyChecker::~SafetyChecker() = default;
SafetyChecker::SafetyChecker(SafetyChecker&&) noexcept = default;
SafetyChecker& SafetyChecker::operator=(SafetyChecker&&) noexcept = default;

void SafetyChecker::declare(QuorumSizes sizes) {
    checkers_->quorums().declare(std::move(sizes));
}

void SafetyChecker::declare_traits(const Traits& traits) {
    checkers_->traits() = traits;
}

void SafetyChecker::observe(const Observation& observation, Time now, std::uint64_t event) {
    CHECK(is_node(observation.node), "{} is not a server", name_of(observation.node));
    checkers_->set_event(now, event);
    checkers_->observe(observation);
}

void SafetyChecker::sent(const SentMessage& message, Time now, std::uint64_t event) {
    CHECK(is_node(message.from), "{} is not a server", name_of(message.from));
    checkers_->set_event(now, event);
    checkers_->sent(message);
}

void SafetyChecker::acknowledged(EntryId entry, NodeId by, Time now, std::uint64_t event) {
    checkers_->set_event(now, event);
    checkers_->acknowledged(entry, by, Checkers::Access::write);
}

void SafetyChecker::acknowledged_read(EntryId entry, NodeId by, Time now, std::uint64_t event) {
    checkers_->set_event(now, event);
    checkers_->acknowledged(entry, by, Checkers::Access::read);
}

void SafetyChecker::read_served(const ServedRead& read, Time now, std::uint64_t event) {
    CHECK(is_node(read.by), "{} is not a server", name_of(read.by));
    checkers_->set_event(now, event);
    checkers_->read_covers_writes(read);
    checkers_->read_is_confirmed(read);
}

void SafetyChecker::received(const ReceivedMessage& message, std::uint64_t event) {
    CHECK(is_node(message.from) && is_node(message.to), "{} or {} is not a server",
          name_of(message.from), name_of(message.to));
    ObservedServer& receiver = checkers_->server(message.to);
    receiver.receipts.note(message.from, {event, message.sent});
    receiver.permits.receive(message.from, message.sent);
}

void SafetyChecker::declare_pre_vote(NodeId server, Switch pre_vote) {
    CHECK(is_node(server), "{} is not a server", name_of(server));
    checkers_->server(server).has_pre_vote = pre_vote == Switch::on;
}

void SafetyChecker::observed(const SequenceItem& item, Time now, std::uint64_t event) {
    CHECK(is_node(item.node), "{} is not a server", name_of(item.node));
    checkers_->set_event(now, event);
    checkers_->agreed_observations(item);
}

void SafetyChecker::requested(const MemberRequest& request) {
    checkers_->requested(request);
}

void SafetyChecker::members_committed(const ConfigurationEntry& members, Time now,
                                      std::uint64_t event) {
    checkers_->set_event(now, event);
    checkers_->members_as_requested(members);
}

bool SafetyChecker::is_committed(NodeId server, EntryId entry) const {
    return checkers_->is_committed(checkers_->server(server), entry);
}

Index SafetyChecker::first_entries() const {
    return checkers_->first_entries();
}

void SafetyChecker::crashed(NodeId node) {
    CHECK(is_node(node), "{} is not a server", name_of(node));
    checkers_->crashed(checkers_->server(node));
}

void SafetyChecker::converged(NodeSet nodes, Time now, std::uint64_t event) {
    checkers_->set_event(now, event);
    checkers_->converged(nodes);
}

std::string SafetyChecker::known_cause_of(Symptom symptom) const {
    return checkers_->known_cause_of(symptom);
}

void SafetyChecker::link_violations() {
    checkers_->link_violations();
}

Causes SafetyChecker::causes() const {
    return checkers_->causes();
}

std::uint64_t SafetyChecker::comparisons(Check check) const {
    return checkers_->comparisons(check);
}

CheckSet SafetyChecker::checked(std::uint64_t answers) const {
    CheckSet checks;
    for (std::size_t i = 0; i < check_count; ++i) {
        const auto check = static_cast<Check>(i);
        const bool is_of_clients =
            (check == Check::exactly_once && !checkers_->traits().has_own_state) ||
            check == Check::linearizability;
        checks[i] =
            !findings().is_skipped(check) && (is_of_clients ? answers : comparisons(check)) > 0;
    }
    return checks;
}

// Says whether a set of servers is a quorum, or overlaps every quorum that can elect a leader.

QuorumSize size_for(NodeSet voters, const QuorumSizes& sizes) {
    for (const QuorumSize& declared : sizes)
        if (declared.voters == voters.size()) return declared;
    return {voters.size(), voters.size() / 2 + 1, voters.size() / 2 + 1};
}

void Quorums::declare(QuorumSizes sizes) {
    declared_ = std::move(sizes);
}

bool Quorums::is_declared_enough(NodeSet holders, const Configuration& members) const {
    const auto is_enough_of = [&](NodeSet set) {
        return (holders & set).size() >= size_for(set, declared_).to_commit;
    };
    return is_enough_of(members.new_voters()) &&
           (!members.is_joint() || is_enough_of(members.old_voters()));
}

bool Quorums::can_elect(NodeSet votes, const Configuration& members) const {
    const auto is_enough_of = [&](NodeSet set) {
        const std::uint32_t count = (votes & set).size();
        return count * 2 > set.size() &&
               count >= std::min(size_for(set, declared_).to_elect, set.size());
    };
    return is_enough_of(members.new_voters()) &&
           (!members.is_joint() || is_enough_of(members.old_voters()));
}

bool Quorums::meets_every_election(NodeSet holders, const Configuration& members) const {
    return !can_elect(members.voters() - holders, members);
}

}  // namespace whitewater::raft
