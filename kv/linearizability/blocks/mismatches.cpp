// Finds a gap in the order for each mismatch.
//
// Gap g comes after the first g items of the order. A mismatch may be there under two conditions:
// none of these items was called after the mismatch returned, and none of the others returned
// before the mismatch was called. Mismatches are placed in call order, each in the first gap that
// is suitable. A mismatch never comes before another one that had returned when it was called.
#include "kv/linearizability/blocks/blocks.hpp"

#include <algorithm>

namespace whitewater::linearizability {
namespace {

class MismatchPlacer {
  public:
    MismatchPlacer(KeyHistory& history, const std::vector<Item>& order)
        : items_(history.items), order_(order), latest_call_(order.size() + 1) {
        first_return_.assign(order.size() + 1, never_returned);
        value_.assign(order.size() + 1, history.initial);
        changes_at_.assign(order.size() + 1, order.size());
        for (std::size_t i = 0; i < order.size(); ++i) {
            const ItemInfo& info = items_[order[i]];
            latest_call_[i + 1] = std::max(latest_call_[i], info.call);
            value_[i + 1] = value_after(info, value_[i], history.values);
        }
        for (std::size_t i = order.size(); i-- > 0;) {
            const ItemInfo& info = items_[order[i]];
            first_return_[i] = std::min(first_return_[i + 1], info.returned);
            changes_at_[i] = info.changes_nothing() ? changes_at_[i + 1] : i;
        }
        for (Item item = 0; item < history.must_count; ++item)
            if (items_[item].effect == Effect::mismatch) mismatches_.push_back({item});
    }

    void place_all() {
        std::vector<std::size_t> by_return(mismatches_.size());
        for (std::size_t i = 0; i < mismatches_.size(); ++i) by_return[i] = i;
        std::ranges::sort(by_return, {}, [&](std::size_t index) {
            return items_[mismatches_[index].item].returned;
        });
        std::size_t next = 0;
        std::size_t gap = 0;  // the remaining mismatches can't be before this gap
        for (Mismatch& mismatch : mismatches_) {
            const ItemInfo& info = items_[mismatch.item];
            while (first_return_[gap] < info.call) ++gap;
            for (; items_[mismatches_[by_return[next]].item].returned < info.call; ++next)
                gap = std::max(gap, mismatches_[by_return[next]].gap);
            std::size_t place = gap;
            while (place < order_.size() && value_[place] == info.needs)
                place = changes_at_[place] + 1;
            mismatch.has_place = place <= order_.size() && value_[place] != info.needs &&
                                 latest_call_[place] <= info.returned;
            if (mismatch.has_place) mismatch.gap = place;
        }
    }

    // Removes and returns the mismatches that have no place.
    std::vector<Item> take_unplaced() {
        std::vector<Item> unplaced;
        for (const Mismatch& mismatch : mismatches_)
            if (!mismatch.has_place) unplaced.push_back(mismatch.item);
        std::erase_if(mismatches_, [](const Mismatch& mismatch) { return !mismatch.has_place; });
        return unplaced;
    }

    std::vector<Item> merged() {
        std::ranges::stable_sort(mismatches_, {}, &Mismatch::gap);
        std::vector<Item> all;
        all.reserve(order_.size() + mismatches_.size());
        auto mismatch = mismatches_.begin();
        for (std::size_t gap = 0; gap <= order_.size(); ++gap) {
            for (; mismatch != mismatches_.end() && mismatch->gap == gap; ++mismatch)
                all.push_back(mismatch->item);
            if (gap < order_.size()) all.push_back(order_[gap]);
        }
        return all;
    }

  private:
    static ValueId value_after(const ItemInfo& info, ValueId before, Values& values) {
        if (info.changes_nothing()) return before;
        return info.effect == Effect::append ? values.append(before, info.writes) : info.writes;
    }

    struct Mismatch {
        Item item;
        std::size_t gap = 0;
        bool has_place = false;
    };

    const std::vector<ItemInfo>& items_;
    const std::vector<Item>& order_;
    std::vector<Position> latest_call_;    // by gap: the latest call before it
    std::vector<Position> first_return_;   // by gap: the first return after it
    std::vector<ValueId> value_;           // by gap: the value there
    std::vector<std::size_t> changes_at_;  // by gap: the next item that may change the value
    std::vector<Mismatch> mismatches_;
};

}  // namespace

std::vector<Item> place_mismatches(KeyHistory& history, std::vector<Item>& order) {
    MismatchPlacer placer(history, order);
    placer.place_all();
    std::vector<Item> unplaced = placer.take_unplaced();
    order = placer.merged();
    return unplaced;
}

}  // namespace whitewater::linearizability
