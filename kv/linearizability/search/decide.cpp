// Tries the methods in the order of their cost.
#include "kv/linearizability/search/decide.hpp"

#include <algorithm>
#include <utility>

#include "kv/linearizability/blocks/blocks.hpp"
#include "kv/linearizability/search/search.hpp"

namespace whitewater::linearizability {

Decision decide(KeyHistory& history, const SearchBudget& budget) {
    Decision decision;
    BlocksResult blocks = judge_by_blocks(history, budget);
    decision.visits = blocks.visits;
    if (blocks.finding != BlocksResult::Finding::not_applicable) {
        const bool ok = blocks.finding == BlocksResult::Finding::ok;
        decision.judgement = ok ? Judgement::ok : Judgement::not_linearizable;
        decision.order = std::move(blocks.order);
        decision.core = std::move(blocks.core);
        return decision;
    }
    decision.path = Path::search;
    SearchBudget rest = budget;
    rest.visits -= std::min(rest.visits, blocks.visits);
    if (rest.visits == 0 || (budget.should_stop && budget.should_stop())) return decision;
    const bool is_only_mismatches = !blocks.unplaced.empty();
    if (is_only_mismatches && insert_mismatches(history, blocks.unplaced, blocks.order, rest)) {
        decision.visits = budget.visits - rest.visits;
        decision.judgement = Judgement::ok;
        decision.order = std::move(blocks.order);
        return decision;
    }
    SearchResult found = search(history, rest);
    decision.judgement = found.judgement;
    decision.order = std::move(found.order);
    decision.frontier = found.frontier;
    decision.steps = found.steps;
    decision.visits = budget.visits - rest.visits + found.visits;
    return decision;
}

}  // namespace whitewater::linearizability
