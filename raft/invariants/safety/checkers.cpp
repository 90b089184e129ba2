// Passes each observation to the checks that it concerns, and records violations.
#include "raft/invariants/safety/checkers.hpp"

#include <algorithm>

#include "raft/invariants/safety/causes.hpp"
#include "raft/invariants/safety/old_signatures.hpp"
#include "sim/base/check.hpp"

namespace whitewater::raft {

namespace {

// n2's store fails to append entry 7. The entry was reported with the intent only because a server
// may use it while it writes. If n2 has done nothing with it, it was never a part of its log.
bool is_unseen_failure(const ObservedServer& s, const Observation& truncation) {
    const Index sent = s.role == Role::leader ? s.sent_up_to : Index{};
    return truncation.peer == s.self &&
           truncation.entry.index > std::max({s.promised, s.commit, sent});
}

void take_back(ObservedServer& s, Index from) {
    s.log.truncate(from);
    s.disk.truncated(from);
}

}  // namespace

void Checkers::observe(const Observation& o) {
    if (is_forced_) [[unlikely]]
        observe_in_forced_cluster(o);
    ObservedServer& s = server(o.node);
    switch (o.kind) {
        case ObservationKind::recovered:
            ledger_.restarted(o.node, {o.term, o.peer});
            return recovered(s, o);
        case ObservationKind::role_changed:
            return role_changed(s, o);
        case ObservationKind::term_changed:
            return term_changed(s, o.term);
        case ObservationKind::voted:
            return voted(s, {o.term, o.peer});
        case ObservationKind::vote_received:
            return vote_received(s, o.peer, o.term);
        case ObservationKind::appended:
            return appended(s, o);
        case ObservationKind::truncated:
            if (is_unseen_failure(s, o)) return take_back(s, o.entry.index);
            return truncated(s, o.entry.index);
        case ObservationKind::commit_advanced:
            if (!traits().hides_log) commit_advanced(s, o);
            return;
        case ObservationKind::applied:
            return applied(s, o);
        case ObservationKind::match_advanced:
            return match_advanced(s, o);
        case ObservationKind::persisting:
            return persisting(s, o);
        case ObservationKind::persisted:
            return persisted(s, o.token);
        case ObservationKind::vote_sent:
            return vote_sent(s, o);
        case ObservationKind::ack_sent:
            return ack_sent(s, o);
        case ObservationKind::snapshot_taken:
            return snapshot_taken(s, o);
        case ObservationKind::snapshot_loaded:
            return snapshot_loaded(s, o);
        case ObservationKind::restored:
            return restored(s, o);
        case ObservationKind::configured:
            if (!traits().hides_log) configured(s, o);
            return;
        case ObservationKind::replaced:
            return replaced(s);
        case ObservationKind::forced:
            return forced(o);
        case ObservationKind::leased:
            return leased(s, Time{static_cast<std::int64_t>(o.hash)});
        case ObservationKind::unreported:
            return findings().skip_without(static_cast<Evidence>(o.detail));
        case ObservationKind::read_confirmed:  // judged when the read is served
        case ObservationKind::transferring:
        case ObservationKind::overloaded:
        case ObservationKind::dropped:
            return;
    }
}

const Checkers::Election* Checkers::election_in(Term term) const {
    for (auto e = elections_.rbegin(); e != elections_.rend() && e->term >= term; ++e) {
        if (e->term == term) return &*e;
    }
    return nullptr;
}

void Checkers::link_violations() {
    ledger_.causes = std::make_shared<Causes>();
}

Causes Checkers::causes() const {
    CHECK(ledger_.causes != nullptr, "link_violations() must come first");
    ledger_.causes->stopped(observed());
    return *ledger_.causes;
}

ObservedCluster Checkers::observed() const {
    const auto can_commit = [this](NodeSet holders, Index index) {
        for (const Configuration& members : {configuration_at(committed_, index).configuration,
                                             configurations_.back().configuration})
            if (is_majority(holders, members) || quorums_.is_declared_enough(holders, members))
                return true;
        return false;
    };
    const auto voters_from = [this](Index index) {
        const ConfigurationEntry& first = configuration_at(committed_, index);
        NodeSet voters;
        for (const ConfigurationEntry& each : configurations_)
            if (each.id.index >= first.id.index) voters = voters | each.configuration.voters();
        return voters;
    };
    return {servers_, committed_, committed_in_, can_commit, voters_from};
}

Violation Checkers::violation_at_event(Check check, ViolationDetails details) {
    Violation violation = violation_of(check, details.variant, std::move(details.sentence));
    std::erase(details.involved, nobody);
    details.involved.erase(std::ranges::unique(details.involved).begin(), details.involved.end());
    if (!details.involved.empty())
        violation.signature =
            old_signature(violation.id, {name_of(server(details.involved.front()).role)});
    violation.at = now_;
    violation.event = event_;
    violation.involved = std::move(details.involved);
    violation.entries = std::move(details.entries);
    violation.is_about_read = details.is_about_read;
    violation.events = {event_};
    if (details.earlier_event != 0) violation.events.push_back(details.earlier_event);
    return violation;
}

}  // namespace whitewater::raft
