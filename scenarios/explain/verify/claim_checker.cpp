// Checks claims about logs and violations.
#include "scenarios/explain/verify/claim_checker.hpp"

#include <algorithm>

#include "kv/cluster/observers/trace_words.hpp"
#include "kv/linearizability/checker.hpp"
#include "scenarios/explain/claims/words.hpp"

namespace whitewater::kv {

using sim::Record;
using sim::Seq;

std::optional<std::string> ClaimChecker::problem(const Claim& claim) {
    if (std::visit([this](const auto& each) { return holds(each); }, claim)) return std::nullopt;
    return "the trace does not confirm this: " + words_of(claim);
}

std::optional<std::string> ClaimChecker::problem(const Step& step) {
    if (step.claims.empty()) return "a step has no claims";
    for (const Claim& claim : step.claims)
        if (std::optional<std::string> wrong = problem(claim)) return wrong;
    return std::nullopt;
}

bool ClaimChecker::holds(const EventClaim& claim) const {
    const Record* there = event(claim.record.seq);
    if (there == nullptr) return false;
    const Record& said = claim.record;
    const auto fields = [](const Record& r) {
        return std::tuple(r.time, r.cause, r.kind, r.label, r.node, r.peer, r.msg, r.term, r.op,
                          r.a, r.b);
    };
    if (fields(*there) != fields(said) || text_of(said.seq) != claim.text) return false;
    if (said.kind != static_cast<sim::Kind>(TraceKind::applied))
        return request_of(said.op) == claim.request;
    // An `applied` event doesn't name its operation, but the entry's `proposed` event does.
    for (const Record& each : trace_.records)
        if (is(each.seq, TraceKind::proposed) && each.a == said.a && each.term == said.term)
            return request_of(each.op) == claim.request;
    return claim.request.empty();
}

bool ClaimChecker::holds(const CopiesClaim& claim) const {
    NodeSet on_disk;
    NodeSet unsynced;
    NodeSet in_memory;
    for (const NodeId node : servers()) {
        const Copy found = copy(node, claim.entry, claim.seq);
        if (found.is_in_log && found.is_durable) on_disk.insert(node);
        if (!found.is_in_log || found.is_durable || !found.is_up) continue;
        (found.is_written ? unsynced : in_memory).insert(node);
    }
    return event(claim.seq) != nullptr && on_disk == claim.on_disk && unsynced == claim.unsynced &&
           in_memory == claim.in_memory && configuration_at(trace_, claim.seq) == claim.members;
}

bool ClaimChecker::holds(const UnsyncedAckClaim& claim) const {
    const Record* there = event(claim.seq);
    if (there == nullptr || !is(claim.seq, TraceKind::ack_sent)) return false;
    return there->node == claim.node && there->peer == claim.leader &&
           there->a == claim.last.value && claim.durable < claim.last &&
           fact(claim.node, Field::durable, claim.seq) == claim.durable.value;
}

bool ClaimChecker::holds(const TriggerClaim& claim) const {
    const Record* deed = event(claim.seq);
    const Record* message = event(claim.message);
    if (deed == nullptr || message == nullptr || deed->cause != claim.message) return false;
    const Record* sent = event(message->msg);
    const bool is_it = message->kind == sim::Kind::deliver && sent != nullptr &&
                       deed->node == claim.node && message->node == claim.node &&
                       message->peer == claim.from && message->term == claim.term.value &&
                       message->label == static_cast<std::uint8_t>(claim.kind);
    if (!is_it || message->time - sent->time != claim.age) return false;
    Seq overtaken_by = 0;
    Seq first_arrival = 0;
    for (const Record& each : trace_.records) {
        if (each.seq >= claim.message) break;
        const bool is_later = each.kind == sim::Kind::deliver && each.node == claim.node &&
                              each.peer == claim.from && each.label == message->label &&
                              each.msg > message->msg;
        if (is_later) overtaken_by = each.seq;
        const bool is_same =
            each.kind == sim::Kind::deliver && each.node == claim.node && each.msg == message->msg;
        if (is_same && first_arrival == 0) first_arrival = each.seq;
    }
    return overtaken_by == claim.overtaken_by && first_arrival == claim.first_arrival;
}

bool ClaimChecker::holds(const MissingEntryClaim& claim) const {
    return event(claim.seq) != nullptr && !copy(claim.node, claim.entry, claim.seq).is_in_log;
}

bool ClaimChecker::holds(const NoCommitInTermClaim& claim) const {
    if (event(claim.seq) == nullptr || claim.committed.term >= claim.term) return false;
    const auto leader = static_cast<std::uint64_t>(raft::Role::leader);
    return fact(claim.node, Field::role, claim.seq) == leader &&
           fact(claim.node, Field::term, claim.seq) == claim.term.value &&
           fact(claim.node, Field::committed, claim.seq) == claim.committed.index.value &&
           copy(claim.node, claim.committed, claim.seq).is_in_log;
}

bool ClaimChecker::holds(const LostEntryClaim& claim) const {
    const Record* there = event(claim.seq);
    if (there == nullptr || there->node != claim.node) return false;
    return copy(claim.node, claim.entry, claim.seq - 1).is_in_log &&
           !copy(claim.node, claim.entry, claim.seq).is_in_log;
}

bool ClaimChecker::holds(const RemainingCopiesClaim& claim) const {
    NodeSet holders;
    for (const NodeId node : servers())
        if (copy(node, claim.entry, claim.seq).is_in_log) holders.insert(node);
    return claim.seq == trace_.records.size() && holders == claim.holders;
}

bool ClaimChecker::holds(const BeliefClaim& claim) const {
    const auto says = [&](Field field, std::uint64_t value) {
        return fact(claim.node, field, claim.seq) == value;
    };
    return event(claim.seq) != nullptr &&
           says(Field::role, static_cast<std::uint64_t>(claim.role)) &&
           led_term(claim.node, claim.seq) == claim.led && says(Field::term, claim.term.value) &&
           says(Field::last, claim.last.value) && says(Field::committed, claim.committed.value);
}

bool ClaimChecker::holds(const DeposedClaim& claim) const {
    const Record* there = event(claim.seq);
    const Record* rival = event(claim.elected);
    if (there == nullptr || rival == nullptr || claim.elected >= claim.seq) return false;
    return is(claim.elected, TraceKind::role_changed) &&
           rival->label == static_cast<std::uint8_t>(raft::Role::leader) &&
           rival->node == claim.leader && rival->node != there->node &&
           rival->term == claim.term.value && there->time - rival->time == claim.before &&
           fact(there->node, Field::term, claim.seq) < rival->term;
}

bool ClaimChecker::holds(const UnconfirmedLeaderClaim& claim) const {
    const Record* served = event(claim.seq);
    const Record* call = event(claim.invoke);
    if (served == nullptr || call == nullptr || claim.invoke >= claim.seq) return false;
    if (!is(claim.seq, TraceKind::read_served) || !is(claim.invoke, TraceKind::invoke))
        return false;
    if (served->op != call->op || served->node != claim.node) return false;
    NodeSet heard;
    for (const Record& each : trace_.records) {
        const bool is_between = each.seq > claim.invoke && each.seq < claim.seq;
        if (is_between && each.kind == sim::Kind::deliver && each.node == claim.node)
            heard.insert(each.peer);
    }
    heard = heard & servers();
    const raft::Configuration members = configuration_at(trace_, claim.seq);
    return heard == claim.heard && claim.learners == (heard & members.learners()) &&
           !members.is_met_by(heard | NodeSet::of(claim.node));
}

namespace {

bool is_among(const ViolationClaim& claim, const raft::Findings& findings) {
    const auto is_it = [&](const raft::Violation& found) {
        return found.event == claim.seq && found.property == claim.check &&
               found.sentence == claim.sentence &&
               (claim.entries.empty() || claim.entries == found.entries);
    };
    switch (claim.place) {
        case ViolationClaim::Place::first_rule:
            return findings.first_rule() != nullptr && is_it(*findings.first_rule());
        case ViolationClaim::Place::first_property:
            return findings.first_property() != nullptr && is_it(*findings.first_property());
        case ViolationClaim::Place::further:
            break;
    }
    return std::any_of(findings.all().begin(), findings.all().end(), is_it);
}

}  // namespace

// explain() tells only the violations that the failure depends on, but a program may also give
// ExplanationBuilder all of them.
bool ClaimChecker::holds(const ViolationClaim& claim) {
    return is_among(claim, judgement().findings) || is_among(claim, all_violations_);
}

// The answers of the core must contradict each other even if no other operation was ever answered.
bool ClaimChecker::holds(const ContradictionClaim& claim) {
    linearizability::History history(judgement().history.initial());
    std::vector<Seq> answers;
    std::string key;
    for (const OperationId op : claim.core) {
        const auto at = judgement().history.find(op);
        if (!at) return false;
        key = judgement().history.operations()[*at].request.key;
    }
    for (const Record& each : trace_.records) {
        if (is(each.seq, TraceKind::invoke)) {
            const auto request = parse_request(text_of(each.seq));
            if (request && request->key == key) history.invoke(each.op, each.node, *request);
        }
        const bool is_in_core =
            std::find(claim.core.begin(), claim.core.end(), each.op) != claim.core.end();
        if (!is_in_core || !is(each.seq, TraceKind::result)) continue;
        const auto response = response_of(static_cast<ResultWord>(each.label), text_of(each.seq));
        if (!response) continue;
        history.complete(each.op, *response);
        answers.push_back(each.seq);
    }
    const bool names_them = answers == claim.answers && !answers.empty() &&
                            std::find(answers.begin(), answers.end(), claim.seq) != answers.end();
    return names_them && linearizability::judge(history).judgement ==
                             linearizability::Judgement::not_linearizable;
}

bool ClaimChecker::holds(const UnnoticedClaim& claim) {
    const raft::Violation* broken = judgement().findings.verdict();
    if (broken == nullptr || claim.seq != trace_.records.size()) return false;
    const std::vector<Seq> gone = lost_acknowledgments();
    if (gone.size() != claim.lost_writes || (gone.empty() ? 0 : gone.back()) != claim.acknowledged)
        return false;
    if (!gone.empty()) {
        const Record& result = *event(claim.acknowledged);
        if (result.node != claim.client || result.peer != claim.server) return false;
        if (request_of(result.op) != claim.request) return false;
    }
    return trace_.records.back().time - broken->at == claim.after &&
           linearizability::judge(judgement().history).judgement == linearizability::Judgement::ok;
}

}  // namespace whitewater::kv
