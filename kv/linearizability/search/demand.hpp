// Tracks what the unplaced operations need, and who can still provide it.
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "kv/linearizability/history/key_history.hpp"
#include "kv/linearizability/search/linked_order.hpp"

namespace whitewater::linearizability {

// Prefix sums over a fixed number of counters. Each operation takes logarithmic time (Fenwick
// 1994).
class Sums {
  public:
    explicit Sums(std::size_t size) : tree_(size + 1) {}
    void add(std::size_t at, std::uint32_t amount) {
        for (std::size_t i = at + 1; i < tree_.size(); i += i & (~i + 1)) tree_[i] += amount;
    }
    // Returns the sum of the counters before `end`.
    std::uint32_t up_to(std::size_t end) const {
        std::uint32_t sum = 0;
        for (std::size_t i = end; i > 0; i &= i - 1) sum += tree_[i];
        return sum;
    }

  private:
    std::vector<std::uint32_t> tree_;  // modulo 2^32, so adding a complement subtracts
};

// A fixed number of positions. Each operation, such as finding the smallest in a range, takes
// logarithmic time.
class Earliest {
  public:
    explicit Earliest(std::size_t size) : tree_(2 * size, never_returned) {}
    void set(std::size_t at, Position position) {
        at += tree_.size() / 2;
        tree_[at] = position;
        for (at /= 2; at > 0; at /= 2) tree_[at] = std::min(tree_[2 * at], tree_[2 * at + 1]);
    }
    Position in(std::size_t from, std::size_t to) const {
        Position earliest = never_returned;
        from += tree_.size() / 2;
        to += tree_.size() / 2;
        for (; from < to; from /= 2, to /= 2) {
            if (from % 2 == 1) earliest = std::min(earliest, tree_[from++]);
            if (to % 2 == 1) earliest = std::min(earliest, tree_[--to]);
        }
        return earliest;
    }

  private:
    std::vector<Position> tree_;  // each node: the smallest position below it; leaves come last
};

// A range of slots. Each value that an item needs has a *slot*; slots are sorted by text. From a
// value, one can reach the slots of the needed values that it can still become: itself and, if
// there are appends, all that begin with it. These slots are always adjacent.
struct Slots {
    std::uint32_t from = 0;
    std::uint32_t to = 0;
    friend bool operator==(const Slots&, const Slots&) = default;
};

class Demand {
  public:
    // The history must outlive this object.
    explicit Demand(const KeyHistory& history);

    void placed(Item item) {
        count(item, ~std::uint32_t{0});
        if (is_listed(item)) take_out(item);
    }
    // REQUIRES: of all items that are placed, `item` was placed last.
    void unplaced(Item item) {
        if (is_listed(item)) put_back(item);
        count(item, 1);
    }

    // Returns the slots that can be reached from what `item` writes. For an append, the key counts
    // as missing before it.
    Slots reachable_from(Item item) const { return reachable_from_[item]; }
    // Returns the slots that can be reached from the value at first.
    Slots reachable_initially() const;
    // Returns the slots that can be reached from a missing key.
    Slots reachable_from_none() const { return {1, history_.has_appends ? slot_count() : 2}; }
    // Returns the slots that can still be reached when `item` is appended to a value from which
    // `slots` could be reached. `length` is the length of that value.
    Slots reachable_after(Slots slots, std::size_t length, Item item) const;

    // Returns true if one of `slots` is needed by an unplaced must that was called before `end`, or
    // by an unplaced maybe.
    //
    // REQUIRES: there are appends.
    bool is_needed_before(Slots slots, Position end) const {
        if (slots.from >= slots.to) return false;
        return earliest_.in(slots.from, slots.to) < end || needed(maybe_need_, slots) > 0;
    }
    // Does the same for a missing key. It can become a text only if there is something to append.
    bool is_none_needed_before(Position end) const {
        return is_needed_before(starters_ > 0 ? reachable_from_none() : Slots{1, 2}, end);
    }

    // Returns true if an unplaced maybe needs the value.
    //
    // REQUIRES: there are no appends.
    bool is_needed_by_maybes(ValueId value) const {
        return has_maybe_needs_ && needed_by_maybes_[value] > 0;
    }

    // Returns true if an unplaced must can never get what it needs: its slot could be reached
    // `before`, can't be reached `now`, and nobody is left to write it. May return false where this
    // is hard to find out.
    bool has_unobtainable_need(Slots before, Slots now) const;
    // Does the same for each need, before anything is placed.
    bool has_unobtainable_need_initially() const;

    // Returns true if the maybe could still help an item that needs a value.
    bool is_useful(Item maybe) const;

  private:
    struct Numbering;
    Demand(const KeyHistory& history, const Numbering& numbering);
    std::uint32_t slot_count() const { return static_cast<std::uint32_t>(texts_.size()); }
    bool is_dead(Slots slots) const {
        return needed(must_need_, slots) + needed(maybe_need_, slots) == 0;
    }
    bool is_none_dead() const {
        return is_dead(starters_ > 0 ? reachable_from_none() : Slots{1, 2});
    }
    void count(Item item, std::uint32_t amount);
    bool is_listed(Item item) const {
        return history_.has_appends && history_.is_must(item) && history_.items[item].needs_value();
    }
    void take_out(Item item);
    void put_back(Item item);
    void note_earliest(std::uint32_t slot);
    std::uint32_t needed(const Sums& sums, Slots slots) const {
        return slots.from < slots.to ? sums.up_to(slots.to) - sums.up_to(slots.from) : 0;
    }
    bool is_unobtainable(std::uint32_t slot) const;
    bool has_unobtainable_need_in(Slots slots) const;
    Slots slots_of_text(std::string_view text) const;
    Slots narrowed(Slots slots, std::size_t offset, std::string_view piece) const;

    const KeyHistory& history_;
    std::vector<std::string_view> texts_;  // by slot; 0 is for impossible values, 1 for none
    std::vector<std::uint32_t> need_of_;   // by item: the slot it needs
    std::vector<Slots> reachable_from_;    // by item
    Sums must_need_;                       // unplaced musts, by the slot they need
    Sums maybe_need_;                      // unplaced maybes, likewise
    LinkedOrder needing_;                  // with appends: see needing_by_slot()
    Earliest earliest_;  // with appends, by slot: the first call of a must in needing_
    Sums writers_;       // differences: the sum up to a slot is how many unplaced items write it
    bool has_maybe_needs_ = false;
    std::vector<std::uint32_t> needed_by_maybes_;  // by value: how many unplaced maybes need it
    std::uint32_t removers_ = 0;  // number of unplaced items that make the key missing
    std::uint32_t starters_ = 0;  // number of unplaced appends that reach a slot from a missing key
};

}  // namespace whitewater::linearizability
