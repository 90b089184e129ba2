// Builds the steps, checks their claims, and puts them into words.
#include "kv/explanation/explanation.hpp"

#include <algorithm>

#include "kv/explanation/builder/trace_index.hpp"
#include "kv/explanation/checker/claim_checker.hpp"
#include "kv/explanation/guest_log.hpp"
#include "kv/observe/membership.hpp"

namespace whitewater::kv {

namespace {

template <class T>
void add_new(std::vector<T>& list, const std::vector<T>& added) {
    for (const T& each : added)
        if (each != T{} && std::find(list.begin(), list.end(), each) == list.end())
            list.push_back(each);
}

Sentence sentence_of(const Step& step) {
    Sentence sentence{words_of(step), {}, {}, remarks_of(step), {}};
    for (const Claim& claim : step.claims) {
        add_new(sentence.events, events_of(claim));
        add_new(sentence.entries, entries_of(claim));
    }
    for (const Claim& claim : step.claims) {
        const auto* violation = std::get_if<ViolationClaim>(&claim);
        if (violation != nullptr && sentence.check.empty()) sentence.check = violation->check;
        if (std::holds_alternative<ContradictionClaim>(claim))
            sentence.check = name_of(raft::Check::linearizability);
    }
    return sentence;
}

// Either a lease was too long or a voter didn't respect it, and the trace can't tell which.
bool is_lease(const Claim& claim) {
    const auto* event = std::get_if<EventClaim>(&claim);
    return event != nullptr && event->record.kind == static_cast<sim::Kind>(TraceKind::leased);
}

bool shows_the_failure(const Claim& claim) {
    return std::holds_alternative<ContradictionClaim>(claim) ||
           std::holds_alternative<RefusedStartClaim>(claim) ||
           std::holds_alternative<TriggerClaim>(claim) || std::holds_alternative<WaitClaim>(claim);
}

void find_cause(const std::vector<Step>& steps, Explanation& explanation) {
    const auto has = [](const Step& step, bool (*is_it)(const Claim&)) {
        return std::any_of(step.claims.begin(), step.claims.end(), is_it);
    };
    auto cause = std::find_if(steps.begin(), steps.end(), [&](const Step& step) {
        return has(step, is_wrong_decision) || has(step, is_lease);
    });
    explanation.is_decision = cause != steps.end() && has(*cause, is_wrong_decision);
    if (explanation.is_decision)
        explanation.decision =
            explanation.sentences[static_cast<std::size_t>(cause - steps.begin())].text;
    if (cause == steps.end())
        cause = std::find_if(steps.begin(), steps.end(),
                             [&](const Step& step) { return has(step, shows_the_failure); });
    if (!steps.empty()) explanation.cause = seq_of(cause == steps.end() ? steps.back() : *cause);
}

}  // namespace

Explanation checked(const std::vector<Step>& steps, const sim::Trace& trace) {
    ClaimChecker check(trace);
    GuestLog log(trace);
    Explanation explanation;
    std::vector<Step> confirmed;
    for (const Step& step : steps) {
        if (std::optional<std::string> wrong = check.problem(step)) {
            explanation.refuted.push_back(std::move(*wrong));
            continue;
        }
        confirmed.push_back(step);
        explanation.sentences.push_back(sentence_of(step));
        if (!std::holds_alternative<RefusedStartClaim>(step.claims.front()))
            explanation.sentences.back().log = log.take_lines_of(seq_of(step));
    }
    const raft::Traits traits = traits_in(trace);
    for (Sentence& each : explanation.sentences)
        each.text = in_terms_of(traits, std::move(each.text));
    find_cause(confirmed, explanation);
    return explanation;
}

Explanation explain(const sim::Trace& trace, const DetectedViolations& detected) {
    TraceIndex index(trace);
    return checked(ExplanationBuilder(index, detected).build(), trace);
}

}  // namespace whitewater::kv
