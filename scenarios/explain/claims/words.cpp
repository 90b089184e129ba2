// Joins the sentences of a step, and sums it up for each server.
#include "scenarios/explain/claims/words.hpp"

#include <fmt/format.h>

#include <optional>
#include <tuple>

#include "scenarios/explain/claims/sentences.hpp"
#include "kv/store/trace_schema.hpp"

namespace whitewater::kv {

using sim::Kind;
using sim::Record;

namespace {

// Returns the server of `claim` if `claim` says the same as `first`, perhaps about another server.
std::optional<NodeId> node_if_alike(const Claim& first, const Claim& claim) {
    const auto* a = std::get_if<EventClaim>(&first);
    const auto* b = std::get_if<EventClaim>(&claim);
    if (a != nullptr && b != nullptr && a->record.kind == b->record.kind) {
        const Record& x = a->record;
        const Record& y = b->record;
        const bool is_crash = x.kind == Kind::crash;
        const bool is_restart = x.kind == static_cast<Kind>(TraceKind::recovered);
        const bool is_alike =
            (is_crash && x.label == y.label) ||
            (is_restart && std::tuple(x.term, x.peer, x.a) == std::tuple(y.term, y.peer, y.a));
        if (is_alike) return y.node;
    }
    const auto* c = std::get_if<LostEntryClaim>(&first);
    const auto* d = std::get_if<LostEntryClaim>(&claim);
    if (c != nullptr && d != nullptr && c->entry == d->entry && c->is_certain && d->is_certain)
        return d->node;
    return std::nullopt;
}

// Returns the sentence of `claim` for all of `nodes`. If there are none, the claim stays as it is.
std::string words_for_all(NodeSet nodes, const Claim& claim) {
    if (const auto* lost = std::get_if<LostEntryClaim>(&claim); lost != nullptr && lost->is_certain)
        return lost_entry_sentence(nodes, lost->entry);
    const auto* event = std::get_if<EventClaim>(&claim);
    if (event == nullptr || nodes.is_empty()) return words_of(claim);
    return event->record.kind == Kind::crash ? crash_sentence(nodes, event->record)
                                             : restart_sentence(nodes, event->record);
}

}  // namespace

std::string words_of(const Claim& claim) {
    return std::visit([](const auto& each) { return sentence(each); }, claim);
}

std::string words_of(const Step& step) {
    std::vector<ScenarioStepClaim> scenario;
    for (const Claim& claim : step.claims)
        if (const auto* taken = std::get_if<ScenarioStepClaim>(&claim)) scenario.push_back(*taken);
    std::string text;
    std::optional<Time> time;  // of the last event in `text`
    std::vector<bool> is_written(step.claims.size());
    for (std::size_t i = 0; i < step.claims.size(); ++i) {
        if (is_written[i] || std::holds_alternative<ScenarioStepClaim>(step.claims[i])) continue;
        const auto* event = std::get_if<EventClaim>(&step.claims[i]);
        NodeSet nodes;
        for (std::size_t j = i; j < step.claims.size(); ++j) {
            const std::optional<NodeId> node = node_if_alike(step.claims[i], step.claims[j]);
            if (!node) continue;
            nodes.insert(*node);
            is_written[j] = true;
        }
        const bool is_direct =
            event != nullptr && !scenario.empty() && event->record.cause == scenario.back().seq;
        const std::string words = is_direct ? sentence_after(scenario.back(), *event)
                                            : words_for_all(nodes, step.claims[i]);
        if (!text.empty() && !words.empty()) text += " ";
        // A report puts one time before a step, which may have an append and its later answer.
        if (event != nullptr && !words.empty()) {
            if (time && *time != event->record.time)
                text += fmt::format("At {}: ", to_text(event->record.time));
            time = event->record.time;
        }
        text += words;
    }
    if (scenario.empty()) return text;
    if (text.empty() && scenario.back().kind == StepKind::operation)
        text = "The client had to finish an earlier operation first.";
    return steps_phrase(scenario) + (text.empty() ? "." : ": " + text);
}

std::vector<Remark> remarks_of(const Step& step) {
    std::vector<Remark> remarks;
    for (const Claim& claim : step.claims) {
        if (const auto* c = std::get_if<RivalElectionsClaim>(&claim))
            for (const NodeId voter : c->ballots.votes & c->earlier_ballots.votes)
                remarks.push_back({voter, "voted twice"});
        if (const auto* c = std::get_if<ElectedClaim>(&claim))
            if (!c->members.is_met_by(c->ballots.votes))
                remarks.push_back({c->leader, "won with too few votes"});
        if (const auto* c = std::get_if<VoteClaim>(&claim); c != nullptr && c->is_wrong())
            remarks.push_back({c->voter, "voted for a worse log"});
        if (const auto* c = std::get_if<LostEntryClaim>(&claim); c != nullptr && c->is_certain)
            remarks.push_back({c->node, fmt::format("lost entry {}", c->entry.index.value)});
        if (const auto* c = std::get_if<UnconfirmedLeaderClaim>(&claim))
            remarks.push_back({c->node, "outdated leader"});
        if (const auto* c = std::get_if<RepeatedExecutionClaim>(&claim))
            remarks.push_back({c->server, "applied it twice"});
    }
    return remarks;
}

}  // namespace whitewater::kv
