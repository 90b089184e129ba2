// Connects the checkers to the known hazards.
#include "raft/safety/checkers.hpp"

namespace whitewater::raft {

namespace {

// Returns the known word for a request for votes whose term still isn't durable, if the violation
// is a message that the same server sends as the leader. Otherwise, returns an empty string.
std::string early_request_behind(const Violation& violation, const Findings& findings,
                                 const ObservedCluster& cluster) {
    if (violation.id != "persisted_before_sent.replication") return {};
    const ObservedServer& sender = cluster.servers[violation.involved.front().value];
    if (sender.asked_in <= sender.disk.term()) return {};
    return findings.word_for(violation_of(Check::persisted_before_sent, "vote_request", ""));
}

// Returns the event of the first violation that the hazard's server has caused at the same moment.
// The order of the events within one call is only inferred, so it says nothing about causes.
std::uint64_t start_of_call(const Violation& hazard, const std::vector<Violation>& earlier) {
    std::uint64_t start = hazard.event;
    for (auto each = earlier.rbegin(); each != earlier.rend() && each->at == hazard.at; ++each) {
        if (each->involved.empty() || hazard.involved.empty() ||
            each->involved.front() != hazard.involved.front())
            break;
        start = each->event;
    }
    return start;
}

}  // namespace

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

// The checks of one call may report harm before the hazard behind it. So a known hazard may explain
// the violations that came before it in its call. After harm that isn't excused, anything can be
// missing, so no hazard explains anything.
void Checkers::add_unless_it_follows(Check check, Violation violation) {
    const ObservedCluster cluster = observed();
    std::string word = findings_.word_for(violation);
    if (word.empty()) word = early_request_behind(violation, findings_, cluster);
    const bool is_known_hazard = !word.empty() && violation.gravity == Gravity::hazard;
    if (is_known_hazard) known_hazards_.note(violation, word, cluster);
    const std::uint64_t start =
        is_known_hazard ? start_of_call(violation, findings_.all()) : event_;
    findings_.add(check, std::move(violation));
    const Violation* harm = findings_.first_property();
    const bool is_after_harm = harm != nullptr && harm->event < start;
    if (is_after_harm && word.empty()) return;
    findings_.excuse_consequences(start, [&](const Violation& each) {
        const std::string request = early_request_behind(each, findings_, cluster);
        return is_after_harm || !request.empty() ? request : known_hazards_.cause_of(each, cluster);
    });
}

std::string Checkers::known_cause_of(Symptom symptom) const {
    const ExcusedViolation* harm = divergence_in(findings_.excused());
    if (harm != nullptr) return harm->word;
    return findings_.first_property() != nullptr ? ""
                                                 : known_hazards_.cause_of(symptom, observed());
}

}  // namespace whitewater::raft
