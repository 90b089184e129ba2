// Applies the table to violations, and finds those that follow from known ones.
#include "raft/safety/known/ledger.hpp"

#include "raft/judge/table.hpp"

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

std::optional<Excuse> Ledger::excuse_for(Check check, Facts facts) const {
    const JudgeRow* row = row_for(name_of(check), facts, traits);
    if (row == nullptr) return Excuse{};
    return row->ruling == Ruling::lawful ? std::nullopt : std::optional(row->reason);
}

bool Ledger::wants(Check check, Excuse excuse) {
    const Gravity gravity = excuse.empty() ? check_row(check).gravity : Gravity::advice;
    if (!findings.fails(gravity))
        return gravity != Gravity::advice || advised_.insert({check, excuse}).second;
    if (findings.has_room(check, gravity)) return true;
    findings.count_only(check);
    return false;
}

// The checks of one call may report harm before the hazard behind it. So a known hazard may explain
// the violations that came before it in its call. After harm that isn't excused, anything can be
// missing, so no hazard explains anything.
void Ledger::add(Violation violation, Excuse excuse, const ObservedCluster& cluster) {
    const Check check = check_of(violation);
    if (!excuse.empty()) violation.gravity = Gravity::advice;
    violation.sentence = in_terms_of(traits, std::move(violation.sentence));
    if (!findings.ignores_any()) return findings.add(check, std::move(violation));

    std::string word = findings.word_for(violation);
    if (word.empty()) word = early_request_behind(violation, findings, cluster);
    const bool is_known_hazard = !word.empty() && violation.gravity == Gravity::hazard;
    if (is_known_hazard) known_hazards_.note(violation, word, cluster);
    const std::uint64_t start =
        is_known_hazard ? start_of_call(violation, findings.all()) : violation.event;
    findings.add(check, std::move(violation));
    const Violation* harm = findings.first_property();
    const bool is_after_harm = harm != nullptr && harm->event < start;
    if (is_after_harm && word.empty()) return;
    findings.excuse_consequences(start, [&](const Violation& each) {
        const std::string request = early_request_behind(each, findings, cluster);
        return is_after_harm || !request.empty() ? request : known_hazards_.cause_of(each, cluster);
    });
}

std::string Ledger::known_cause_of(Symptom symptom, const ObservedCluster& cluster) const {
    const ExcusedViolation* harm = divergence_in(findings.excused());
    if (harm != nullptr) return harm->word;
    return findings.first_property() != nullptr ? "" : known_hazards_.cause_of(symptom, cluster);
}

}  // namespace whitewater::raft
