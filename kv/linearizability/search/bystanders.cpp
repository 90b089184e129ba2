// Finds out which operations of unknown outcome are of use.
#include "kv/linearizability/search/search.hpp"

#include <algorithm>
#include <string_view>

#include "kv/linearizability/search/demand.hpp"
#include "kv/linearizability/search/lookahead.hpp"

namespace whitewater::linearizability {
namespace {

// Texts are searched for other texts only if that takes no more character comparisons than this.
constexpr std::size_t max_text_search = 50'000'000;

std::vector<std::string_view> texts_needed_by(const KeyHistory& history) {
    std::vector<std::string_view> texts;
    for (const ItemInfo& info : history.items)
        if (info.needs_value() && history.values.has_text(info.needs))
            texts.push_back(history.values.text(info.needs));
    std::ranges::sort(texts);
    texts.erase(std::ranges::unique(texts).begin(), texts.end());
    return texts;
}

// Finds the maybes that are of no use. Once a maybe is of no use, it no longer needs a value. Then
// other maybes that write this value may be of no use either.
class Uses {
  public:
    explicit Uses(const KeyHistory& history)
        : history_(history),
          values_(history.values),
          needs_(history.values.size()),
          is_useless_(history.items.size()) {
        for (const ItemInfo& info : history.items)
            if (info.needs_value()) ++needs_[info.needs];
        history.has_appends ? sort_by_text() : sort_by_value();
    }

    std::vector<bool> find_useless() {
        for (Item item = history_.must_count; item < history_.items.size(); ++item) examine(item);
        while (!no_longer_needed_.empty()) {
            const ValueId value = no_longer_needed_.back();
            no_longer_needed_.pop_back();
            examine_writers(value);
        }
        return std::move(is_useless_);
    }

  private:
    // Without appends, a value is either needed or not.
    void sort_by_value() {
        for (Item item = history_.must_count; item < history_.items.size(); ++item)
            by_value_.push_back(item);
        std::ranges::sort(by_value_, {}, [&](Item item) { return history_.items[item].writes; });
    }

    // With appends, a value may also be needed for what it can become.
    void sort_by_text() {
        texts_ = texts_needed_by(history_);
        counts_ = Sums(texts_.size());
        for (std::uint32_t slot = 0; slot < texts_.size(); ++slot) counts_.add(slot, 1);
        std::size_t length = 0;
        std::size_t appends = 0;
        for (const std::string_view text : texts_) length += text.size();
        for (Item item = history_.must_count; item < history_.items.size(); ++item) {
            const ItemInfo& info = history_.items[item];
            if (info.effect == Effect::append)
                ++appends;
            else if (values_.has_text(info.writes))
                by_text_.add(values_.text(info.writes), item);
        }
        by_text_.finish();
        may_search_texts_ = length * appends <= max_text_search;
    }

    void examine_writers(ValueId value) {
        if (history_.has_appends) {
            by_text_.any_prefix_of(values_.text(value), [&](Item item) {
                examine(item);
                return false;
            });
            return;
        }
        const auto writes = [&](Item item) { return history_.items[item].writes; };
        auto at =
            std::ranges::lower_bound(by_value_, value, {}, [&](Item item) { return writes(item); });
        for (; at != by_value_.end() && writes(*at) == value; ++at) examine(*at);
    }

    void examine(Item item) {
        const ItemInfo& info = history_.items[item];
        if (is_useless_[item] || is_of_use(info)) return;
        is_useless_[item] = true;
        if (!info.needs_value() || --needs_[info.needs] > 0 || !values_.has_text(info.needs))
            return;
        if (history_.has_appends) counts_.add(slots_of(info.needs).from, ~std::uint32_t{0});
        no_longer_needed_.push_back(info.needs);
    }

    bool is_of_use(const ItemInfo& maybe) const {
        if (!history_.has_appends) return needs_[maybe.writes] > 0;
        if (maybe.effect == Effect::append)
            return !may_search_texts_ || occurs(values_.text(maybe.writes));
        if (maybe.writes == Values::none) return true;
        const Slots slots = slots_of(maybe.writes);
        return counts_.up_to(slots.to) > counts_.up_to(slots.from);
    }
    bool occurs(std::string_view text) const {
        return std::ranges::any_of(texts_,
                                   [&](std::string_view whole) { return whole.contains(text); });
    }

    // Returns the slots of the texts that begin with that of `value`. These slots are adjacent.
    Slots slots_of(ValueId value) const {
        const std::string_view start = values_.text(value);
        const auto from = std::ranges::lower_bound(texts_, start);
        const auto to = std::partition_point(
            from, texts_.end(), [&](std::string_view text) { return text.starts_with(start); });
        return {static_cast<std::uint32_t>(from - texts_.begin()),
                static_cast<std::uint32_t>(to - texts_.begin())};
    }

    const KeyHistory& history_;
    const Values& values_;
    std::vector<std::uint32_t> needs_;  // by value: how many items need it
    std::vector<bool> is_useless_;
    std::vector<ValueId> no_longer_needed_;
    std::vector<Item> by_value_;  // without appends: maybes, by what they write
    // With appends:
    std::vector<std::string_view> texts_;  // the needed texts, sorted
    Sums counts_{0};                       // by text: 1 while it is needed
    PrefixIndex by_text_;                  // maybes, by what they write
    bool may_search_texts_ = false;
};

bool is_append_item(const ItemInfo& info) {
    return info.effect == Effect::append;
}

}  // namespace

void drop_bystanders(KeyHistory& history) {
    if (history.has_mismatches) return;
    bool had_appends = true;
    while (history.maybe_count() > 0 && had_appends) {
        const std::vector<bool> is_useless = Uses(history).find_useless();
        Item kept = 0;
        for (Item item = 0; item < history.items.size(); ++item)
            if (!is_useless[item]) history.items[kept++] = history.items[item];
        history.items.resize(kept);
        had_appends = history.has_appends;
        history.has_appends = std::ranges::any_of(history.items, is_append_item);
        // If no append is left now, more maybes may turn out to be of no use.
        if (had_appends == history.has_appends) return;
    }
}

}  // namespace whitewater::linearizability
