// Decides which operations a search tries next, and in which order.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string_view>
#include <vector>

#include "kv/linearizability/search/configuration.hpp"

namespace whitewater::linearizability {

// Maps texts to numbers, and finds all entries whose text is a prefix of a given text.
class PrefixIndex {
  public:
    // Adds an entry. `text` must outlive this object.
    //
    // REQUIRES: finish() has not been called.
    void add(std::string_view text, std::uint32_t number) { entries_.push_back({text, number, 0}); }
    void finish();

    // Calls visit(number) for all prefixes of `text`, the longest first, until it returns true.
    // Returns true if it did.
    //
    // REQUIRES: finish() was called after the last add().
    template <class Visit>
    bool any_prefix_of(std::string_view text, Visit visit) const {
        for (std::uint32_t at = last_up_to(text); at != nowhere; at = entries_[at].shorter)
            if (text.starts_with(entries_[at].text) && visit(entries_[at].number)) return true;
        return false;
    }

  private:
    static constexpr std::uint32_t nowhere = 0xFFFFFFFFU;
    struct Entry {
        std::string_view text;
        std::uint32_t number;
        std::uint32_t shorter;  // the closest earlier entry whose text is a prefix of this one
    };
    std::uint32_t last_up_to(std::string_view text) const;

    std::vector<Entry> entries_;  // sorted by text
};

// Maybes by kind. Maybes of one kind have the same effect and are placed in call order. So only the
// first unplaced one of each kind matters.
class Maybes {
  public:
    // Both arguments must outlive this object.
    Maybes(const KeyHistory& history, const std::vector<std::uint32_t>& twins);

    // Each function below calls visit(item) for the first unplaced maybe of certain kinds, until it
    // returns true. It returns true if that happened.
    //
    // any_of() visits all kinds.
    template <class Visit>
    bool any_of(const Configuration& configuration, Visit visit) const {
        for (std::uint32_t kind = 0; kind < kinds_.size(); ++kind)
            if (visits(kind, configuration, visit)) return true;
        return false;
    }
    // Visits appends of what follows the current value in `target`.
    //
    // REQUIRES: there are appends; this applies to the functions below, too. The value is none, or
    // `target` begins with it.
    template <class Visit>
    bool any_append(const Configuration& configuration, ValueId target, Visit visit) const {
        const ValueId value = configuration.value();
        const std::size_t length = history_.values.has_text(value) ? length_of(value) : 0;
        return appends_.any_prefix_of(text_of(target).substr(length), [&](std::uint32_t kind) {
            return visits(kind, configuration, visit);
        });
    }
    // Visits writes that work on every value: those of a prefix of `target`, and removes, after
    // which `target` can be built by appending.
    template <class Visit>
    bool any_write(const Configuration& configuration, ValueId target, Visit visit) const {
        const auto visit_kind = [&](std::uint32_t kind) {
            return visits(kind, configuration, visit);
        };
        return writes_.any_prefix_of(text_of(target), visit_kind) ||
               std::ranges::any_of(removes_, visit_kind);
    }
    // Visits cas that write a prefix of `target`, whatever they expect.
    template <class Visit>
    bool any_swap_to(const Configuration& configuration, ValueId target, Visit visit) const {
        return swaps_.any_prefix_of(text_of(target), [&](std::uint32_t kind) {
            return visits(kind, configuration, visit);
        });
    }
    // Visits cas that expect the current value.
    template <class Visit>
    bool any_enabled_swap(const Configuration& configuration, Visit visit) const {
        const ValueId value = configuration.value();
        const auto needs = [&](std::uint32_t kind) {
            return history_.items[kinds_[kind].front()].needs;
        };
        auto at = std::ranges::lower_bound(swaps_by_need_, value, {},
                                           [&](std::uint32_t kind) { return needs(kind); });
        for (; at != swaps_by_need_.end() && needs(*at) == value; ++at)
            if (visits(*at, configuration, visit)) return true;
        return false;
    }

  private:
    using Kind = std::vector<Item>;  // the maybes of one kind, in call order
    void add_to_indexes(std::uint32_t kind, const ItemInfo& info);

    template <class Visit>
    bool visits(std::uint32_t kind, const Configuration& configuration, Visit visit) const {
        const Kind& items = kinds_[kind];
        const std::uint32_t placed = configuration.placed_twins_of(items.front());
        return placed < items.size() && visit(items[placed]);
    }
    std::size_t length_of(ValueId value) const { return history_.values.length(value); }
    std::string_view text_of(ValueId value) const {
        return history_.values.has_text(value) ? history_.values.text(value) : std::string_view();
    }

    const KeyHistory& history_;
    std::vector<Kind> kinds_;
    PrefixIndex appends_;  // kinds, by what they append
    PrefixIndex writes_;   // kinds, by what they write
    PrefixIndex swaps_;    // kinds of cas, by what they write
    std::vector<std::uint32_t> swaps_by_need_;
    std::vector<std::uint32_t> removes_;  // kinds that make the key missing
};

// Everything depends on the *next reader*: of the unplaced operations that must be placed and need
// a certain value, the one that returns first. Only operations that were called before it returned
// can come before it. The unplaced ones among them are its *window*. So only a few operations
// decide whether the reader can get the value.
class Lookahead {
  public:
    // Both arguments must outlive this object.
    Lookahead(KeyHistory& history, const std::vector<std::uint32_t>& twins);

    // Examines the current configuration. Returns false if nothing in the window can give the next
    // reader what it needs. Then there is no completion.
    bool survey(const Configuration& configuration);

    // Appends the items to try next to `moves`, the most promising first. If the surveyed
    // configuration has a completion, it has one that continues with one of these items.
    //
    // REQUIRES: survey() returned true, and place_ready_reads() was called before it.
    void append_moves(const Configuration& configuration, std::vector<Item>& moves);

    // Returns how many items have been examined so far. This measures the cost of the search.
    std::uint64_t visits() const { return visits_; }

  private:
    struct Want {
        ValueId value;
        Position by;  // when the item that needs it returns
    };
    struct Move {
        Item item;
        std::uint32_t rank;  // smaller ranks are tried first
        Position by;         // among equal ranks, smaller ones are tried first
    };

    bool may_become(ValueId forbidden, const Configuration& configuration);
    bool can_become(ValueId value, ValueId target);
    bool is_in_window(Item maybe);
    bool is_reachable(const Configuration& configuration);
    bool can_append_toward(const Configuration& configuration, ValueId target);
    bool leads_to(Item item, ValueId from, ValueId target);
    bool is_wanted(Item item, ValueId from);
    void offer_musts(const Configuration& configuration);
    void offer_maybes(const Configuration& configuration);
    void offer(const Configuration& configuration, Item item);
    Move ranked(const Configuration& configuration, Item item);
    std::pair<std::size_t, std::size_t> maybe_writers(ValueId value) const;

    KeyHistory& history_;
    const Maybes maybes_;
    std::vector<Item> maybe_writers_;  // by value written, then by call
    std::vector<Item> maybe_swaps_;
    const std::vector<std::uint32_t>& twins_;  // by item: equal for items with the same effect

    Item reader_ = no_item;
    Position window_end_ = 0;
    std::vector<Want> wants_;          // of items in the window, and of maybes
    std::vector<ValueId> forbidden_;   // values that mismatches in the window must not find
    std::vector<Item> writers_;        // items in the window that write
    std::vector<Item> appenders_;      // items in the window that append
    bool may_need_any_maybe_ = false;  // the window is too long, or a mismatch in it is at risk

    std::vector<Move> moves_;
    std::vector<std::uint32_t> offered_at_;  // by twin: index into moves_, if offered in this round
    std::vector<std::uint64_t> offered_in_;  // by twin: the round in which it was last offered
    std::uint64_t round_ = 0;
    std::uint64_t visits_ = 0;
};

}  // namespace whitewater::linearizability
