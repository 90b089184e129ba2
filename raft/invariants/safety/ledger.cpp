// Decides which violations are harmless, and which follow from ones listed with `--known`.
#include "raft/invariants/safety/ledger.hpp"

#include <utility>

#include "raft/invariants/judge/table.hpp"
#include "raft/invariants/safety/causes.hpp"

namespace whitewater::raft {

namespace {

// Returns the `--known` value for an early vote request, if that explains the violation; otherwise
// an empty string. n1 asks for votes before term 3 is on its disk, which the user knows. It wins,
// and sends entries while term 3 still isn't on disk. That is the same mistake.
std::string known_early_vote_request(const Violation& violation, const Findings& findings,
                                     const ObservedCluster& cluster) {
    if (!violation.is_early_replication) return {};
    const ObservedServer& sender = cluster.servers[violation.involved.front().value];
    if (sender.asked_in <= sender.disk.term()) return {};
    return findings.word_for(violation_of(Check::persisted_before_sent, "vote_request", ""));
}

// Returns the event of the first violation that the server of `hazard` (a broken rule) caused at
// the same instant. One call into another Raft yields several events, and we only infer their
// order, so it says nothing about causes.
std::uint64_t start_of_call(const Violation& hazard, const std::vector<Violation>& earlier) {
    std::uint64_t start = hazard.event;
    for (auto other = earlier.rbegin(); other != earlier.rend() && other->at == hazard.at;
         ++other) {
        if (other->involved.empty() || hazard.involved.empty() ||
            other->involved.front() != hazard.involved.front())
            break;
        start = other->event;
    }
    return start;
}

}  // namespace

std::optional<Excuse> Ledger::excuse_for(Check check, Facts facts) const {
    const JudgeRow* row = row_for(name_of(check), facts, traits);
    if (row == nullptr) return Excuse{};
    return row->ruling == Ruling::lawful ? std::nullopt : std::optional(row->reason);
}

// Each piece of advice is wanted only once, so this remembers that it was asked about it. A failure
// that finds no room is counted here, because it never reaches add().
bool Ledger::wants(Check check, Excuse excuse) {
    const Gravity gravity = excuse.empty() ? check_row(check).gravity : Gravity::advice;
    if (!findings.fails(gravity))
        return gravity != Gravity::advice || advised_.insert({check, excuse}).second;
    if (findings.has_room(check, gravity) || (causes && causes->has_room())) return true;
    findings.count_only(check);
    return false;
}

// Records a violation. Within one call into the Raft, the checkers may report a broken property
// before the broken rule that caused it. So a rule listed with `--known` may also explain the
// earlier violations of its call. But once a property is broken for no known reason, that may be
// the cause of anything later, so no listed rule explains those.
void Ledger::add(Violation violation, Excuse excuse, const ObservedCluster& cluster) {
    if (!excuse.empty()) violation.gravity = Gravity::advice;
    if (causes && findings.fails(violation.gravity) && !findings.is_skipped(violation.check))
        causes->add(violation, cluster);
    // Without any `--known`, nothing can be excused as a consequence.
    if (!findings.ignores_any()) return findings.add(std::move(violation));

    std::string word = findings.word_for(violation);
    if (word.empty()) word = known_early_vote_request(violation, findings, cluster);
    const bool is_known_hazard = !word.empty() && violation.gravity == Gravity::hazard;
    if (is_known_hazard) known_hazards_.note(violation, word, cluster);
    const std::uint64_t first_excusable_event =
        is_known_hazard ? start_of_call(violation, findings.all()) : violation.event;
    findings.add(std::move(violation));
    const Violation* harm = findings.first_property();
    const bool is_after_harm = harm != nullptr && harm->event < first_excusable_event;
    if (is_after_harm && word.empty()) return;
    findings.excuse_consequences(first_excusable_event, [&](const Violation& recorded) {
        // A known early vote request is the same mistake, and no consequence. So it still counts
        // after a broken property.
        std::string request = known_early_vote_request(recorded, findings, cluster);
        if (!request.empty() || is_after_harm) return request;
        return known_hazards_.cause_of(recorded, cluster);
    });
}

void Ledger::restarted(NodeId server, CastVote found) {
    known_hazards_.restarted(server, found);
    if (causes) causes->restarted(server, found);
}

std::string Ledger::known_cause_of(Symptom symptom, const ObservedCluster& cluster) const {
    const ExcusedViolation* harm = divergence_in(findings.excused());
    if (harm != nullptr) return harm->word;
    return findings.first_property() != nullptr ? "" : known_hazards_.cause_of(symptom, cluster);
}

}  // namespace whitewater::raft
