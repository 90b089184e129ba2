// Connects the checkers to the known hazards.
#include "raft/safety/checkers.hpp"

namespace whitewater::raft {

ObservedCluster Checkers::observed() const {
    const auto can_commit = [this](NodeSet holders, Index index) {
        for (const Configuration& members : {configuration_at(committed_, index).configuration,
                                             configurations_.back().configuration})
            if (is_majority(holders, members) || quorums_.is_declared_enough(holders, members))
                return true;
        return false;
    };
    return {servers_, committed_, committed_in_, can_commit};
}

// The checks of one event report harm before the hazard behind it. So each new violation may
// explain those that came before it in its event. After harm that isn't excused, anything can be
// missing, so no hazard explains anything.
void Checkers::add_unless_it_follows(Check check, Violation violation) {
    const ObservedCluster cluster = observed();
    if (const std::string word = findings_.word_for(violation); !word.empty())
        known_hazards_.note(violation, word, cluster);
    findings_.add(check, std::move(violation));
    const Violation* harm = findings_.first_property();
    if (harm != nullptr && harm->event < event_) return;
    findings_.excuse_consequences(
        event_, [&](const Violation& each) { return known_hazards_.cause_of(each, cluster); });
}

std::string Checkers::known_cause_of(Symptom symptom) const {
    const ExcusedViolation* harm = divergence_in(findings_.excused());
    if (harm != nullptr) return harm->word;
    return findings_.first_property() != nullptr ? ""
                                                 : known_hazards_.cause_of(symptom, observed());
}

}  // namespace whitewater::raft
