// A depth-first search through configurations, with memoization and without recursion.
#include "kv/linearizability/search/search.hpp"

#include <algorithm>
#include <cstdint>
#include <vector>

#include "kv/linearizability/blocks/blocks.hpp"
#include "kv/linearizability/history/key_history.hpp"
#include "kv/linearizability/history/probe_table.hpp"
#include "kv/linearizability/search/configuration.hpp"
#include "kv/linearizability/search/lookahead.hpp"
#include "sim/base/hash.hpp"

namespace whitewater::linearizability {

namespace {

// Finds *twins*: items with the same effect.

// Returns a number for each item. Twins have equal numbers. All numbers are below the number of
// items.
std::vector<std::uint32_t> number_twins(const KeyHistory& history) {
    std::vector<std::uint32_t> twins;
    std::vector<Item> representatives;
    ProbeTable known;
    for (Item item = 0; item < history.items.size(); ++item) {
        const ItemInfo& info = history.items[item];
        std::uint64_t hash = combine(static_cast<std::uint64_t>(info.effect), info.needs);
        hash = combine(hash, info.writes);
        std::uint32_t twin = known.find(hash, [&](std::uint32_t i) {
            const ItemInfo& other = history.items[representatives[i]];
            return other.effect == info.effect && other.needs == info.needs &&
                   other.writes == info.writes;
        });
        if (twin == ProbeTable::absent) {
            twin = static_cast<std::uint32_t>(representatives.size());
            known.insert(hash, twin);
            representatives.push_back(item);
        }
        twins.push_back(twin);
    }
    return twins;
}

// Memoizes the configurations that a search has visited.
class Visited {
  public:
    // Remembers the configuration. Returns false if one with the same memoization key was there
    // before.
    bool insert(const Configuration& configuration) {
        const std::size_t start = words_.size();
        configuration.append_memo_key(words_);
        std::uint64_t hash = 0;
        for (std::size_t i = start; i < words_.size(); ++i) hash = combine(hash, words_[i]);
        const std::uint32_t known =
            table_.find(hash, [&](std::uint32_t i) { return equal(i, start); });
        if (known != ProbeTable::absent) {
            words_.resize(start);
            return false;
        }
        table_.insert(hash, static_cast<std::uint32_t>(starts_.size()));
        starts_.push_back(start);
        return true;
    }

    std::uint64_t bytes() const {
        return 8 * (std::uint64_t{words_.size()} + starts_.size() + 4 * table_.size());
    }

  private:
    // Returns true if key number `i` equals the key that starts at `start` and ends with words_.
    bool equal(std::uint32_t i, std::size_t start) const {
        const std::size_t from = starts_[i];
        const std::size_t to = i + 1 < starts_.size() ? starts_[i + 1] : start;
        if (to - from != words_.size() - start) return false;
        return std::equal(words_.begin() + static_cast<std::ptrdiff_t>(from),
                          words_.begin() + static_cast<std::ptrdiff_t>(to),
                          words_.begin() + static_cast<std::ptrdiff_t>(start));
    }

    std::vector<std::uint64_t> words_;  // the keys, one after the other
    std::vector<std::size_t> starts_;
    ProbeTable table_;  // references are indices into starts_
};

class Search {
  public:
    Search(KeyHistory& history, MismatchRule rule, SearchBudget budget)
        : history_(history),
          budget_(std::move(budget)),
          twins_(number_twins(history)),
          current_(history, twins_, rule),
          lookahead_(history, twins_) {}

    SearchResult run() {
        current_.place_ready_reads();
        enter();
        while (!current_.is_complete()) {
            if (frames_.empty()) return result(Judgement::not_linearizable);
            if (is_spent()) return result(Judgement::undecided);
            advance();
        }
        return result(Judgement::ok);
    }

  private:
    // A configuration on the current path, and the moves from it that have not been tried.
    struct Frame {
        std::size_t placed_count;
        std::size_t next_move;
        std::size_t first_move;  // its moves end where those of the next frame begin
        bool is_value_dead;      // the value in this configuration is dead
    };

    bool is_spent() const {
        constexpr std::uint64_t seldom = 256;
        if (steps_ >= budget_.steps || visited_.bytes() > budget_.memory ||
            lookahead_.visits() > budget_.visits)
            return true;
        return steps_ % seldom == 0 && budget_.should_stop && budget_.should_stop();
    }

    // Opens a frame for the current configuration, unless it certainly leads nowhere.
    void enter() {
        if (current_.is_complete()) return;
        const Position due = history_.items[current_.due()].returned;
        if (due > frontier_) {
            frontier_ = due;
            farthest_count_ = current_.placed_count();
        }
        if (current_.is_dead_end() || !lookahead_.survey(current_)) return;
        if (!visited_.insert(current_)) return;
        const std::size_t first = moves_.size();
        lookahead_.append_moves(current_, moves_);
        frames_.push_back({current_.placed_count(), first, first, current_.is_value_dead()});
    }

    // Tries the next move of the innermost frame, or closes the frame if there is none.
    void advance() {
        Frame& frame = frames_.back();
        if (frame.placed_count < farthest_count_) remember_farthest();
        current_.undo_to(frame.placed_count);
        common_count_ = std::min(common_count_, frame.placed_count);
        if (frame.next_move == moves_.size()) {
            moves_.resize(frame.first_move);
            frames_.pop_back();
            return;
        }
        ++steps_;
        const Item item = moves_[frame.next_move++];
        current_.place(item);
        current_.place_ready_reads();
        if (frame.is_value_dead && is_safe(item)) moves_.resize(frame.next_move);
        enter();
    }

    // Returns true if the move that was just made from a dead value is safe: no other move has to
    // be tried in its place. It is safe if it writes a value and everything that could use this
    // value was placed at once, so that the value is used up.
    //
    // Proof: Let S be any completion of the configuration before the move. Move the write to the
    // front of S, together with the items that were placed because they needed it. (If the write is
    // a maybe that S leaves out, insert it.) All of these items were ready. Let x be any other item
    // of S that needs a value. In S, x found what the last write before x had left, plus what was
    // appended since.
    // - If there is no write before x, then x found a dead value. This contradicts its need.
    // - If the last write before x is the one that moved, then x moved along with it, because the
    //   value is used up.
    // - Otherwise, that write is still the last one before x, so x still finds the same.
    //
    // The move also made progress: a maybe is tried only if it is useful, so a must was placed with
    // it. (Mismatches would break this proof. While there are any, no value counts as dead.)
    bool is_safe(Item item) const {
        return history_.items[item].effect == Effect::write && current_.is_used_up(item);
    }

    // Saves the order that reached the frontier, because it is about to be undone. Only replaces
    // the part that differs from the order saved before.
    void remember_farthest() {
        farthest_.resize(common_count_);
        for (std::size_t i = common_count_; i < farthest_count_; ++i)
            farthest_.push_back(current_.placed(i));
        common_count_ = farthest_count_;
        farthest_count_ = 0;
    }

    SearchResult result(Judgement judgement) {
        SearchResult result;
        result.judgement = judgement;
        result.frontier = frontier_;
        result.steps = steps_;
        result.visits = lookahead_.visits();
        if (judgement != Judgement::ok) {
            if (farthest_count_ > 0) remember_farthest();
            result.order = std::move(farthest_);
            return result;
        }
        for (std::size_t i = 0; i < current_.placed_count(); ++i)
            result.order.push_back(current_.placed(i));
        return result;
    }

    KeyHistory& history_;
    SearchBudget budget_;
    const std::vector<std::uint32_t> twins_;
    Configuration current_;
    Lookahead lookahead_;
    Visited visited_;
    std::vector<Frame> frames_;
    std::vector<Item> moves_;  // the moves of all frames, one frame after the other
    Position frontier_ = 0;
    std::size_t farthest_count_ = 0;  // items placed when the frontier was reached; 0 once saved
    std::vector<Item> farthest_;      // the order that reached it
    std::size_t common_count_ = 0;    // how many items at its beginning are the same now
    std::uint64_t steps_ = 0;
};

// Translates `order` from the items of `rest` to those of `whole`. Both contain the same operations
// in the same sequence, but `whole` has some more.
std::vector<Item> renumbered(const std::vector<Item>& order, const KeyHistory& rest,
                             const KeyHistory& whole) {
    std::vector<Item> number_of(rest.items.size());
    Item in_whole = 0;
    for (Item item = 0; item < rest.items.size(); ++item, ++in_whole) {
        while (whole.items[in_whole].operation != rest.items[item].operation) ++in_whole;
        number_of[item] = in_whole;
    }
    std::vector<Item> result;
    result.reserve(order.size());
    for (const Item item : order) result.push_back(number_of[item]);
    return result;
}

KeyHistory without_mismatches(const KeyHistory& history) {
    KeyHistory rest = history;
    std::erase_if(rest.items, [](const ItemInfo& item) { return item.effect == Effect::mismatch; });
    rest.must_count -= static_cast<Item>(history.items.size() - rest.items.size());
    rest.has_mismatches = false;
    drop_bystanders(rest);
    return rest;
}

}  // namespace

// First searches without the mismatches. If there is no order without them, there is none with
// them. If they can be inserted into the order that was found, the search is done. Otherwise
// searches again with the optimistic rule, whose orders are correct, too. Only if that doesn't
// decide either, searches with the exact rule.
SearchResult search(KeyHistory& history, const SearchBudget& budget, Fitting fitting) {
    if (!history.has_mismatches) {
        drop_bystanders(history);
        return Search(history, MismatchRule::exact, budget).run();
    }
    SearchBudget rest = budget;
    std::uint64_t steps = 0;
    std::uint64_t visits = 0;
    const auto spend = [&](SearchResult result) {
        if (result.judgement != Judgement::ok) result.order.clear();
        rest.steps -= result.steps;
        rest.visits -= std::min(rest.visits, result.visits);
        result.steps = steps += result.steps;
        result.visits = visits += result.visits;
        return result;
    };
    KeyHistory without = without_mismatches(history);
    const auto half = [&] {
        SearchBudget budget_left = rest;
        budget_left.steps /= 2;
        budget_left.visits /= 2;
        return budget_left;
    };
    SearchResult result = spend(Search(without, MismatchRule::exact, half()).run());
    if (result.judgement == Judgement::not_linearizable) return result;
    if (result.judgement == Judgement::ok) {
        result.order = renumbered(result.order, without, history);
        const std::vector<Item> unplaced = place_mismatches(history, result.order);
        if (unplaced.empty()) return result;
        const std::uint64_t visits_before = rest.visits;
        const bool are_placed = fitting == Fitting::into_stretches &&
                                insert_mismatches(history, unplaced, result.order, rest);
        result.visits = visits += visits_before - rest.visits;
        if (are_placed) return result;
    }
    result = spend(Search(history, MismatchRule::optimistic, half()).run());
    if (result.judgement == Judgement::ok) return result;
    return spend(Search(history, MismatchRule::exact, rest).run());
}

}  // namespace whitewater::linearizability
