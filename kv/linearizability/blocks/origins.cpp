// Traces answers to their writes: by the whole value or, if there are appends, by its parts.
#include "kv/linearizability/blocks/origins.hpp"

#include <algorithm>
#include <utility>

#include "kv/linearizability/blocks/decomposition.hpp"

namespace whitewater::linearizability {
namespace {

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
        std::stable_sort(round.begin(), round.end(),
                         [&](Item a, Item b) { return text(a) < text(b); });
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

}  // namespace

Origins trace_origins(const KeyHistory& history, AmbiguousReads ambiguous,
                      const SearchBudget& budget) {
    return OriginTracer(history, ambiguous, budget).run();
}

}  // namespace whitewater::linearizability
