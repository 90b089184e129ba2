// Builds the steps, checks their claims, and puts them into words.
#include "kv/explanation/explanation.hpp"

#include <algorithm>

#include "kv/explanation/builder/trace_index.hpp"
#include "kv/explanation/checker/claim_checker.hpp"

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
    if (const auto* violation = std::get_if<ViolationClaim>(&step.claims.front()))
        sentence.check = violation->check;
    for (const Claim& claim : step.claims)
        if (std::holds_alternative<ContradictionClaim>(claim))
            sentence.check = name_of(raft::Check::linearizability);
    return sentence;
}

sim::Seq cause_in(const std::vector<Sentence>& sentences) {
    for (const Sentence& sentence : sentences)
        if (!sentence.check.empty()) return sentence.events.front();
    return sentences.empty() ? 0 : sentences.back().events.front();
}

}  // namespace

Explanation checked(const std::vector<Step>& steps, const sim::Trace& trace) {
    ClaimChecker check(trace);
    Explanation explanation;
    for (const Step& step : steps) {
        if (std::optional<std::string> wrong = check.problem(step))
            explanation.refuted.push_back(std::move(*wrong));
        else
            explanation.sentences.push_back(sentence_of(step));
    }
    explanation.cause = cause_in(explanation.sentences);
    return explanation;
}

Explanation explain(const sim::Trace& trace, const DetectedViolations& detected) {
    TraceIndex index(trace);
    return checked(ExplanationBuilder(index, detected).build(), trace);
}

}  // namespace whitewater::kv
