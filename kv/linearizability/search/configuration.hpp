// The state of a search: the operations placed so far, in order, and the value that they lead to.
#pragma once

#include <cstdint>
#include <vector>

#include "kv/linearizability/history/key_history.hpp"
#include "kv/linearizability/search/demand.hpp"
#include "kv/linearizability/search/linked_order.hpp"

namespace whitewater::linearizability {

// How to treat mismatches when configurations are compared. A mismatch is a failed cas that doesn't
// say what it found. Nearly every value satisfies it, so it almost never matters. But it breaks the
// rules by which configurations count as equivalent; see is_value_dead(). `optimistic` assumes that
// every value satisfies every mismatch. An order that is found this way is still correct, but an
// existing order may be missed.
enum class MismatchRule : std::uint8_t { exact, optimistic };

// The beginning of a linearization of one key. It grows by place() and shrinks by undo_to().
//
// An unplaced item is *ready* if it may come next: no unplaced must had returned before it was
// called. In other words, it was called before due() returned.
class Configuration {
  public:
    // Both arguments must outlive this object. `twins` comes from number_twins(). Appends add
    // values to the history.
    Configuration(KeyHistory& history, const std::vector<std::uint32_t>& twins, MismatchRule rule);

    ValueId value() const { return value_; }
    std::size_t placed_count() const { return trail_.size(); }
    Item placed(std::size_t at) const { return trail_[at].item; }
    bool is_placed(Item item) const { return (placed_[item >> 6] >> (item & 63) & 1) != 0; }
    // Returns how many maybes with the same effect as this one are placed.
    std::uint32_t placed_twins_of(Item maybe) const { return placed_twins_[twins_[maybe]]; }
    bool is_complete() const { return by_return_.is_empty(); }

    // Returns the unplaced must that returns first.
    //
    // REQUIRES: !is_complete().
    Item due() const { return by_return_.first(); }
    // Returns the unplaced must that returns first among those that need a certain value, or
    // no_item.
    Item next_reader() const { return readers_.is_empty() ? no_item : readers_.first(); }
    // first() and after() iterate over the unplaced musts in call order. They return no_item at the
    // end.
    Item first() const { return item_or_none(by_call_.first()); }
    Item after(Item item) const { return item_or_none(by_call_.after(item)); }

    // Returns true if the store would now answer `item` as it did.
    bool is_legal(Item item) const;

    // Appends `item` to the order.
    //
    // REQUIRES: `item` is unplaced, ready, and legal. If it is a maybe, all its twins among the
    // maybes that were called earlier are placed.
    void place(Item item);
    // Undoes all placements except the first `count`.
    void undo_to(std::size_t count);

    // Places every must that is ready, legal, and changes nothing. Waiting never helps: in any
    // completion of this order, such an item can move here, where it is legal, respects real-time
    // order, and blocks no other item.
    void place_ready_reads();

    // Returns true if the current value is *dead*: no unplaced item can use it before the next
    // write. Then any other dead value would do as well.
    //
    // An item that was called after some unplaced write had returned can use neither the current
    // value nor what is appended to it, because that write comes first. While mismatches are
    // unplaced, the exact rule calls no value dead: a value that nobody needs can still violate a
    // mismatch.
    bool is_value_dead() const;

    // Returns true if no unplaced item can use what `write` wrote, however late the write is
    // placed.
    //
    // REQUIRES: `write` was placed last, except for what place_ready_reads() placed after it.
    bool is_used_up(Item write) const;

    // Returns true if the maybe could help any unplaced item. If not, there is no need to place it,
    // or to remember whether it was placed.
    bool is_useful(Item maybe) const { return !ignores_mismatches() || demand_.is_useful(maybe); }

    // Returns true if some reader can never get the value that it needs: the key doesn't hold it,
    // and nobody is left to write it. This quick test doesn't find every such case.
    bool is_dead_end() const { return is_dead_end_; }

    // Appends the memoization key of this configuration. Configurations with equal keys have the
    // same completions. The key consists of
    // - the placed musts;
    // - the number of placed maybes, by twin, without those that are no longer useful (among twins,
    //   the one that was called first is placed first);
    // - the value, unless it is dead.
    void append_memo_key(std::vector<std::uint64_t>& words) const;

  private:
    struct Placement {
        Item item;
        Item must_limit_before;
        ValueId value_before;
        Slots reachable_before;
        bool was_dead_end;
    };

    bool is_needed_before(ValueId value, Position end) const;
    Item item_or_none(std::uint32_t member) const {
        return member == by_call_.end() ? no_item : member;
    }
    void change_value(Item item);
    void flip(Item item) { placed_[item >> 6] ^= std::uint64_t{1} << (item & 63); }
    bool ignores_mismatches() const {
        return mismatches_ == 0 || rule_ == MismatchRule::optimistic;
    }

    KeyHistory& history_;
    MismatchRule rule_;
    ValueId value_;
    std::vector<Placement> trail_;
    std::vector<std::uint64_t> placed_;  // one bit per item
    const std::vector<std::uint32_t>& twins_;
    std::vector<std::uint32_t> placed_twins_;  // by twin: how many maybes are placed
    std::vector<Item> first_of_twins_;   // for each kind of twins: the maybe that was placed first
    Item must_limit_ = 0;                // every placed must is below this
    LinkedOrder by_call_;                // unplaced musts
    LinkedOrder by_return_;              // unplaced musts
    LinkedOrder readers_;                // unplaced musts that need a certain value, by return
    LinkedOrder writers_;                // unplaced musts that write a value, by return
    LinkedOrder readers_of_;             // see readers_by_value()
    std::vector<Position> last_chance_;  // see last_chances()
    Demand demand_;
    Slots reachable_;  // what the current value can still become
    bool is_dead_end_ = false;
    std::uint32_t mismatches_ = 0;  // number of unplaced mismatches
};

}  // namespace whitewater::linearizability
