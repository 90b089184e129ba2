// Finds what the first wrong answer contradicts, by forgetting all answers that aren't needed.
#include "kv/linearizability/explain/reduction.hpp"

#include <algorithm>
#include <utility>

#include "kv/linearizability/explain/observed.hpp"
#include "kv/linearizability/search/search.hpp"

namespace whitewater::linearizability {

namespace {

// Up to this many superseded writes are listed like all other operations.
constexpr std::size_t max_superseded_in_core = 20;

using Indices = std::vector<std::uint32_t>;  // of operations; ascending, so in call order
using Iterator = Indices::const_iterator;

bool contains(const Indices& indices, std::uint32_t index) {
    return std::ranges::binary_search(indices, index);
}

class Reduction {
  public:
    Reduction(TurningPoint turn, std::string_view key, BudgetedChecker& checker)
        : checker_(checker), key_(key) {
        reduced_.is_minimal = turn.unplaced.size() == 1;
        kept_ = turn.until_culprit.refs;
        reduced_.turn = std::move(turn);
    }

    Reduced run() {
        forget_all_but_conflicting();
        set_aside_superseded();
        forget_reads();
        forget_writes();
        forget_superseded();
        for (const OperationRef& ref : kept_)
            if (is_recorded_answer(ref)) reduced_.core.push_back(ref.operation);
        const bool are_few = superseded_.size() <= max_superseded_in_core;
        Indices& listed = are_few ? reduced_.core : reduced_.superseded;
        for (const OperationRef& ref : superseded_) listed.push_back(ref.operation);
        std::ranges::sort(reduced_.core);
        reduced_.visits = checker_.visits();
        return std::move(reduced_);
    }

  private:
    const Operation& operation(std::uint32_t index) const { return checker_.operation(index); }
    bool is_recorded_answer(const OperationRef& ref) const {
        return is_recorded(ref, operation(ref.operation));
    }

    // Forgets everything but the operations that are known to contradict each other.
    void forget_all_but_conflicting() {
        const Indices& conflicting = reduced_.turn.conflicting;
        Indices others;
        for (const OperationRef& ref : kept_)
            if (is_recorded_answer(ref) && !contains(conflicting, ref.operation))
                others.push_back(ref.operation);
        if (!conflicting.empty()) forget(others.begin(), others.end());
    }

    template <class Is>
    Indices recorded(Is is) const {
        Indices answers;
        for (const OperationRef& ref : kept_)
            if (is_recorded_answer(ref) && ref.operation != reduced_.turn.culprit &&
                is(ref.operation))
                answers.push_back(ref.operation);
        return answers;
    }

    // Forgets reads first. So if writes alone contradict the culprit, the core consists of them.
    void forget_reads() {
        forget_unneeded(recorded([&](std::uint32_t index) { return is_read(operation(index)); }));
        set_aside_superseded();
    }

    // Forgets writes. When a write that superseded others is forgotten, these have to be examined,
    // too.
    void forget_writes() {
        Indices needed;
        while (true) {
            const Indices candidates = recorded([&](std::uint32_t index) {
                return !is_read(operation(index)) && !contains(needed, index);
            });
            if (candidates.empty()) return;
            const Indices found = forget_unneeded(candidates);
            needed.append_range(found);
            std::ranges::sort(needed);
        }
    }

    // Forgets as many candidates as possible and returns those that are needed. Most of what
    // contradicts the culprit happened shortly before it, and small histories are quick to check.
    // So this first tries to forget all but the latest few.
    Indices forget_unneeded(Indices candidates) {
        for (std::size_t keep = 0; keep < candidates.size(); keep = 4 * keep + 2) {
            const auto latest = candidates.cend() - static_cast<std::ptrdiff_t>(keep);
            if (!forget(candidates.cbegin(), latest)) continue;
            candidates.erase(candidates.cbegin(), latest);
            break;
        }
        return forget_in_parts(std::move(candidates));
    }

    // Tries to forget half of them at a time, then a quarter, and so on.
    Indices forget_in_parts(Indices candidates) {
        for (std::size_t size = (candidates.size() + 1) / 2; size > 0; size /= 2) {
            Indices needed;
            for (std::size_t from = 0; from < candidates.size(); from += size) {
                const std::size_t to = std::min(from + size, candidates.size());
                const auto begin = candidates.cbegin() + static_cast<std::ptrdiff_t>(from);
                const auto end = candidates.cbegin() + static_cast<std::ptrdiff_t>(to);
                if (!forget(begin, end)) needed.insert(needed.end(), begin, end);
            }
            candidates = std::move(needed);
        }
        return candidates;
    }

    // Forgets superseded writes value by value. Once forgotten, such a write may come anywhere, as
    // far as the other operations can tell. So among equal writes, it doesn't matter which are
    // forgotten, only how many.
    void forget_superseded() {
        Indices unneeded;
        std::vector<Indices> groups;
        group_superseded(unneeded, groups);
        if (!unneeded.empty() && !forget(unneeded.cbegin(), unneeded.cend()))
            groups.push_back(std::move(unneeded));
        for (Indices& group : groups) forget_most_of(std::move(group));
    }

    // Groups superseded writes by the value that they leave. If no other operation needs that
    // value, they are `unneeded`.
    void group_superseded(Indices& unneeded, std::vector<Indices>& groups) const {
        std::vector<Value> seen;
        for (const OperationRef& ref : kept_)
            if (shows_value(operation(ref.operation)) ||
                operation(ref.operation).request.kind == Kind::cas)
                seen.push_back(value_shown(operation(ref.operation)));
        std::ranges::sort(seen);
        seen.erase(std::ranges::unique(seen).begin(), seen.end());
        groups.resize(seen.size());
        for (const OperationRef& ref : superseded_) {
            const RequestView& request = operation(ref.operation).request;
            const Value left = request.kind == Kind::put ? Value(request.argument) : Value();
            const auto at = std::ranges::lower_bound(seen, left);
            const bool is_seen = at != seen.end() && *at == left;
            (is_seen ? groups[static_cast<std::size_t>(at - seen.begin())] : unneeded)
                .push_back(ref.operation);
        }
    }

    void forget_most_of(Indices group) {
        if (group.empty() || forget(group.cbegin(), group.cend())) return;
        bool is_growing = true;
        for (std::size_t size = 1; !group.empty();) {
            size = std::min(size, group.size());
            const auto end = group.cbegin() + static_cast<std::ptrdiff_t>(size);
            if (forget(group.cbegin(), end)) {
                group.erase(group.cbegin(), end);
                if (is_growing) size *= 2;
            } else {
                if (size == 1) return;
                is_growing = false;
                size /= 2;
            }
        }
    }

    // Forgets the outcomes of these operations if the rest still has no linearization. Returns true
    // if it did.
    //
    // REQUIRES: the operations are in call order.
    bool forget(Iterator from, Iterator to) {
        if (checker_.is_spent()) return give_up(from, to);
        const bool touches_superseded = std::any_of(from, to, [&](std::uint32_t index) {
            return index == superseded_by_ ||
                   std::ranges::binary_search(superseded_, index, {}, &OperationRef::operation);
        });
        std::vector<OperationRef> refs = touches_superseded ? all_refs() : kept_;
        for (OperationRef& ref : refs)
            if (std::binary_search(from, to, ref.operation))
                ref.outcome = OperationRef::Outcome::forgotten;
        std::erase_if(refs, [&](const OperationRef& ref) {
            return ref.outcome == OperationRef::Outcome::forgotten &&
                   is_read(operation(ref.operation));
        });
        SupersededSplit split = split_superseded(checker_.history(), std::move(refs));
        KeyHistory key = key_history(checker_.history(), {key_, split.kept});
        drop_bystanders(key);
        const Decision found = checker_.check(key);
        if (found.judgement == Judgement::undecided) return give_up(from, to);
        if (found.judgement != Judgement::not_linearizable) return false;
        keep_only(key, split.kept);
        if (touches_superseded) superseded_.clear();
        set_aside(std::move(split));
        return true;
    }

    std::vector<OperationRef> all_refs() const {
        std::vector<OperationRef> all(kept_.size() + superseded_.size());
        std::ranges::merge(kept_, superseded_, all.begin(), {}, &OperationRef::operation,
                           &OperationRef::operation);
        return all;
    }

    void set_aside_superseded() {
        set_aside(split_superseded(checker_.history(), std::move(kept_)));
    }

    void set_aside(SupersededSplit split) {
        kept_ = std::move(split.kept);
        if (split.by == no_item) return;
        superseded_by_ = split.by;
        superseded_.append_range(split.superseded);
        std::ranges::sort(superseded_, {}, &OperationRef::operation);
    }

    // Records that the budget ran out. The core may then not be minimal, but only if the question
    // was about a single answer.
    bool give_up(Iterator from, Iterator to) {
        if (to - from == 1) reduced_.is_minimal = false;
        return false;
    }

    // Removes the operations that are not in `key`. What nobody needs now, nobody will need when
    // more is forgotten.
    static void keep_only(const KeyHistory& key, std::vector<OperationRef>& refs) {
        Indices operations;
        for (const ItemInfo& item : key.items) operations.push_back(item.operation);
        std::ranges::sort(operations);
        std::erase_if(
            refs, [&](const OperationRef& ref) { return !contains(operations, ref.operation); });
    }

    BudgetedChecker& checker_;
    const std::string_view key_;
    std::vector<OperationRef> kept_;
    std::vector<OperationRef> superseded_;   // by superseded_by_, or by writes that it supersedes
    std::uint32_t superseded_by_ = no_item;  // the latest write that superseded some
    Reduced reduced_;
};

}  // namespace

Reduced reduce(const History& history, const BadKey& bad, const SearchBudget& budget) {
    BudgetedChecker checker(history, bad.operations.refs.size(), budget);
    return Reduction(find_turning_point(bad, checker), bad.operations.key, checker).run();
}

// Finds the first answer, then the last write before it, and then the writes that this supersedes.

namespace {

bool only_writes(const Operation& operation) {
    return operation.request.kind == Kind::put || operation.request.kind == Kind::remove;
}

}  // namespace

SupersededSplit split_superseded(const History& history, std::vector<OperationRef> refs) {
    const std::vector<Operation>& operations = history.operations();
    Position first_answer = never_returned;
    for (const OperationRef& ref : refs) {
        const Operation& operation = operations[ref.operation];
        if (operation.request.kind == Kind::append) return {std::move(refs), {}, no_item};
        if (first_answer == never_returned && is_recorded(ref, operation) &&
            !only_writes(operation))
            first_answer = operation.call_position;
    }
    SupersededSplit split;
    Position last_call = 0;
    for (const OperationRef& ref : refs) {
        const Operation& operation = operations[ref.operation];
        if (operation.call_position >= first_answer) break;
        if (!is_recorded(ref, operation) || !only_writes(operation) ||
            operation.return_position >= first_answer)
            continue;
        last_call = operation.call_position;
        split.by = ref.operation;
    }
    for (const OperationRef& ref : refs) {
        const Operation& operation = operations[ref.operation];
        const bool is_superseded = is_recorded(ref, operation) && only_writes(operation) &&
                                   operation.return_position < last_call;
        (is_superseded ? split.superseded : split.kept).push_back(ref);
    }
    if (split.superseded.empty()) split.by = no_item;
    return split;
}

}  // namespace whitewater::linearizability
