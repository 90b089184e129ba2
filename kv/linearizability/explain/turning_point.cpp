// Finds the first wrong answer between two bounds: a moment for which an order is known, and a
// later one for which there certainly is none.
//
// A linearizable history was linearizable at every earlier moment, too. So a check of the history
// up to any moment moves one of the bounds. With a hundred thousand answers, checking all of them
// is expensive. Two cheaper checks usually suffice:
// - To show that there is an order, extend a known one. Only its end has to be found.
// - To show that there is none, check the last few answers with all the writes before them. Most of
//   these writes are superseded.
#include "kv/linearizability/explain/reduction.hpp"

#include <algorithm>
#include <utility>

#include "kv/linearizability/search/search.hpp"

namespace whitewater::linearizability {
namespace {

class Narrowing {
  public:
    Narrowing(const BadKey& bad, BudgetedChecker& checker)
        : all_(bad.operations), checker_(checker) {
        for (const OperationRef& ref : all_.refs) {
            if (is_answered(operation(ref.operation))) answers_.push_back(ref.operation);
            has_appends_ |= operation(ref.operation).request.kind == Kind::append;
        }
        std::ranges::sort(answers_, {},
                          [&](std::uint32_t answer) { return operation(answer).return_position; });
        bad_ = answers_.size();
    }

    TurningPoint run(const KeyHistory& key, const Decision& decision) {
        if (decision.core.empty()) {
            if (!decision.order.empty()) use_order(key, decision);
            search_from(std::max(count_before(decision.frontier), good_ + 1));
        } else {
            use_core(key, decision.core);
            search_from_core();
        }
        bisect();
        found_.culprit = answers_[bad_ - 1];
        found_.until_culprit = until(bad_);
        for (std::size_t i = bad_; i > good_; --i) found_.unplaced.push_back(answers_[i - 1]);
        return std::move(found_);
    }

  private:
    const Operation& operation(std::uint32_t index) const { return checker_.operation(index); }

    // Returns the operations as they were when the first `count` answers had arrived.
    KeyOperations until(std::size_t count) const {
        KeyOperations operations{all_.key, {}};
        const Position end = operation(answers_[count - 1]).return_position;
        for (const OperationRef& ref : all_.refs) {
            const Operation& each = operation(ref.operation);
            if (each.call_position > end) break;
            const bool returned = each.return_position <= end;
            operations.refs.push_back({ref.operation, returned ? OperationRef::Outcome::as_recorded
                                                               : OperationRef::Outcome::forgotten});
        }
        checker_.spend(operations.refs.size());
        return operations;
    }

    // Returns how many answers had arrived before `end`.
    std::size_t count_before(Position end) const {
        const auto at = std::ranges::lower_bound(answers_, end, {}, [&](std::uint32_t answer) {
            return operation(answer).return_position;
        });
        return static_cast<std::size_t>(at - answers_.begin());
    }

    // Checks moments near the guess first, then at larger and larger distances.
    void search_from(std::size_t guess) {
        std::size_t count = std::max<std::size_t>(guess, 1);
        for (std::size_t distance = 1; count > good_ && count < bad_ && probe(count); distance *= 2)
            count = count == good_ ? count + distance : count - std::min(count, distance);
    }

    // A core proves that the history is bad once its last answer has arrived. Usually that is the
    // first wrong answer, so this checks the moment before it.
    void search_from_core() {
        for (int attempts = 0; attempts < 4 && bad_ - good_ > 1; ++attempts)
            if (!probe(bad_ - 1)) return;
    }

    void bisect() {
        while (bad_ - good_ > 1 && probe(good_ + (bad_ - good_) / 2)) {
        }
    }

    // Checks whether the history was linearizable when the first `count` answers had arrived, and
    // moves good_ or bad_. Returns false if that is too hard to find out.
    bool probe(std::size_t count) {
        for (const std::size_t recent : {std::size_t{64}, std::size_t{1'024}}) {
            if (found_.order.empty()) break;  // no search was needed so far
            if (refute_by_recent(recent, count) || extend_order(recent, count)) return true;
        }
        if (checker_.is_spent()) return false;
        KeyHistory key = key_history(checker_.history(), until(count));
        const Decision found = checker_.check(key);
        if (found.judgement == Judgement::undecided) return false;
        (found.judgement == Judgement::ok ? good_ : bad_) = count;
        if (found.judgement == Judgement::ok)
            found_.order = operations_of(found.order, key);
        else
            use_core(key, found.core);
        return true;
    }

    // Tries to show that there is no order, from the latest answers. Leaves out earlier reads, and
    // forgets that earlier cas succeeded. That can only allow more orders.
    bool refute_by_recent(std::size_t recent, std::size_t count) {
        if (has_appends_ || count <= 2 * recent || checker_.is_spent()) return false;
        const Position start = operation(answers_[count - recent]).return_position;
        std::vector<OperationRef> refs = until(count).refs;
        std::erase_if(refs, [&](OperationRef& ref) {
            const Operation& each = operation(ref.operation);
            const bool is_early = is_answered(each) && each.return_position < start;
            if (is_early && each.request.kind == Kind::cas)
                ref.outcome = OperationRef::Outcome::forgotten;
            return is_early && is_read(each);
        });
        KeyHistory key = key_history(checker_.history(),
                                     {all_.key, split_superseded(checker_.history(), refs).kept});
        drop_bystanders(key);
        if (checker_.check(key).judgement != Judgement::not_linearizable) return false;
        bad_ = count;
        found_.conflicting.clear();
        for (const OperationRef& ref : refs)
            if (is_recorded(ref, operation(ref.operation)))
                found_.conflicting.push_back(ref.operation);
        return true;
    }

    // Tries to find an order that begins like the known one. Orders the last `dropped` operations
    // of the known order again.
    bool extend_order(std::size_t dropped, std::size_t count) {
        if (found_.order.size() <= 2 * dropped || checker_.is_spent()) return false;
        const std::size_t size = found_.order.size() - dropped;
        std::vector<bool> is_placed(checker_.history().size());
        for (std::size_t i = 0; i < size; ++i) is_placed[found_.order[i]] = true;
        KeyOperations rest = until(count);
        std::erase_if(rest.refs, [&](const OperationRef& ref) { return is_placed[ref.operation]; });
        const Value held = value_after(size);
        KeyHistory key = key_history(checker_.history(), rest);
        key.initial = key.values.intern_optional(held);
        const Decision found = checker_.check(key);
        if (found.judgement != Judgement::ok) return false;
        found_.order.resize(size);
        const std::vector<std::uint32_t> end = operations_of(found.order, key);
        found_.order.append_range(end);
        good_ = count;
        return true;
    }

    // Returns the key's value after the first `size` operations of the order.
    Value value_after(std::size_t size) const {
        std::size_t start = size;
        const auto sets = [&](const Operation& each) {
            return !is_read(each) && each.request.kind != Kind::append;
        };
        while (start > 0 && !sets(operation(found_.order[start - 1]))) --start;
        Value held = checker_.history().initial();
        if (start > 0) {
            const RequestView& request = operation(found_.order[start - 1]).request;
            held = request.kind == Kind::remove ? Value() : Value(request.argument);
        }
        for (std::size_t i = start; i < size; ++i) {
            const Operation& each = operation(found_.order[i]);
            if (each.request.kind == Kind::append)
                held = held.value_or("").append(each.request.argument);
        }
        return held;
    }

    static std::vector<std::uint32_t> operations_of(const std::vector<Item>& items,
                                                    const KeyHistory& key) {
        std::vector<std::uint32_t> operations;
        operations.reserve(items.size());
        for (const Item item : items) operations.push_back(key.items[item].operation);
        return operations;
    }

    // Takes over the order that the search found. What had been answered by then comes before what
    // was called later.
    void use_order(const KeyHistory& key, const Decision& decision) {
        good_ = count_before(decision.frontier);
        if (good_ == 0) return;
        const Position end = operation(answers_[good_ - 1]).return_position;
        for (const std::uint32_t index : operations_of(decision.order, key)) {
            const Operation& each = operation(index);
            if (each.call_position > end) return;
            const bool is_open = each.return_position > end;
            if (!is_open || !is_read(each)) found_.order.push_back(index);
        }
    }

    // Takes over items that contradict each other. The history is bad once the last of them has
    // returned.
    void use_core(const KeyHistory& key, const std::vector<Item>& core) {
        found_.conflicting.clear();
        std::size_t count = 0;
        for (const Item item : core) {
            const ItemInfo& info = key.items[item];
            found_.conflicting.push_back(info.operation);
            if (key.is_must(item)) count = std::max(count, count_before(info.returned) + 1);
        }
        std::ranges::sort(found_.conflicting);
        if (count > 0) bad_ = std::min(bad_, count);
    }

    const KeyOperations& all_;
    BudgetedChecker& checker_;
    std::vector<std::uint32_t> answers_;  // in the order of their returns
    bool has_appends_ = false;
    std::size_t good_ = 0;  // after this many answers, there is an order
    std::size_t bad_ = 0;   // after this many answers, there is none
    TurningPoint found_;
};

}  // namespace

TurningPoint find_turning_point(const BadKey& bad, BudgetedChecker& checker) {
    return Narrowing(bad, checker).run(bad.key, bad.decision);
}

}  // namespace whitewater::linearizability
