// Reorders a stretch of the order as a small history of its own.
//
// Everything before the stretch remains before it, and what comes after the stretch remains after
// it. The result is a linearization of the whole, because
// - real-time order is kept between the mismatch and the rest: the mismatch was called before
//   anything after the stretch returned, and it returned after everything before the stretch was
//   called;
// - whatever follows the stretch finds the same value as before, because an extra read at the end
//   of the stretch requires it.
//
// Maybes that have no place yet may get one in the stretch if they were called before the mismatch
// returned. Everything after the stretch returned later than that.
#include "kv/linearizability/search/search.hpp"

#include <algorithm>

namespace whitewater::linearizability {
namespace {

// If there are more mismatches than this, they are not inserted one by one.
constexpr std::size_t max_mismatches = 200;
// How far the stretch extends beyond the places where the mismatch may be, at first and at most.
constexpr std::size_t min_margin = 16;
constexpr std::size_t max_margin = 256;
// At most this many maybes without a place may get one to make room for a mismatch.
constexpr std::size_t max_maybes = 8;
constexpr std::uint64_t steps_for_stretch = 20'000;
constexpr std::uint64_t memory_for_stretch = 50'000'000;

class Insertion {
  public:
    Insertion(const KeyHistory& history, std::vector<Item>& order, SearchBudget& budget)
        : history_(history), items_(history.items), order_(order), budget_(budget) {}

    bool insert(Item mismatch) {
        const ItemInfo& info = items_[mismatch];
        std::size_t first = order_.size();  // the first gap where it may be; `last` is the last
        while (first > 0 && items_[order_[first - 1]].returned > info.call) --first;
        std::size_t last = 0;
        while (last < order_.size() && items_[order_[last]].call < info.returned) ++last;
        if (first > last) return false;
        for (std::size_t margin = min_margin; margin <= max_margin; margin *= 4)
            if (reorder_stretch(first - std::min(first, margin),
                                std::min(last + margin, order_.size()), mismatch))
                return true;
        return false;
    }

  private:
    bool reorder_stretch(std::size_t from, std::size_t to, Item mismatch) {
        if (budget_.visits <= order_.size()) return false;
        budget_.visits -= order_.size();
        KeyHistory stretch = stretch_of(from, to, mismatch);
        SearchBudget for_stretch = budget_;
        for_stretch.steps = steps_for_stretch;
        for_stretch.memory = memory_for_stretch;
        const SearchResult found = search(stretch, for_stretch, Fitting::into_gaps);
        budget_.visits -= std::min(budget_.visits, found.visits);
        if (found.judgement != Judgement::ok) return false;
        std::vector<Item> whole(order_.cbegin(), at(from));
        for (const Item item : found.order)
            if (stretch.items[item].operation != no_item)
                whole.push_back(stretch.items[item].operation);
        whole.insert(whole.end(), at(to), order_.cend());
        order_ = std::move(whole);
        return true;
    }

    // Returns the history of the stretch. The `operation` of each item is the item in the whole
    // history, or no_item for the extra read at the end.
    KeyHistory stretch_of(std::size_t from, std::size_t to, Item mismatch) {
        KeyHistory stretch;
        const auto value = [&](ValueId id) {
            return history_.values.has_text(id) ? stretch.values.intern(history_.values.text(id))
                                                : id;
        };
        stretch.initial = stretch.values.intern_optional(held_at_start_ = value_at(from));
        stretch.has_mismatches = true;
        stretch.has_appends = history_.has_appends;
        std::vector<Item> members = unplaced_maybes(items_[mismatch].returned);
        members.insert(members.end(), at(from), at(to));
        members.push_back(mismatch);
        std::ranges::sort(members);  // musts in call order, then maybes in call order
        Position end = 0;
        for (const Item item : members) {
            ItemInfo info = items_[item];
            info.needs = value(info.needs);
            info.writes = value(info.writes);
            info.operation = item;
            stretch.items.push_back(info);
            stretch.must_count += history_.is_must(item) ? 1 : 0;
            end = std::max({end, info.call, info.returned == never_returned ? 0 : info.returned});
        }
        if (to == order_.size()) return stretch;
        held_at_end_ = value_at(to);
        const ItemInfo read_at_end{.needs = stretch.values.intern_optional(held_at_end_),
                                   .call = end + 1,
                                   .returned = end + 2,
                                   .operation = no_item};
        stretch.items.insert(
            stretch.items.begin() + static_cast<std::ptrdiff_t>(stretch.must_count), read_at_end);
        ++stretch.must_count;
        return stretch;
    }

    // Returns the latest few maybes that are not in the order and were called before `end`.
    std::vector<Item> unplaced_maybes(Position end) const {
        std::vector<bool> has_place(items_.size());
        for (const Item item : order_) has_place[item] = true;
        std::vector<Item> maybes;
        for (auto item = static_cast<Item>(items_.size()); item-- > history_.must_count;)
            if (items_[item].call < end && !has_place[item] && maybes.size() < max_maybes)
                maybes.push_back(item);
        return maybes;
    }

    // Returns the value of the key before the item at `place`.
    Value value_at(std::size_t place) const {
        std::size_t start = place;
        while (start > 0 && !items_[order_[start - 1]].writes_value()) --start;
        const ValueId value = start == 0 ? history_.initial : items_[order_[start - 1]].writes;
        Value held;
        if (history_.values.has_text(value)) held = history_.values.text(value);
        for (; start < place; ++start) {
            const ItemInfo& info = items_[order_[start]];
            if (info.effect == Effect::append)
                held = held.value_or("").append(history_.values.text(info.writes));
        }
        return held;
    }

    std::vector<Item>::const_iterator at(std::size_t place) const {
        return order_.cbegin() + static_cast<std::ptrdiff_t>(place);
    }

    const KeyHistory& history_;
    const std::vector<ItemInfo>& items_;
    std::vector<Item>& order_;
    SearchBudget& budget_;
    Value held_at_start_;  // the values of the current stretch refer to these texts
    Value held_at_end_;
};

}  // namespace

bool insert_mismatches(const KeyHistory& history, const std::vector<Item>& mismatches,
                       std::vector<Item>& order, SearchBudget& budget) {
    if (mismatches.size() > max_mismatches) return false;
    Insertion insertion(history, order, budget);
    return std::ranges::all_of(mismatches,
                               [&](Item mismatch) { return insertion.insert(mismatch); });
}

}  // namespace whitewater::linearizability
