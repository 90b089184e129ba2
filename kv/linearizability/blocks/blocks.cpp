// Forms blocks and orders them by their zones.
//
// For each block, let f be its first return and s its last call. Block a must come before block b
// if something in a returned before something in b was called: f(a) < s(b). An order exists if this
// relation has no cycle. The proof below shows that if there is a cycle, there is one of only two
// blocks.
//
// The blocks are sorted by min(f, s). Unless two blocks each must come before the other, this order
// is correct. Proof: Let a have to come before b, but not b before a. So f(a) < s(b) and s(a) <
// f(b). (They are not equal, because no two events have the same position.)
// - If f(b) < s(b), then min(f(a), s(a)) <= s(a) < f(b) = min(f(b), s(b)).
// - If s(b) < f(b), then min(f(a), s(a)) <= f(a) < s(b) = min(f(b), s(b)).
//
// In both cases, a is sorted before b.
//
// One pass finds two blocks that conflict. In sorted order, let a be the last block so far with f <
// s. A later block b conflicts with a if f(b) < s(a). Blocks before a need no check: if a' is one
// of them, it did not conflict with a, so s(a') <= f(a) <= min(f(b), s(b)). Two blocks with s < f
// never conflict.
#include "kv/linearizability/blocks/blocks.hpp"

#include <algorithm>
#include <cstdint>
#include <utility>
#include <vector>

#include "kv/linearizability/blocks/decomposition.hpp"
#include "kv/linearizability/history/key_history.hpp"
#include "kv/linearizability/history/verdict.hpp"

namespace whitewater::linearizability {

namespace {

// Finds the origin of each answer: the one operation that can have caused it.

// A *phase* is the time from one change of the value to the next. It is identified by the item that
// made the first change. The phase before all changes is `items.size()`.
using Phase = Item;

// The phase that each answer was given in, if there is only one possibility.
//
// This is the case if every text is written once. Then an answer identifies its write. A cas comes
// directly after the phase whose value it found. And a text that was appended to shows everything
// that was appended before, and to what. So the phases that matter form chains, in which they
// follow each other directly.
struct Origins {
    enum class Finding : std::uint8_t {
        unique,     // every answer has one origin
        ambiguous,  // an answer may have several; nothing is known about the others
        impossible  // there is no linearization; see `core`
    };

    Finding finding = Finding::unique;

    // By item: true if it may have seen one of several appends and one was guessed. An order that
    // results from guesses is correct. If there is no order, that proves nothing, unless items
    // without guesses contradict each other.
    std::vector<bool> is_guess;

    // By item: the phase whose value it needs. no_item if it needs none, or if it is a maybe that
    // doesn't have to take effect.
    std::vector<Phase> reads_from;
    // By phase: the phases that must come directly before and directly after it, or no_item.
    std::vector<Phase> before;
    std::vector<Phase> after;
    // By phase that must follow another one: an item whose answer shows this.
    std::vector<Item> shown_by;
    // By item: true if it must take effect. That applies to all musts, and to maybes whose phases
    // were read.
    std::vector<bool> takes_effect;
    // By maybe that must take effect: an item that needs it. no_item for a must.
    std::vector<Item> needed_by;

    // If impossible: items that contradict each other, with everything that could give them what
    // they need.
    std::vector<Item> core;

    std::uint64_t visits = 0;  // examined items, and texts that were appended to
};

// How to treat answers with several possible origins.
enum class AmbiguousReads : std::uint8_t {
    guess,  // guess one of them, where that is promising
    ignore  // ignore the answer: `reads_from` is no_item. If the remaining answers still conflict,
            // there is no linearization.
};

class OriginTracer {
  public:
    OriginTracer(const KeyHistory& history, AmbiguousReads ambiguous, const SearchBudget& budget)
        : history_(history),
          ambiguous_(ambiguous),
          budget_(budget),
          items_(history.items),
          decomposition_(history, budget.visits) {
        origins_.reads_from.assign(items_.size(), no_item);
        origins_.before.assign(items_.size() + 1, no_item);
        origins_.after.assign(items_.size() + 1, no_item);
        origins_.takes_effect.assign(items_.size(), false);
        origins_.needed_by.assign(items_.size(), no_item);
        origins_.shown_by.assign(items_.size(), no_item);
        origins_.is_guess.assign(items_.size(), false);
        for (Item item = 0; item < history.must_count; ++item) require(item, no_item);
    }

    Origins run() {
        while (is_undecided() && !pending_.empty()) {
            std::vector<Item> round = std::move(pending_);
            pending_.clear();
            if (history_.has_appends) sort_by_text(round);
            for (const Item item : round)
                if (is_undecided()) trace(item);
        }
        origins_.visits = traced_ + decomposition_.visits();
        return std::move(origins_);
    }

  private:
    bool is_undecided() const { return origins_.finding == Origins::Finding::unique; }

    // Records that `item` must take effect because of `by`. The initial phase always exists.
    void require(Item item, Item by) {
        if (item == items_.size() || origins_.takes_effect[item]) return;
        origins_.takes_effect[item] = true;
        origins_.needed_by[item] = by;
        if (items_[item].needs_value()) pending_.push_back(item);
    }

    // Sorts items by the text that they need, so that a common prefix is decomposed only once.
    void sort_by_text(std::vector<Item>& round) const {
        const Values& values = history_.values;
        const auto text = [&](Item item) {
            const ValueId needs = items_[item].needs;
            return values.has_text(needs) ? values.text(needs) : std::string_view();
        };
        std::ranges::stable_sort(round, {}, text);
    }

    bool should_stop() const {
        constexpr std::uint64_t seldom = 256;
        if (traced_ + decomposition_.visits() > budget_.visits) return true;
        return traced_ % seldom == 0 && budget_.should_stop && budget_.should_stop();
    }

    void trace(Item item) {
        ++traced_;
        if (should_stop()) {
            origins_.finding = Origins::Finding::ambiguous;
            return;
        }
        const ItemInfo& info = items_[item];
        const Decomposition::Parts parts = decomposition_.decompose(info.needs, info.returned);
        if (ambiguous_ == AmbiguousReads::ignore && (parts.is_guess || parts.ways > 1)) return;
        origins_.is_guess[item] = parts.is_guess;
        if (parts.ways == 0) return report_conflict({item});
        if (parts.ways > 1) {
            origins_.finding = Origins::Finding::ambiguous;
            return;
        }
        for (std::size_t i = 1; i < parts.items.size() && is_undecided(); ++i)
            link(parts.items[i - 1], parts.items[i], item);
        if (!is_undecided()) return;
        const Phase source = parts.items.back();
        require(parts.items.front(), item);
        origins_.reads_from[item] = source;
        if (info.effect == Effect::swap) link(source, item, item);
    }

    // Records that `phase` comes directly after `before`, or else `reader` could not have seen what
    // it saw.
    void link(Phase before, Phase phase, Item reader) {
        require(before, reader);
        require(phase, reader);
        if (origins_.before[phase] == before) {
            Item& shown_by = origins_.shown_by[phase];
            if (origins_.is_guess[shown_by]) shown_by = reader;
            return;
        }
        const bool is_new = origins_.before[phase] == no_item && origins_.after[before] == no_item;
        if (!is_new) return report_fork(before, phase, reader);
        origins_.before[phase] = before;
        origins_.after[before] = phase;
        origins_.shown_by[phase] = reader;
    }

    // Reports that two items would have to follow one phase, or one item two phases.
    void report_fork(Phase before, Phase phase, Item reader) {
        std::vector<Item> core = {before, phase, reader};
        const Phase rival = origins_.after[before];
        if (rival != no_item) core.insert(core.end(), {rival, origins_.shown_by[rival]});
        if (origins_.before[phase] != no_item)
            core.insert(core.end(), {origins_.before[phase], origins_.shown_by[phase]});
        report_conflict(core);
    }

    void report_conflict(std::vector<Item> core) {
        origins_.finding = Origins::Finding::impossible;
        origins_.core = std::move(core);
    }

    const KeyHistory& history_;
    const AmbiguousReads ambiguous_;
    const SearchBudget& budget_;
    const std::vector<ItemInfo>& items_;
    std::uint64_t traced_ = 0;
    Decomposition decomposition_;
    Origins origins_;
    std::vector<Item> pending_;  // they take effect and need a value, but have not been traced
};

// Finds the origins of all answers in time linear in the length of the texts. Reports them as
// ambiguous if this takes more than `budget.visits`, or once `budget.should_stop` returns true.
//
// REQUIRES: `history` still has all its maybes.
Origins trace_origins(const KeyHistory& history, AmbiguousReads ambiguous,
                      const SearchBudget& budget) {
    return OriginTracer(history, ambiguous, budget).run();
}

// A position plus one, so that the key's initial value can come before all events.
using Moment = std::uint64_t;
constexpr Moment initially = 0;

// A block, with the first return and the last call of the items found so far.
struct Block {
    Moment first_return = Moment{never_returned} + 1;
    Moment last_call = initially;
    Item returns_first = no_item;  // no_item stands for the initial value
    Item called_last = no_item;
    Phase root = no_item;

    Moment key() const { return std::min(first_return, last_call); }
    bool is_forward() const { return first_return < last_call; }
};

class BlockOrdering {
  public:
    BlockOrdering(KeyHistory& history, AmbiguousReads ambiguous, const SearchBudget& budget)
        : history_(history),
          items_(history.items),
          initial_phase_(static_cast<Phase>(history.items.size())),
          origins_(trace_origins(history, ambiguous, budget)),
          ambiguous_(ambiguous) {}

    BlocksResult run() {
        BlocksResult result = judge();
        result.visits = origins_.visits;
        return result;
    }

  private:
    BlocksResult judge() {
        if (origins_.finding == Origins::Finding::ambiguous) return {};
        if (origins_.finding == Origins::Finding::impossible) return bad(origins_.core);
        gather_readers();
        form_blocks();
        if (result_.core.empty()) find_cycle();
        if (result_.core.empty()) sort_and_find_conflict();
        if (!result_.core.empty()) return bad(std::move(result_.core));
        if (ambiguous_ == AmbiguousReads::guess) build_order();
        return std::move(result_);
    }

    // Completes the core: adds the items that show that its items take effect, and where. Returns
    // `not_applicable` if one of them is a guess.
    BlocksResult bad(std::vector<Item> core) const {
        std::vector<bool> is_in_core(items_.size() + 1, false);
        is_in_core[initial_phase_] = true;
        std::vector<Item> complete;
        while (!core.empty()) {
            const Item item = core.back();
            core.pop_back();
            if (item == no_item || is_in_core[item]) continue;
            if (origins_.is_guess[item]) return {};
            is_in_core[item] = true;
            complete.push_back(item);
            core.push_back(origins_.needed_by[item]);
            if (origins_.before[item] != no_item) core.push_back(origins_.shown_by[item]);
        }
        std::ranges::sort(complete);
        BlocksResult result;
        result.finding = BlocksResult::Finding::bad;
        result.core = std::move(complete);
        return result;
    }

    // Builds a list of readers for each phase, in call order.
    void gather_readers() {
        first_reader_.assign(items_.size() + 1, no_item);
        next_reader_.assign(items_.size(), no_item);
        for (Item item = history_.must_count; item-- > 0;) {
            if (items_[item].effect != Effect::read || origins_.reads_from[item] == no_item)
                continue;
            Item& head = first_reader_[origins_.reads_from[item]];
            next_reader_[item] = std::exchange(head, item);
        }
    }

    void form_blocks() {
        blocks_.reserve(items_.size());
        if (first_reader_[initial_phase_] != no_item || origins_.after[initial_phase_] != no_item)
            form_block(initial_phase_);
        for (Item item = 0; item < items_.size() && result_.core.empty(); ++item)
            if (!items_[item].changes_nothing() && origins_.takes_effect[item] &&
                origins_.before[item] == no_item)
                form_block(item);
    }

    // Follows the phases from `root` on. An item must not have returned before something in an
    // earlier phase, or the item that began its own phase, was called.
    void form_block(Phase root) {
        Block block;
        block.root = root;
        if (root == initial_phase_) {
            block.first_return = initially;
            ++phases_in_blocks_;
        }
        for (Phase phase = root; phase != no_item; phase = origins_.after[phase]) {
            if (phase != initial_phase_ && !add_item(block, phase)) return;
            const Block before_readers = block;
            for (Item item = first_reader_[phase]; item != no_item; item = next_reader_[item])
                if (!add_item_after(before_readers, block, item)) return;
        }
        blocks_.push_back(block);
    }

    bool add_item(Block& block, Item item) {
        ++phases_in_blocks_;
        return add_item_after(Block(block), block, item);
    }

    bool add_item_after(const Block& before, Block& block, Item item) {
        const Moment call = Moment{items_[item].call} + 1;
        const Moment returned = Moment{items_[item].returned} + 1;
        if (returned < before.last_call) {
            add_conflict(item, before.called_last);
            return false;
        }
        if (call > block.last_call) {
            block.last_call = call;
            block.called_last = item;
        }
        if (returned < block.first_return) {
            block.first_return = returned;
            block.returns_first = item;
        }
        return true;
    }

    // Finds phases that follow each other in a cycle. They have no root, so they are in no block.
    void find_cycle() {
        std::size_t phases = 0;
        for (Item item = 0; item < items_.size(); ++item)
            phases += !items_[item].changes_nothing() && origins_.takes_effect[item] ? 1 : 0;
        const bool has_first_block = !blocks_.empty() && blocks_.front().root == initial_phase_;
        if (phases + (has_first_block ? 1 : 0) == phases_in_blocks_) return;
        std::vector<bool> has_root(items_.size(), false);
        for (const Block& block : blocks_)
            for (Phase phase = block.root; phase != no_item; phase = origins_.after[phase])
                if (phase != initial_phase_) has_root[phase] = true;
        for (Item item = 0; item < items_.size(); ++item) {
            if (items_[item].changes_nothing() || !origins_.takes_effect[item] || has_root[item])
                continue;
            result_.core.push_back(item);
            for (Phase p = origins_.after[item]; p != item; p = origins_.after[p])
                result_.core.push_back(p);
            return;
        }
    }

    void sort_and_find_conflict() {
        std::ranges::sort(blocks_, {}, &Block::key);
        const Block* forward = nullptr;
        for (const Block& block : blocks_) {
            if (forward != nullptr && block.first_return < forward->last_call) {
                add_conflict(forward->returns_first, forward->called_last);
                add_conflict(block.returns_first, block.called_last);
                return;
            }
            if (block.is_forward()) forward = &block;
        }
    }

    // Adds two items of one block to the core, with the phases between them, which tie them to an
    // order that real time forbids.
    void add_conflict(Item one, Item other) {
        for (const Item item : {one, other})
            result_.core.insert(result_.core.end(), {item, phase_of(item)});
        add_phases_between(one, other);
        add_phases_between(other, one);
    }

    Phase phase_of(Item item) const {
        if (item == no_item) return initial_phase_;
        return items_[item].changes_nothing() ? origins_.reads_from[item] : item;
    }

    // Adds the phases after that of `from`, up to that of `to`, if `to` is later.
    void add_phases_between(Item from, Item to) {
        std::vector<Item> between;
        const Phase start = phase_of(from);
        Phase phase = phase_of(to);
        for (; phase != start && phase != no_item; phase = origins_.before[phase])
            between.push_back(phase);
        if (phase == start) result_.core.append_range(between);
    }

    void build_order() {
        result_.order.reserve(items_.size());
        for (const Block& block : blocks_) {
            for (Phase phase = block.root; phase != no_item; phase = origins_.after[phase]) {
                if (phase != initial_phase_) result_.order.push_back(phase);
                for (Item item = first_reader_[phase]; item != no_item; item = next_reader_[item])
                    result_.order.push_back(item);
            }
        }
        if (history_.has_mismatches) result_.unplaced = place_mismatches(history_, result_.order);
        if (result_.unplaced.empty()) result_.finding = BlocksResult::Finding::ok;
    }

    KeyHistory& history_;
    const std::vector<ItemInfo>& items_;
    const Phase initial_phase_;
    const Origins origins_;
    const AmbiguousReads ambiguous_;
    std::vector<Item> first_reader_;  // by phase
    std::vector<Item> next_reader_;   // by item
    std::vector<Block> blocks_;
    std::size_t phases_in_blocks_ = 0;
    BlocksResult result_;
};

}  // namespace

// Guesses the origins of ambiguous answers first. If that decides nothing, ignores these answers,
// because the others may contradict each other by themselves. (Without appends, a search finds that
// out as quickly.)
BlocksResult judge_by_blocks(KeyHistory& history, const SearchBudget& budget) {
    BlocksResult result = BlockOrdering(history, AmbiguousReads::guess, budget).run();
    const bool is_decided = result.finding != BlocksResult::Finding::not_applicable;
    if (is_decided || !result.unplaced.empty() || result.visits > budget.visits) return result;
    if (!history.has_appends) return result;
    SearchBudget rest = budget;
    rest.visits -= result.visits;
    BlocksResult of_rest = BlockOrdering(history, AmbiguousReads::ignore, rest).run();
    of_rest.visits += result.visits;
    return of_rest;
}

}  // namespace whitewater::linearizability
