// Puts steps into words, with the sentences about failures and operations.
#include "scenarios/explain/claims/words.hpp"

#include <fmt/format.h>

#include <optional>
#include <tuple>

#include "kv/cluster/observers/phrases.hpp"
#include "kv/cluster/observers/trace_words.hpp"
#include "kv/store/trace_schema.hpp"
#include "scenarios/explain/claims/sentences.hpp"
#include "sim/base/text.hpp"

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

// Sentences about what went wrong: violations, wrong answers, and failed steps of the scenario.

namespace {

std::string with_period(const std::string& text) {
    return text.ends_with('.') ? text : text + ".";
}

}  // namespace

std::string sentence(const ViolationClaim& claim) {
    constexpr std::array starts{"The run violated the invariant", "The run violated the property",
                                "The run also violated"};
    return fmt::format("{} \"{}\": {}",
                       name_in<ViolationClaim::Place::further>(starts, claim.place),
                       spaced(claim.check), with_period(claim.sentence));
}

std::string sentence(const TriggerClaim& claim) {
    std::string text =
        fmt::format("{} had just received a message from {} ({}, term {}), sent {} earlier.",
                    name_of(claim.node), name_of(claim.from), spaced(raft::name_of(claim.kind)),
                    claim.term, span_text(claim.age));
    if (claim.overtaken_by != 0) text += " A later message of this kind had overtaken it.";
    if (claim.first_arrival != 0)
        text += " It was a duplicate: the same message had arrived before.";
    return text;
}

std::string sentence(const ContradictionClaim& claim) {
    const char* others = claim.core.size() < 2 ? "" : " with the others";
    return fmt::format("This answer cannot be linearized{}: {}", others,
                       with_period(claim.sentence));
}

std::string sentence(const UnnoticedClaim& claim) {
    const std::string after =
        claim.after == Duration{} ? "" : ", " + span_text(claim.after) + " after the violation";
    if (claim.lost_writes == 0)
        return fmt::format("No client received a wrong answer before the run ended{}.", after);
    const std::uint64_t others = claim.lost_writes - 1;
    const std::string more =
        others == 0 ? ""
                    : fmt::format(" The same is true of {} {} that had been acknowledged earlier.",
                                  others, plural("write", others));
    return fmt::format(
        "All answers were still linearizable when the run ended{}. But {} "
        "had acknowledged {}, and no {} had that write at the end.{}",
        after, name_of(claim.server), operation_text(claim.client, claim.request),
        claim.is_certain ? "server" : "running server", more);
}

std::string sentence(const VerdictClaim& claim) {
    return fmt::format("The run failed: {}", with_period(claim.verdict));
}

std::string sentence(const UnfinishedLoadClaim& claim) {
    const std::string answers =
        claim.answered == 0
            ? std::string("no operation completed")
            : fmt::format("{} {} completed, the last one {} before the deadline", claim.answered,
                          plural("operation", claim.answered), span_text(claim.before));
    return fmt::format(
        "The load was scheduled to run until {}, and no step stopped it, but '{}' waited only "
        "until "
        "{}. In that time, {}.",
        to_text(claim.until), claim.waited, to_text(claim.deadline), answers);
}

// Sentences about the operations of clients: their order, and whether they took effect.

std::string sentence(const PrecedesClaim& claim) {
    const std::string later =
        fmt::format("{} called {}", name_of(claim.later_client), quoted_request(claim.later));
    const std::string earlier =
        claim.earlier_client == claim.later_client && !is_final_label(claim.earlier)
            ? "its " + quoted_request(claim.earlier)
            : operation_text(claim.earlier_client, claim.earlier);
    if (claim.between.us == 0)
        return fmt::format("{} at the instant when {} returned, but after it.", later, earlier);
    return fmt::format("{} {} after {} had returned.", later, span_text(claim.between), earlier);
}

std::string sentence(const FateClaim& claim) {
    const std::string operation = operation_text(claim.client, claim.request);
    switch (claim.fate) {
        case FateClaim::Fate::took_effect:
            return fmt::format("{} took effect when {} executed it as {}.", operation,
                               name_of(claim.server), name(claim.entry));
        case FateClaim::Fate::lost:
            return fmt::format(
                "The last copy of {}, which a leader had appended as {}, was gone. The operation "
                "never took effect.",
                operation, name(claim.entry));
        case FateClaim::Fate::pending:
            break;
    }
    if (claim.proposed == 0)
        return fmt::format(
            "When the run ended, {} had not taken effect, because no leader had appended it to its "
            "log.",
            operation);
    return fmt::format(
        "When the run ended, {} had not taken effect. A leader had appended it as {}, but no "
        "server had executed it.",
        operation, name(claim.entry));
}

std::string sentence(const RetryClaim& claim) {
    const std::string client = name_of(claim.client);
    const std::string server = name_of(claim.server);
    std::string text =
        fmt::format("{} sent {} again, to {}, because {} had not answered for {}.", client,
                    quoted_request(claim.request),
                    claim.next == claim.server ? "the same server" : name_of(claim.next), server,
                    span_text(claim.waited));
    if (claim.lost != 0) text += fmt::format(" {}'s answer had been lost.", server);
    return text;
}

std::string sentence(const RepeatedExecutionClaim& claim) {
    std::string text = fmt::format(
        "{} took effect again when {} executed it as {}. It had already taken effect as {}",
        operation_text(claim.client, claim.request), name_of(claim.server), name(claim.entry),
        name(claim.first_entry));
    if (claim.between != 0)
        text += fmt::format(", followed by {} as {}",
                            operation_text(claim.between_client, claim.between_request),
                            name(claim.between_entry));
    return text + ".";
}

}  // namespace whitewater::kv
