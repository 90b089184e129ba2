// Assembles a violation: the key, the sentence, the core, and the longest order found.
#include "kv/linearizability/explain/explain.hpp"

#include <algorithm>
#include <utility>

#include "kv/linearizability/explain/edges.hpp"
#include "kv/linearizability/explain/sentence.hpp"

namespace whitewater::linearizability {
namespace {

// For a larger core, edges are left out: there would be many, and nobody would read them.
constexpr std::size_t max_core_with_edges = 60;

// If a larger core has a sentence about two of its answers, only these are listed.
constexpr std::size_t max_core_in_full = 20;

// Moves all answers but the two of the sentence from the core to the group that need not be listed.
void list_only(std::uint32_t culprit, std::uint32_t contradicted_by, Reduced& reduced) {
    for (const std::uint32_t index : reduced.core)
        if (index != culprit && index != contradicted_by) reduced.superseded.push_back(index);
    std::sort(reduced.superseded.begin(), reduced.superseded.end());
    reduced.core = {culprit, contradicted_by};
    std::sort(reduced.core.begin(), reduced.core.end());
}

}  // namespace

Violation explain(const History& history, const BadKey& bad, const SearchBudget& budget) {
    Reduced reduced = reduce(history, bad, budget);
    const auto id = [&](std::uint32_t index) { return history.operations()[index].id; };
    Violation violation;
    violation.key = bad.operations.key;
    ViolationSentence sentence = sentence_about(history, bad.operations, reduced);
    violation.sentence = std::move(sentence.text);
    violation.headline = std::move(sentence.headline);
    violation.is_stale_read = sentence.is_stale_read;
    violation.origins = std::move(sentence.origins);
    violation.is_core_minimal = reduced.is_minimal;
    violation.visits = reduced.visits;
    const TurningPoint& turn = reduced.turn;
    if (sentence.contradicted_by && reduced.core.size() > max_core_in_full)
        list_only(turn.culprit, *sentence.contradicted_by, reduced);
    violation.core.push_back(id(turn.culprit));
    for (const std::uint32_t index : reduced.core)
        if (index != turn.culprit) violation.core.push_back(id(index));
    if (violation.core.size() <= max_core_with_edges)
        violation.edges = edges_between(history, violation.core);
    violation.superseded_count = reduced.superseded.size();
    for (const std::uint32_t index : reduced.superseded) violation.core.push_back(id(index));
    for (const std::uint32_t index : turn.order) violation.prefix.push_back(id(index));
    for (const std::uint32_t index : turn.unplaced) violation.unplaced.push_back(id(index));
    return violation;
}

}  // namespace whitewater::linearizability
