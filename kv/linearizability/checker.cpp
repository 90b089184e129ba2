// Finds the verdict on a history: tries the witness first, then decides key by key.
#include "kv/linearizability/checker.hpp"

#include <algorithm>
#include <numeric>
#include <utility>

#include "kv/linearizability/explain/sentence.hpp"
#include "kv/linearizability/history/key_history.hpp"
#include "kv/linearizability/search/decide.hpp"
#include "sim/base/check.hpp"
#include "sim/base/text.hpp"

namespace whitewater::linearizability {
namespace {

enum class WithExplanation : std::uint8_t { no, yes };

// Merges the linearizations of the keys into one. Each operation gets a linearization point: the
// latest call among itself and the operations before it in its key's order. This point comes before
// the operation's return, or else the key's order would violate real time. So if one operation
// returned before another was called, its point is earlier, whatever their keys are. Sorting by
// these points, without changing the order within a key, gives a linearization of the whole
// history.
class Merge {
  public:
    void add(const KeyHistory& key, const std::vector<Item>& order) {
        Position moment = 0;
        for (const Item item : order) {
            moment = std::max(moment, key.items[item].call);
            all_.push_back({moment, key.items[item].operation});
        }
    }

    // Sorts the points by counting them, because there are few more positions than operations.
    std::vector<OperationId> order(const History& history) const {
        Position last = 0;
        for (const Point& point : all_) last = std::max(last, point.at);
        std::vector<std::uint32_t> places(last + std::size_t{2});  // by position: where it begins
        for (const Point& point : all_) ++places[point.at + 1];
        std::partial_sum(places.begin(), places.end(), places.begin());
        std::vector<std::uint32_t> operations(all_.size());
        for (const Point& point : all_) operations[places[point.at]++] = point.operation;
        std::vector<OperationId> ids;
        ids.reserve(all_.size());
        for (const std::uint32_t each : operations) ids.push_back(history.operations()[each].id);
        return ids;
    }

  private:
    struct Point {
        Position at;
        std::uint32_t operation;
    };
    std::vector<Point> all_;
};

// Checks the keys of one history in turn.
class Check {
  public:
    Check(const History& history, SearchBudget budget)
        : history_(history), budget_(std::move(budget)) {}

    Verdict run(WithExplanation with_explanation) {
        std::vector<KeyOperations> open = split_by_key(history_);
        for (std::uint64_t budget = first_budget; !open.empty(); budget *= budget_growth) {
            if (open.size() == 1) budget = budget_.steps;
            const bool is_last = budget >= budget_.steps - verdict_.steps;
            std::vector<KeyOperations> undecided;
            for (KeyOperations& operations : open) {
                KeyHistory key = key_history(history_, operations);
                const Decision decision = judge_key(key, budget);
                if (decision.judgement == Judgement::not_linearizable) {
                    verdict_.violation.emplace().key = operations.key;
                    if (with_explanation == WithExplanation::yes)
                        verdict_.violation =
                            explain(history_, {operations, key, decision}, budget_);
                    verdict_.judgement = Judgement::not_linearizable;
                    return std::move(verdict_);
                }
                if (decision.judgement == Judgement::undecided)
                    undecided.push_back(std::move(operations));
            }
            open = std::move(undecided);
            if (is_last || (budget_.should_stop && budget_.should_stop())) break;
        }
        for (const KeyOperations& operations : open)
            verdict_.undecided_keys.emplace_back(operations.key);
        if (open.empty()) accept();
        return std::move(verdict_);
    }

  private:
    // If a search runs out of its budget, it is repeated with a larger one after the other keys had
    // their turn. So a hard key can't hide a violation on another key.
    static constexpr std::uint64_t first_budget = 100'000;
    static constexpr std::uint64_t budget_growth = 8;

    Decision judge_key(KeyHistory& key, std::uint64_t budget) {
        Decision decision = decide(key, {.steps = std::min(budget, budget_.steps - verdict_.steps),
                                         .memory = budget_.memory,
                                         .visits = budget_.visits - visits_,
                                         .should_stop = budget_.should_stop});
        verdict_.steps += decision.steps;
        visits_ += std::min(decision.visits, budget_.visits - visits_);
        verdict_.path = std::max(verdict_.path, decision.path);
        if (decision.judgement == Judgement::ok) merge_.add(key, decision.order);
        return decision;
    }

    void accept() {
        verdict_.judgement = Judgement::ok;
        verdict_.order = merge_.order(history_);
        const std::optional<OrderDefect> defect = verify_order(history_, verdict_.order);
        CHECK(!defect, "the order that was found is wrong: {} at {}", defect->reason, defect->at);
    }

    const History& history_;
    const SearchBudget budget_;
    Merge merge_;
    std::uint64_t visits_ = 0;
    Verdict verdict_;
};

}  // namespace

std::string_view name_of(Path path) {
    return name_in<Path::search>(std::array{"witness", "blocks", "search"}, path);
}

Verdict check(const History& history, const SearchBudget& budget) {
    return Check(history, budget).run(WithExplanation::yes);
}

Verdict judge(const History& history, const SearchBudget& budget) {
    return Check(history, budget).run(WithExplanation::no);
}

Verdict check(const History& history, std::span<const OperationId> witness,
              const SearchBudget& budget) {
    const std::optional<OrderDefect> defect = verify_order(history, witness);
    if (defect) {
        Verdict searched = check(history, budget);
        searched.witness_defect = defect;
        return searched;
    }
    Verdict verdict;
    verdict.judgement = Judgement::ok;
    verdict.path = Path::witness;
    verdict.order.assign_range(witness);
    return verdict;
}

}  // namespace whitewater::linearizability
